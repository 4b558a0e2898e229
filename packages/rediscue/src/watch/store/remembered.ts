/** Enough for the results of each minute while the pages of a few servers are open. */
const maxKept = 200;
const kept = new WeakMap<object, Map<string, Promise<unknown>>>();

/** Caches a result computed from a store under `key`. Open pages ask every few seconds, and share one answer. */
export function remembered<T>(store: object, key: readonly unknown[], make: () => Promise<T>): Promise<T> {
  const all = kept.getOrInsert(store, new Map<string, Promise<unknown>>());
  const name = JSON.stringify(key);
  const known = all.get(name);
  if (known !== undefined) return known as Promise<T>;
  const made = make();
  all.set(name, made);
  made.catch(() => all.delete(name));
  const [oldest = name] = all.keys();
  if (all.size > maxKept) all.delete(oldest);
  return made;
}
