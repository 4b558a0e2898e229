// Polyfills for functions that Node.js 20 lacks. Every entry point imports this file first.

Map.groupBy ??= <K, T>(items: Iterable<T>, keyOf: (item: T, index: number) => K): Map<K, T[]> => {
  const groups = new Map<K, T[]>();
  let index = 0;
  for (const item of items) {
    const key = keyOf(item, index++);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
};

Promise.withResolvers ??= <T>() => {
  let resolve!: (value: T | PromiseLike<T>) => void;
  let reject!: (reason?: unknown) => void;
  const promise = new Promise<T>((...settle) => {
    [resolve, reject] = settle;
  });
  return { promise, resolve, reject };
};

if (Number.parseInt(process.versions.node, 10) < 25) {
  const { emitWarning } = process;
  // These warnings concern the developers of Rediscue, not its users.
  const isOfAge = (word: unknown) =>
    typeof word === 'string' && /^(ExperimentalWarning$|NodeVersionSupportWarning)/.test(word);
  process.emitWarning = (...args: unknown[]) => {
    if (!args.some(isOfAge)) Reflect.apply(emitWarning, process, args);
  };
}
