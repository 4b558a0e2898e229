import type { Entry, Files, Reader } from '../reading.ts';

/** Longer files, and more of them, are data. */
const maxLength = 200_000;
const maxFiles = 200;

/** Sections that count for everybody, or on the machine of a developer. */
const sections = /^(?:defaults?|base|common|shared|all|global|development|dev)$/;
/** Files that say something else for one environment alone. */
const variants = /(?:^|[/._-])(?:prod|production|staging|stage|qa|uat)(?:[/._-]|$)/i;

/** Code often spells a name in its language's own way: `RedisUrl` for `redis-url`. */
const idOf = (keys: readonly string[]): string => keys.join('.').toLowerCase().replace(/[-_]/g, '');

/**
 * Finds what an application reads from its own settings files by keys alone, in any format. A name that mentions Redis
 * is found at any depth.
 */
export function settingsByKeys(readers: readonly Reader[], files: Files): NonNullable<Files['setting']> {
  let known: Map<string, Entry[]> | null = null;
  return (keys) => {
    known ??= entriesById(readers, files);
    const found = known.get(idOf(keys)) ?? [];
    const usual = found.filter(({ place }) => !variants.test(place.file));
    const [first, ...others] = usual.length > 0 ? usual : found;
    return first && others.every(({ text }) => text === first.text) ? first : null;
  };
}

function entriesById(readers: readonly Reader[], files: Files): Map<string, Entry[]> {
  const entries = readers.flatMap((reader) =>
    reader.entries === undefined
      ? []
      : files.paths
          .filter((path) => reader.detect(path) && (files.text(path)?.length ?? 0) <= maxLength)
          .slice(0, maxFiles)
          .flatMap((path) => reader.entries?.(path, files) ?? []),
  );
  const known = new Map<string, Entry[]>();
  for (const entry of entries) {
    const [section = '', ...inner] = entry.path;
    const paths = sections.test(section.toLowerCase()) ? [entry.path, inner] : [entry.path];
    const last = entry.path.slice(-1);
    if (/(?:redis|valkey)./i.test(last[0] ?? '') && paths.every(({ length }) => length > 1)) paths.push(last);
    for (const path of paths) {
      const id = idOf(path);
      known.getOrInsert(id, []).push(entry);
    }
  }
  return known;
}
