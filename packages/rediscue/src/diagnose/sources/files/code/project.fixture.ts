import { filesOf } from '../files.fixture.ts';
import type { Files, Reader, Use } from '../reading.ts';

type Texts = Readonly<Record<string, string>>;

/** Each use as `variable means fallback library`; `=` for a fixed value, `-` for no fallback. */
export const shown = (uses: readonly Use[] = []): string[] =>
  uses.map(
    ({ variable, means, fallback, library }) =>
      `${variable ?? '='} ${means} ${fallback ?? '-'}${library ? ` ${library}` : ''}`,
  );

/** Reads projects in memory with one reader, which chooses its files by itself. */
export function projectsFor(reader: Reader) {
  const read = (texts: Texts, environment: Files['environment'] = {}) => {
    const files = filesOf(texts, environment);
    return reader.read(
      files.paths.filter((path) => reader.detect(path)),
      files,
    );
  };
  return { read, usesOf: (texts: Texts): string[] => shown(read(texts).uses) };
}
