import type { Files } from '../reading.ts';

/** A search through all files of a project, which many clients ask for: each word is searched for once. */
export function searchedOnce<T>(search: (word: string, files: Files) => T): (word: string, files: Files) => T {
  const known = new WeakMap<Files, Map<string, T>>();
  return (word, files) => {
    const own = known.getOrInsert(files, new Map<string, T>());
    if (!own.has(word)) own.set(word, search(word, files));
    return own.get(word) as T;
  };
}
