import type { Declarations, Entry, Files, Reader } from '../reading.ts';
import { isPlainSettings, usesOfEntries } from '../tables/index.ts';

const extension = /\.(?:ini|cfg|conf)$/i;
const tools =
  /(?:^|\/)(?:tox|pytest|mypy|setup|alembic|php|supervisord?|flake8|pylintrc|uwsgi|desktop)[^/]*\.(?:ini|cfg|conf)$/i;

const withoutDefaults = (path: string): string => path.replace(/[._-]defaults?(?=\.\w+$)/i, '');

/** Reads an application's Redis settings from INI files, in a section or under keys that are named after Redis. */
export const iniReader: Reader = {
  id: 'ini',
  detect: (path) =>
    extension.test(path) &&
    !tools.test(path) &&
    (isPlainSettings(path, extension) || isPlainSettings(`config/${path.slice(path.lastIndexOf('/') + 1)}`, extension)),
  read: (paths: readonly string[], files: Files): Declarations => {
    const entries = (file: string): Entry[] => {
      const text = files.text(file) ?? '';
      return /redis|valkey/i.test(text) && !isOther(file, text) ? entriesOf(file, text) : [];
    };
    const uses = paths.flatMap((file) => {
      // `shop.conf` overrides `shop_defaults.conf`.
      if (paths.includes(withoutDefaults(file)) && withoutDefaults(file) !== file) return [];
      const own = entries(file);
      const set = new Set(own.map(({ path }) => path.join('.')));
      const under = paths.filter((path) => path !== file && withoutDefaults(path) === file).flatMap(entries);
      const all = usesOfEntries([...own, ...under.filter(({ path }) => !set.has(path.join('.')))]);
      return all.map((use) => (use.place.file === file ? use : { ...use, within: file }));
    });
    return { uses, problems: [] };
  },
  entries: (path, files) => {
    const text = files.text(path) ?? '';
    return isOther(path, text) ? [] : entriesOf(path, text);
  },
};

/** Many programs have a `.conf` in a language of their own: it is INI where each line is a section or a pair. */
const isOther = (file: string, text: string): boolean =>
  /\.conf$/i.test(file) &&
  text
    .split(/\r\n?|\n/)
    .some(
      (line) => !/^\s*(?:[#;].*|\[[^\][]+\]\s*|[A-Za-z_][\w.-]*[ \t]*[=:](?!.*(?:[{;]\s*$|\$\{\?)).*)?$/.test(line),
    );

/** Sections, and keys with `=` or `:`. Comments begin a line, or follow white space. */
function entriesOf(file: string, text: string): Entry[] {
  const found: Entry[] = [];
  let section: string[] = [];
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const opened = /^[ \t]*\[([^\]\n]*)\][ \t]*(?:[#;].*)?$/.exec(line)?.[1];
    if (opened !== undefined) {
      // biome-ignore format: one chain
      section = opened.trim().split('.').map((name) => name.trim().replace(/^["']|["']$/g, ''));
      continue;
    }
    const match = /^([A-Za-z_][\w.-]*)[ \t]*[=:][ \t]*(?=\S)/.exec(line);
    if (!match) continue;
    const column = match[0].length;
    found.push({
      path: [...section, match[1] ?? ''],
      text: valueIn(line.slice(column)),
      place: { file, line: index + 1, column: column + 1 },
    });
  }
  return found;
}

function valueIn(rest: string): string {
  const quoted = /^(["'])(.*?)\1[ \t]*(?:[#;].*)?$/.exec(rest);
  if (quoted) return quoted[2] ?? '';
  const bare = rest.startsWith('#') || rest.startsWith(';') ? '' : rest.replace(/[ \t][#;].*$/, '').trimEnd();
  // ConfigParser's own interpolation inserts another key.
  return /%\(\w+\)s/.test(bare) ? '' : bare;
}
