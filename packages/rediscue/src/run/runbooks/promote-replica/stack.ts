import { resolve } from 'node:path';
import { type Answer, unknown } from '../../../common/values/answer.ts';
import { holdsAllKeys } from '../../../data/backup/sources/proven-replica.ts';
import { ownStackOf } from '../../../diagnose/judge/causes/fixes/own-stack.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import { CheckFailed } from '../../../redis/checks/check.ts';
import { type Ask, parseInfo } from '../../../redis/index.ts';
import { stackIn } from '../../../stack/owner.ts';
import { readStatus } from '../../../stack/status.ts';
import { runErrors } from '../../contract/errors.ts';
import { openNode, stackFailover } from '../../operations/replication/stack-failover.ts';
import type { Plan, Situation } from '../../plan/runbook.ts';
import { acceptLoss, lackingOf, lossOfKeys } from './lacking-keys.ts';
import { named, type PromotionOptions } from './options.ts';

/** The supervisor of a stack would undo what others do. Null: the target is no stack of `rediscue up`. */
export async function inStack(
  { project, view, tools }: Situation,
  { to, acceptsDataLoss }: PromotionOptions,
): Promise<Plan | null> {
  const fact = view.endpoints.map(ownStackOf).find((stack) => stack !== null);
  if (fact === undefined || fact === null) return null;
  const folder = resolve(project, fact.folder ?? '.rediscue');
  const stack = stackIn(folder);
  if (stack === null) return null;
  const { primary, nodes } = await readStatus(folder, stack, tools.signal);
  const able = nodes.filter(({ role, state }) => role === 'replica' && state === 'running');
  const heir =
    to === null ? null : named(to, [...able, ...able.map((node) => ({ ...node, name: `${node.host}:${node.port}` }))]);
  const next = able.find(({ port }) => port === heir?.port)?.name ?? null;
  if (able.length === 0 || (stack.topology === 'cluster' && next === null))
    throw runErrors.notPossible({
      why: able.length === 0 ? 'no replica is ready to take over' : 'a cluster has several primaries',
      instead:
        able[0] === undefined ? 'See the servers: rediscue status' : `Choose the replica: --set to=${able[0].name}`,
    });
  const from = stack.topology === 'cluster' ? null : (primary?.name ?? null);
  const chosen = await chooseInStack(
    folder,
    able.map(({ name }) => name),
    { to: next, acceptsDataLoss },
    tools.signal,
  );
  const operation = stackFailover({ folder, from, to: chosen.to });
  return {
    title: `Make ${chosen.to ?? 'a replica'} the primary`,
    operations: [chosen.loss === null ? operation : acceptLoss(operation)],
    ...(chosen.loss !== null && { notes: [chosen.loss] }),
  };
}

/**
 * Which of these replicas of a stack becomes the primary. Null leaves that to the supervisor, which goes by offsets.
 * Throws `run/not-possible` if it lacks keys, and the user doesn't accept that.
 */
export async function chooseInStack(
  folder: string,
  replicas: readonly string[],
  { to, acceptsDataLoss }: Pick<PromotionOptions, 'to' | 'acceptsDataLoss'>,
  signal: AbortSignal,
): Promise<{ to: string | null; loss: string | null }> {
  const asked = (to === null ? replicas : [to]).map(
    async (name) => [name, await compareNode(folder, name, signal)] as const,
  );
  const lacking = lackingOf(await Promise.all(asked));
  const [why] = lacking.values();
  const whole = to === null ? replicas.find((name) => !lacking.has(name)) : undefined;
  if (why === undefined || whole !== undefined) return { to: why === undefined ? to : (whole ?? null), loss: null };
  return { to, loss: lossOfKeys(why, acceptsDataLoss, { to }) };
}

async function compareNode(folder: string, name: string, signal: AbortSignal): Promise<Answer> {
  const nodes = stackIn(folder)?.nodes ?? [];
  using sessions = new DisposableStack();
  const open = async (node: (typeof nodes)[number] | undefined) => {
    if (node === undefined) throw new CheckFailed('it is no node of the stack');
    return sessions.adopt(await openNode(folder, node, signal), (session) => session.close());
  };
  try {
    const replica = await open(nodes.find((node) => node.name === name));
    const port = infoNumber(parseInfo(await replica.ask('INFO', 'replication')), 'master_port');
    const primary = await open(nodes.find((node) => node.port === port));
    const ask: Ask = (commands) => Promise.all(commands.map((words) => replica.ask(...words.map(String))));
    const readInfo = async () => parseInfo(await primary.ask('INFO'));
    return await holdsAllKeys(ask, { replicationId: null, readInfo }, signal);
  } catch (error) {
    // Without its primary, any replica is better than none.
    if (error instanceof CheckFailed) return unknown(error.message);
    throw error;
  }
}
