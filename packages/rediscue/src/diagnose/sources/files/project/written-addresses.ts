import type { ObjectOf } from '../../../../facts/index.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { DeclaredObject, Files } from '../reading.ts';

/** Names that only the managed Redis of Azure and AWS has, with a port. */
const address = new RegExp(
  '(?:\\b(rediss?)://(?:[^\\s"\'`/@]*@)?)?\\b' +
    '((?:[a-z0-9-]+\\.){1,6}(?:redis\\.cache\\.windows\\.net|cache\\.amazonaws\\.com)):(\\d{1,5})\\b',
  'gi',
);
const isComment = /^\s*(?:#|\/\/|\*|--|;)/;

/**
 * Addresses of the managed Redis that the project declares itself, in whatever file and format: what reads them need
 * not be known.
 */
export function writtenAddresses(objects: readonly DeclaredObject[], files: Files): ObjectOf<'written-address'>[] {
  if (!objects.some((each) => each.kind === 'managed-redis' && each.data.onlyTls)) return [];
  return files.paths.filter(isOwnSource).flatMap((file) => {
    const text = files.text(file);
    if (!text || !/\.cache\.(?:windows\.net|amazonaws\.com):\d/i.test(text)) return [];
    return text.split('\n').flatMap((line, index) =>
      isComment.test(line)
        ? []
        : [...line.matchAll(address)].map(([, scheme, host = '', port]) => ({
            kind: 'written-address' as const,
            name: host.toLowerCase(),
            place: { file, line: index + 1 },
            data: { scheme: scheme?.toLowerCase() ?? null, port: Number(port) },
          })),
    );
  });
}
