import { hasConsent, type Questions } from '../../common/command/consent.ts';
import type { Context, Progress } from '../../common/command/context.ts';
import { isRediscueError } from '../../common/errors/errors.ts';
import { type Address, addressText } from '../../common/network/address.ts';
import { printable } from '../../common/text/printable.ts';
import { signalWithin } from '../../common/time/deadline.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { performStep } from '../../run/engine/single-step.ts';
import type { Verdict } from '../../run/harms/verdict.ts';
import { stackFailover } from '../../run/operations/replication/stack-failover.ts';
import { chooseInStack } from '../../run/runbooks/promote-replica/stack.ts';
import { accept, startWriter } from '../../stack/acceptance/index.ts';
import { untilUp } from '../../stack/await.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import type { FailoverDocument, StackStatus } from '../../stack/contract.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { openStack, type StackRequest } from '../../stack/open-stack.ts';
import type { Stack } from '../../stack/stack.ts';
import { stackTarget } from '../../stack/stack-target.ts';
import { readStatus } from '../../stack/status.ts';
import { waitedFor } from '../../stack/waited-for.ts';
import { Apps } from '../drills/apps/index.ts';
import { appsOfStack } from '../drills/apps/of-stack.ts';

/** The old primary follows the new one within this time, or something is wrong with it. `--budget` can allow more. */
const usualMs = 60_000;

export interface FailoverPlan {
  /** Null in a cluster, where it is the primary of the chosen replica. */
  from: string | null;
  /** One of them becomes the primary. */
  to: string[];
}

interface FailoverRequest extends StackRequest, Progress, Questions<FailoverPlan> {
  /** Null: the replica with the newest data. */
  to: string | null;
  dryRun: boolean;
  yes: boolean;
}

type FailoverResult =
  | { outcome: 'planned'; document: { schema: 1; outcome: 'planned'; to: string[] }; plan: FailoverPlan }
  | { outcome: 'declined'; document: { schema: 1; outcome: 'declined' } }
  | { outcome: 'done'; document: FailoverDocument; answer: string; verdict: Verdict };

/** `rediscue failover`: switches the primary of a stack, and measures what test clients wait. */
export async function failOverStack(request: FailoverRequest, context: Context): Promise<FailoverResult> {
  const { signal } = context;
  const healedMs = Math.max(usualMs, context.budgetMs ?? 0);
  const { folder, stack } = openStack(request.dir, context);
  const before = await readStatus(folder, stack, signal);
  const { primary, candidates: able } = partiesOf(stack, before, request.to);
  const { to } = await chooseInStack(folder, able, { to: request.to, acceptsDataLoss: false }, signal);
  const candidates = to === null ? able : [to];
  const from = stack.topology === 'cluster' ? null : primary.name;
  const plan: FailoverPlan = { from, to: candidates };
  if (request.dryRun) return { outcome: 'planned', document: { schema: 1, outcome: 'planned', to: candidates }, plan };
  const refusal = stackCommandErrors.noConsent({ what: 'changing the primary' });
  if (!(await hasConsent(plan, request, refusal, request)))
    return { outcome: 'declined', document: { schema: 1, outcome: 'declined' } };
  let doing = 'switching to the new primary';
  using _ = request.progress?.(() => doing);
  try {
    const secrets = await secretsOf(folder);
    await using writer = await startWriter({ stack, folder, status: before, secrets, signal }, candidates[0] ?? '');
    using apps = new Apps(appsOfStack({ stack, folder, password: secrets.app, tag: writer.tag }));
    const soon = signalWithin(healedMs, signal);
    await writer.nextWrite(soon);
    await apps.start(soon);
    const { answer, verdict } = await switchPrimary(
      { folder, from, to },
      { host: primary.host, port: stack.proxy?.port ?? primary.port },
      context,
    );
    await writer.nextWrite(soon);
    const clients = await apps.recover(soon);
    // A write of an app also shows that a server accepted writes.
    const outageMs = Math.min(writer.longestWaitMs, ...clients.map(({ waitedMs }) => waitedMs ?? Infinity));
    const { status } = await untilUp(folder, stack, {
      signal,
      timeoutMs: healedMs,
      onStatus: (now) => {
        doing = waitedFor(now);
      },
    });
    const proved = await accept({ stack, folder, status, secrets, signal });
    const document: FailoverDocument = { schema: 1, outcome: 'done', outageMs, clients, ...status, proved };
    return { outcome: 'done', document, answer, verdict };
  } catch (error) {
    throw signal.aborted ? stackCommandErrors.interruptedFailover({}, { cause: error }) : error;
  }
}

/**
 * Does it as a run, which `rediscue undo` can undo. `at` names the stack in the journal: the proxy's address stays
 * the same, so the next failover closes a run that was killed. Throws `stack/failover-undone`.
 */
async function switchPrimary(
  input: Parameters<typeof stackFailover>[0],
  at: Address,
  context: Context,
): Promise<{ answer: string; verdict: Verdict }> {
  const named = `redis://${addressText(at)}`;
  const target = parseTarget(named, { kind: 'argument', name: null, place: null });
  const step = {
    runbook: 'promote-replica',
    operation: stackFailover(input),
    target,
    named,
    withLogin: await stackTarget(input.folder, context),
    // This command shows its own progress.
    progress: undefined,
  };
  try {
    const { data, verdict } = await performStep(step, context);
    return { answer: String(data), verdict };
  } catch (error) {
    if (!isRediscueError(error) || error.code !== 'run/not-possible') throw error;
    throw stackCommandErrors.failoverUndone({ why: error.message }, { cause: error });
  }
}

/**
 * The current primary, and the replicas that may take over. Throws `stack/no-such-node` or `stack/failover-undone` if
 * there is none.
 */
function partiesOf(
  stack: Stack,
  { primary, nodes }: StackStatus,
  to: string | null,
): { primary: NonNullable<StackStatus['primary']>; candidates: string[] } {
  const able = nodes.filter(({ role, state }) => role === 'replica' && state === 'running').map(({ name }) => name);
  if (stack.topology === 'standalone')
    throw stackCommandErrors.noSuchNode({ why: 'there is only one server, so no replica can take over', right: [] });
  if (to !== null && !able.includes(to)) {
    const node = nodes.find(({ name }) => name === to);
    if (node === undefined)
      throw stackCommandErrors.noSuchNode({ why: `there is no node ${printable(to)}`, right: able });
    const why = node.role === 'primary' ? `${to} is already the primary` : `${to} can't become the primary now`;
    throw stackCommandErrors.noSuchNode({ why, right: able });
  }
  if (stack.topology === 'cluster' && to === null)
    throw stackCommandErrors.noSuchNode({
      why: 'a cluster has several primaries. Choose the replica that should become one',
      right: able,
    });
  if (primary === null) throw stackCommandErrors.failoverUndone({ why: 'there is no primary now' });
  if (able.length === 0) throw stackCommandErrors.failoverUndone({ why: 'no replica is ready to take over' });
  return { primary, candidates: to === null ? able : [to] };
}
