import { basename, dirname, normalize } from 'node:path/posix';
import { decodeText } from '../../../common/files/text-file.ts';
import type { Files } from './reading.ts';
import { Renderer } from './renderer.ts';

/** A project in memory, for tests of readers. A text is saved as UTF-8. */
export function filesOf(
  texts: Readonly<Record<string, string | Buffer>>,
  environment: Files['environment'] = {},
  name = 'shop',
): Files {
  const paths = Object.keys(texts).toSorted();
  const folders = new Set(paths.flatMap((path) => ancestors(path)));
  // A file may be named like what every object has.
  const own = (path: string) => (Object.hasOwn(texts, path) ? texts[path] : undefined);
  const bytes = (path: string) => {
    const content = own(normalize(path));
    return content === undefined ? null : Buffer.from(content);
  };
  return {
    paths,
    text: (path) => {
      const saved = bytes(path);
      return saved && decodeText(saved);
    },
    bytes,
    kind: (path) => {
      const at = normalize(path).replace(/\/$/, '');
      if (own(at) !== undefined) return 'file';
      return folders.has(at) ? 'folder' : null;
    },
    name: basename(name),
    root: `/project/${basename(name)}`,
    environment,
    renderer: new Renderer(environment),
  };
}

function ancestors(path: string): string[] {
  const folder = dirname(path);
  return folder === '.' || folder === '/' ? ['.'] : [folder, ...ancestors(folder)];
}
