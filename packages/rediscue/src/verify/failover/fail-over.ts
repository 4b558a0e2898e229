import { poll } from '../../common/time/wait.ts';
import { openAny } from '../../diagnose/sources/probes/open-server.ts';
import { kindText, serverKind } from '../../facts/servers/server-kind.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { parseInfo } from '../../redis/index.ts';
import type { Target } from '../../redis/target/index.ts';
import { type BoundOperation, bind } from '../../run/operations/bind.ts';
import { clusterFailover } from '../../run/operations/replication/cluster-failover.ts';
import { sentinelFailover } from '../../run/operations/replication/sentinel-failover.ts';
import { stackFailover } from '../../run/operations/replication/stack-failover.ts';
import type { Json, Operation } from '../../run/plan/operation.ts';
import { openTools } from '../../run/servers/tools.ts';
import { readStatus } from '../../stack/status.ts';
import { runOwnCommand } from '../own-command.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { type Group, groupsOf } from './groups.ts';
import { type Initiator, initiatorOf } from './initiator.ts';
import { adminAdvice, whyNoFailover } from './rights.ts';

/** Sentinel and clusters may refuse a second failover for a while. */
const timeoutMs = 120_000;
const settledMs = 10_000;
const everyMs = 200;

/** A failover that can be started. */
export interface Failover {
  start(): Promise<void>;
  /** What is wrong afterwards, such as clients that stayed on the former primary; null if nothing is. */
  check(): Promise<string | null>;
  /** Makes the former primary the primary again, if we can. */
  undo(): Promise<void>;
}

/** Throws CheckFailed if nothing would replace a primary. `withinMs`: for the project's own command. */
export async function failoverOf(redis: UsedRedis, subject: Subject, withinMs: number): Promise<Failover> {
  const initiator = initiatorOf(redis, subject);
  if (initiator?.by === 'command')
    return {
      start: () => runOwnCommand(initiator.command, withinMs, subject, redis),
      check: async () => null,
      undo: async () => undefined,
    };
  if (initiator === null && redis.behind?.kind === 'unreachable')
    throw new CheckFailed(
      `${redis.name} leads to a primary with Sentinels, but ${redis.behind.why}.`,
      'Run this where they can be reached, or set `verify.failoverCommand` in rediscue.yaml to a command that starts ' +
        'a failover.',
    );
  await refuseHiddenReplicas(redis, initiator);
  const servers = initiator?.by === 'sentinel' ? redis.servers : redis;
  const groups = await settledGroups(servers, subject);
  for (const { primary, replicas } of groups)
    if (replicas.length === 0)
      throw new CheckFailed(
        `${primary.subject} has no replica that could take over.`,
        'Add a replica. If the app can wait until this server is back, leave this check out with your reason: ' +
          '`verify.without.failover` in rediscue.yaml.',
      );
  const [first] = groups;
  if (initiator === null || first === undefined)
    throw new CheckFailed(
      `${redis.name} is the address of one server. If a replica takes over, the app's writes fail there.`,
      'Let the app connect through Sentinels or to a cluster. If a proxy or your provider leads this address to the ' +
        'new primary, set `verify.failoverCommand` in rediscue.yaml to a command that starts a failover.',
    );
  const refusal = initiator.by === 'sentinel' ? await whyNoFailover(servers.target, subject.signal) : null;
  if (refusal !== null)
    throw new CheckFailed(`No failover was tried: ${refusal}.`, adminAdvice(redis.target, subject.folder));
  return byOperation(await operationOf(servers, initiator, first, subject.signal), servers.target, subject);
}

/** After a failover, the former primary counts as a replica once it has copied the new one. */
function settledGroups(redis: UsedRedis, { signal }: Subject): Promise<Group[]> {
  const timeoutMs = redis.target.fact.kind === 'sentinel' ? settledMs : 0;
  const haveReplicas = (groups: Group[]) => groups.every(({ replicas }) => replicas.length > 0);
  return poll(() => groupsOf(redis), haveReplicas, timeoutMs, { everyMs, signal });
}

async function operationOf(
  redis: UsedRedis,
  initiator: Exclude<Initiator, { by: 'command' }>,
  { primary: { subject: from }, replicas: [replica] }: Group,
  signal: AbortSignal,
): Promise<Operation> {
  if (initiator.by === 'cluster') return clusterFailover({ from, to: replica?.subject ?? '', how: 'planned' });
  if (initiator.by === 'sentinel') {
    const { endpoint, connection } = await openAny(redis.target, signal);
    connection.close();
    const name = redis.target.fact.primaryName ?? 'mymaster';
    return sentinelFailover({ sentinel: endpoint.subject, name, from, isStopped: false });
  }
  const { folder, stack } = initiator;
  const status = await readStatus(folder, stack, signal);
  const successor = status.nodes.find(({ port }) => port === replica?.port)?.name ?? null;
  return stack.topology === 'cluster'
    ? stackFailover({ folder, from: null, to: successor })
    : stackFailover({ folder, from: status.primary?.name ?? null, to: null });
}

/** Ctrl-C waits until the operation has finished. */
export function byOperation(
  operation: Operation,
  target: Target,
  subject: Pick<Subject, 'folder' | 'variables'>,
): Failover {
  const { folder: project, variables: environment } = subject;
  let saved: Json = null;
  const perform = async <Result>(work: (step: BoundOperation) => Promise<Result>) => {
    const signal = AbortSignal.timeout(timeoutMs);
    const given = { project, folder: '', environment, target, signal, progress: () => undefined };
    await using tools = openTools(given);
    return await work(bind(operation, tools));
  };
  return {
    start: () =>
      perform(async (step) => {
        saved = await step.save();
        await step.do(saved);
      }),
    check: async () => {
      const wrong = await perform((step) => step.check(saved));
      return typeof wrong === 'string' ? wrong : (wrong?.fault ?? null);
    },
    undo: () => perform(async (step) => void (await step.undo?.(saved))),
  };
}

/** Many services keep their replicas out of INFO, so none in sight doesn't mean that there is none. */
async function refuseHiddenReplicas(redis: UsedRedis, initiator: Initiator | null): Promise<void> {
  if (initiator !== null) return;
  const [primary] = await redis.writable();
  const kind = serverKind({ host: primary.host, info: parseInfo(await redis.ask(primary, ['INFO'])) });
  if (kind?.service)
    throw new CheckFailed(
      `${kindText(primary.subject, kind)}, where only the provider can start a failover.`,
      "Name the provider's command for it in `verify.failoverCommand`, or leave this check out with your reason: " +
        '`verify.without.failover` in rediscue.yaml.',
    );
}
