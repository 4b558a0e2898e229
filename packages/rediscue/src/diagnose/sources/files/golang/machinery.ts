import type { DeclaredObject } from '../../../../facts/index.ts';
import type { Evaluator } from '../code/evaluate.ts';
import { pathOf, type Source } from '../code/syntax/tree.ts';
import type { Files } from '../reading.ts';
import type { Value } from '../settings/index.ts';

/** Releases that know no user beside several addresses: `user:password` is the password to them. */
const older = /RichardKnop\/machinery(?:\/v2)? v(?:1\.\d+\.\d+|2\.0\.(?:\d|1[0-3]))\b/;
const withUser = /^rediss?:\/\/[^@/]*:[^@/]*@/;

/** A value as text, with a dot for each part that files don't show. */
const outline = (value: Value): string => {
  if (value.kind === 'joined') return value.parts.map(outline).join('');
  return value.kind === 'text' ? value.text : '.';
};

/** Addresses of Machinery's broker and results whose login it takes for another one. */
export function machineryLogins(source: Source, own: Evaluator, files: Files): DeclaredObject[] {
  if (!source.text.includes('RichardKnop/machinery')) return [];
  if (!files.paths.some((path) => /(?:^|\/)go\.mod$/.test(path) && older.test(files.text(path) ?? ''))) return [];
  return source.tables.flatMap(({ type, entries }) => {
    const package_ = /^(\w+)\.Config$/.exec((type && pathOf(type)) ?? '')?.[1];
    if (!package_ || !own.language.imported(package_, source).from.includes('/machinery/')) return [];
    return entries.flatMap(({ key, value, ...at }): DeclaredObject[] => {
      const text = key === 'Broker' || key === 'ResultBackend' ? outline(own.value(value)) : '';
      const hasSeveral = text.includes(',') || /\bstrings\.Join\(/.test(source.text);
      const data = { library: 'machinery', shape: 'user-in-list', text: null, shownAt: null, platform: null } as const;
      return key !== null && hasSeveral && withUser.test(text)
        ? [{ kind: 'address-form', name: key, place: source.at(at), data }]
        : [];
    });
  });
}
