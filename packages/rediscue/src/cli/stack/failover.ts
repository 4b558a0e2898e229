import { type Address, addressText } from '../../common/address.ts';
import { hasConsent } from '../../common/consent.ts';
import { signalWithin } from '../../common/deadline.ts';
import { isRediscueError } from '../../common/errors.ts';
import { jsonText } from '../../common/json-text.ts';
import { printable } from '../../common/printable.ts';
import { parseTarget } from '../../redis/target/index.ts';
import type { Verdict } from '../../run/guard/after.ts';
import { stackFailover } from '../../run/operations/replication/stack-failover.ts';
import { performStep } from '../../run/single-step.ts';
import { accept, startWriter } from '../../stack/acceptance/index.ts';
import { untilUp } from '../../stack/await.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import type { StackStatus } from '../../stack/contract.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { openStack } from '../../stack/open-stack.ts';
import type { Stack } from '../../stack/stack.ts';
import { stackTarget } from '../../stack/stack-target.ts';
import { readStatus } from '../../stack/status.ts';
import { waitedFor } from '../../stack/waited-for.ts';
import { Apps } from '../../verify/drills/apps/index.ts';
import { appsOfStack } from '../../verify/drills/apps/of-stack.ts';
import type { Call, Outcome, World } from '../command.ts';
import { withVerdict } from '../run/guarded.ts';
import { sentences } from '../sentences.ts';
import type { failoverOptions } from './options.ts';
import { proofs } from './proofs.ts';
import { sentence } from './sentence.ts';
import { waitLines } from './wait-text.ts';

/** The old primary follows the new one within this time, or something is wrong with it. `--budget` can allow more. */
const usualMs = 60_000;

export async function runFailover(
  { arguments: [named], options }: Call<typeof failoverOptions>,
  world: World,
): Promise<Outcome> {
  const to = named ?? null;
  const healedMs = Math.max(usualMs, world.budgetMs ?? 0);
  const { folder, stack } = openStack(options.dir, world);
  const before = await readStatus(folder, stack, world.signal);
  const { primary, heirs } = partiesOf(stack, before, to);
  const from = stack.topology === 'cluster' ? 'its primary' : primary.name;
  const planned =
    `${heirs.join(' or ')} becomes the primary, and ${from} becomes a replica.\nWrites pause briefly, and none are ` +
    "lost. If the replica can't catch up, nothing changes.";
  const json = (document: object) => jsonText({ schema: 1, ...document });
  if (options['dry-run'])
    return {
      status: 0,
      stdout: options.json ? json({ outcome: 'planned', to: heirs }) : `${planned}\nNothing was changed.\n`,
    };
  const refusal = stackCommandErrors.noConsent({ what: 'changing the primary' });
  if (!(await hasConsent(`${planned}\n\nSwitch now?`, options, refusal, world)))
    return { status: 0, stdout: options.json ? json({ outcome: 'declined' }) : 'Nothing was changed.\n' };
  let doing = 'switching to the new primary';
  using _ = world.progress(() => doing);
  try {
    const secrets = await secretsOf(folder);
    await using writer = await startWriter(
      { stack, folder, status: before, secrets, signal: world.signal },
      heirs[0] ?? '',
    );
    using apps = new Apps(appsOfStack({ stack, folder, password: secrets.app, tag: writer.tag }));
    const soon = signalWithin(healedMs, world.signal);
    await writer.nextWrite(soon);
    await apps.start(soon);
    const { answer, verdict } = await failOver(
      { folder, from: stack.topology === 'cluster' ? null : primary.name, to },
      { host: primary.host, port: stack.proxy?.port ?? primary.port },
      world,
    );
    await writer.nextWrite(soon);
    const clients = await apps.recover(soon);
    // What apps could write was accepted, too.
    const outageMs = Math.min(writer.longestWaitMs, ...clients.map(({ waitedMs }) => waitedMs ?? Infinity));
    const { status } = await untilUp(folder, stack, {
      signal: world.signal,
      timeoutMs: healedMs,
      onStatus: (now) => {
        doing = waitedFor(now);
      },
    });
    const proved = await accept({ stack, folder, status, secrets, signal: world.signal });
    const isHealthy = status.status === 'healthy' && proved.every(({ outcome }) => outcome !== 'failed');
    if (options.json)
      return withVerdict(
        {
          status: isHealthy ? 0 : 1,
          stdout: json({ outcome: 'done', outageMs, clients, ...status, proved }),
        },
        verdict,
      );
    const said = [sentence(answer), ...waitLines(clients)].join('\n');
    const lines = [
      sentences(said, world.stdout),
      ...status.problems.map((problem) => `- ${problem}`),
      '',
      ...proofs(proved, world.stdout),
    ];
    return withVerdict({ status: isHealthy ? 0 : 1, stdout: `${lines.join('\n')}\n` }, verdict);
  } catch (error) {
    throw world.signal.aborted ? stackCommandErrors.interruptedFailover({}, { cause: error }) : error;
  }
}

/**
 * Does it as a run, which `rediscue run undo` can undo. `at` names the stack in the journal: the proxy's address stays
 * the same, so the next failover closes a run that was killed. Throws `stack/failover-undone`.
 */
async function failOver(
  input: Parameters<typeof stackFailover>[0],
  at: Address,
  world: World,
): Promise<{ answer: string; verdict: Verdict }> {
  const named = `redis://${addressText(at)}`;
  const target = parseTarget(named, { kind: 'argument', name: null, place: null });
  const step = {
    runbook: 'promote-replica',
    operation: stackFailover(input),
    target,
    named,
    withLogin: await stackTarget(input.folder, world),
    // This command shows its own progress.
    progress: undefined,
  };
  try {
    const { data, verdict } = await performStep(step, world);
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
): { primary: NonNullable<StackStatus['primary']>; heirs: string[] } {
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
  return { primary, heirs: to === null ? able : [to] };
}
