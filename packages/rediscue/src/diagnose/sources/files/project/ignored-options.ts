import { meantOption, problem, type Target } from '../../../../redis/target/index.ts';
import { passesOverOptions } from '../../clients/advice.ts';
import type { Use } from '../reading.ts';

/**
 * Some clients ignore unknown options after an address, and connect anyway. A password under a wrong name is never
 * sent.
 */
export function markIgnoredOptions({ fact }: Target, clients: readonly Use[]): void {
  if (clients.length === 0 || !clients.every(({ library }) => passesOverOptions(library ?? ''))) return;
  fact.problems = fact.problems.flatMap((each) => {
    if (each.kind !== 'invalid-url' || each.part !== 'option') return [each];
    if (meantOption(each.text ?? '') !== 'password') return [];
    const reason = `${clients[0]?.library} has no option \`${each.text}\``;
    return [problem('altered-value', 'password', reason, { text: `${each.text}=`, corrected: 'password=' })];
  });
}
