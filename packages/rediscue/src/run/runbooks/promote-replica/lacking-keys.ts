import { type Answer, unknown } from '../../../common/values/answer.ts';
import { holdsAllKeys } from '../../../data/backup/sources/proven-replica.ts';
import { isUsable } from '../../../diagnose/judge/causes/live/reach.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { parseInfo } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Operation } from '../../plan/operation.ts';
import type { Situation } from '../../plan/runbook.ts';
import { isOfServer } from '../../servers/reading.ts';

/** A replica that may become the primary. */
export interface Successor {
  name: string;
  at: EndpointView | undefined;
  /** Its primary. */
  old: EndpointView | undefined;
}

/** By name, the replicas that are shown to have fewer keys than their running primary, each with a clause. */
export type Lacking = ReadonlyMap<string, string>;

export const lackingOf = (answers: readonly (readonly [string, Answer])[]): Lacking =>
  new Map(answers.flatMap(([name, answer]) => (answer.is === 'no' ? [[name, `${name} ${answer.why}`]] : [])));

/** A replica may have evicted keys, or was flushed while it was writable. Its offset doesn't show that. */
export async function findLacking(successors: readonly Successor[], { tools }: Situation): Promise<Lacking> {
  const compare = async ({ at, old }: Successor): Promise<Answer> => {
    if (at?.get('speak')?.state !== 'resp' || old === undefined || !isUsable(old)) return unknown('no answer');
    try {
      const [replica, primary] = [await tools.server(at.subject), await tools.server(old.subject)];
      const readInfo = async () => parseInfo((await primary.all([['INFO']]))[0] ?? null);
      return await holdsAllKeys((commands) => replica.all(commands), { replicationId: null, readInfo }, tools.signal);
    } catch (error) {
      if (tools.signal.aborted || !isOfServer(error)) throw error;
      return unknown('no answer');
    }
  };
  const answers: [string, Answer][] = [];
  for (const successor of successors) answers.push([successor.name, await compare(successor)]);
  return lackingOf(answers);
}

/** The note for a plan that loses these keys. Throws `run/not-possible` unless the user accepts that. */
export function lossOfKeys(
  why: string,
  isAccepted: boolean,
  { to, other }: { to: string | null; other?: string | undefined },
): string {
  if (isAccepted) return `${why}. The missing keys are lost.`;
  const command = 'rediscue run promote-replica';
  throw runErrors.notPossible({
    why: `${why}. A failover would lose the others`,
    instead:
      (other === undefined ? '' : `Choose a replica that has them: ${command} --set to=${other}\n`) +
      `If you can lose them: ${command}${to === null ? '' : ` --set to=${to}`} --set accept-data-loss=yes`,
  });
}

const failovers: readonly string[] = ['fail-over', 'sentinel-failover', 'cluster-failover', 'stack-failover'];

/** Lets the guard expect the loss that the user has accepted. */
export const acceptLoss = (operation: Operation): Operation =>
  failovers.includes(operation.kind)
    ? { ...operation, input: { ...(operation.input as object), mayDelete: true } }
    : operation;
