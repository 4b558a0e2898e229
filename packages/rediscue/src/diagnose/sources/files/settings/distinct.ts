import type { Use } from '../reading.ts';

/**
 * Keeps one use for each line, even if it both reads a variable and passes it on. The first has the best evidence.
 * Clients that share some settings keep all of them.
 */
export function oncePerLine(uses: readonly Use[]): Use[] {
  const found = new Map<string, Use>();
  const keyOf = ({ variable, means, place, fallback }: Use) =>
    JSON.stringify([variable ?? [fallback], means, place.file, place.line]);
  for (const use of uses) if (!found.has(keyOf(use))) found.set(keyOf(use), use);
  const kept = new Set(found.values());
  const own = new Set([...kept].flatMap(({ client }) => client ?? []));
  const isShared = (use: Use) =>
    use.client !== undefined && own.has(use.client) && found.get(keyOf(use))?.client !== use.client;
  return uses.filter((use) => kept.has(use) || isShared(use));
}
