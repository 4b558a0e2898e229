import type { Target } from '../../../../redis/target/index.ts';
import type { Layer } from '../environment/index.ts';

/** The common prefix of names such as `REDIS_HOST` and `REDIS_PASSWORD`. */
const subjectOf = (name: string | null | undefined): string | undefined => name?.replace(/_[^_]+$/, '');

/** If no password is set, the line with its empty variable is the one to fill in. */
export function markEmptyPassword({ fact, credentials }: Target, stack: readonly Layer[]): void {
  if (credentials.password !== null) return;
  const subject = subjectOf(fact.sources[0]?.name);
  for (const { values, place, shown } of stack)
    for (const [own, value] of Object.entries(values)) {
      const at = place(own);
      const name = shown?.(own) ?? own;
      if (value !== '' || at === null || !/_PASS(?:WORD)?$/.test(name) || subjectOf(name) !== subject) continue;
      fact.sources.push({ kind: 'file', name, place: at, part: 'password' });
      return;
    }
}
