import { addressText } from '../../common/address.ts';
import { hasConsent } from '../../common/consent.ts';
import { durationOf } from '../../common/duration-option.ts';
import { jsonText } from '../../common/json-text.ts';
import { printable } from '../../common/printable.ts';
import { milliseconds } from '../../common/text/layout.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import type { FailoverDrill, NodeStatus, StackStatus } from '../../stack/contract.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { openStack } from '../../stack/open-stack.ts';
import { stackTarget } from '../../stack/stack-target.ts';
import { readStatus } from '../../stack/status.ts';
import { waitedFor } from '../../stack/waited-for.ts';
import { stackName } from '../../verify/drills/history.ts';
import { drillFailover } from '../../verify/drills/stack-failover.ts';
import type { Call, Outcome, World } from '../command.ts';
import { failuresOf, foundOf } from '../drills/disturbance.ts';
import { limitsOf, recordedWithGuard } from '../drills/record.ts';
import { sentences } from '../sentences.ts';
import type { failoverDrillOptions } from './options.ts';
import { waitLines } from './wait-text.ts';

const happens = {
  kill: 'killed (SIGKILL)',
  freeze: 'frozen (SIGSTOP)',
  stop: 'stopped (SIGTERM)',
} as const;

export async function runFailoverDrill(
  { arguments: [named], options }: Call<typeof failoverDrillOptions>,
  world: World,
): Promise<Outcome> {
  const within =
    options['outage-within'] === undefined
      ? Number.POSITIVE_INFINITY
      : durationOf('--outage-within', options['outage-within'], 1, 60_000);
  const { folder, shown, stack } = openStack(options.dir, world);
  const checkedStatus = async (name: string | undefined) => {
    const status = await readStatus(folder, stack, world.signal);
    // A drill on what is broken already would break more, and prove nothing.
    if (status.status !== 'healthy')
      throw stackCommandErrors.noDrill({ why: status.problems[0] ?? 'the stack is not healthy' });
    return { status, lead: primaryOf(status, name) };
  };
  const { lead } = await checkedStatus(named);
  const fault = options.fault as FailoverDrill['fault'];
  const losses =
    stack.nodes.length === stack.primaries
      ? 'Writes pause until it runs again. Writes not yet saved to disk may be lost.'
      : 'Writes pause until a replica takes over. Writes not yet replicated are lost.';
  const planned =
    `The primary ${lead.name} (${addressText(lead)}) will be ${happens[fault]}, while test clients write to every ` +
    `node.\n${losses}`;
  const json = (document: object) => jsonText({ schema: 1, ...document });
  if (options['dry-run'])
    return {
      status: 0,
      stdout: options.json ? json({ outcome: 'planned', from: lead.name }) : `${planned}\nNothing was changed.\n`,
    };
  const refusal = stackCommandErrors.noConsent({ what: 'taking the primary down' });
  if (!(await hasConsent(`${planned}\n\nStart the drill?`, options, refusal, world)))
    return { status: 0, stdout: options.json ? json({ outcome: 'declined' }) : 'Nothing was changed.\n' };
  const about = {
    drill: 'failover',
    target: stackName(shown),
    limits: limitsOf({ 'outage-within': options['outage-within'] }),
  } as const;
  return recordedWithGuard(about, await stackTarget(folder, world), world, async () => {
    // A person takes their time: it may have another process by now, or lead no more.
    const now = await checkedStatus(lead.name);
    let doing = `${lead.name} was ${happens[fault]}`;
    using _ = world.progress(() => doing);
    const onStatus = (status: StackStatus) => {
      doing = waitedFor(status);
    };
    try {
      const group = { stack, folder, status: now.status, secrets: await secretsOf(folder), signal: world.signal };
      const { drill, after } = await drillFailover(group, now.lead, fault, onStatus);
      const isOutageInTime = drill.outageMs <= within;
      const failures = failuresOf(drill, { outageMs: within, lostWrites: 0, twoPrimariesMs: 0 });
      const found = foundOf(drill, failures);
      const stdout = options.json
        ? json({ outcome: 'done', summary: found.summary, ...drill, isOutageInTime, ...after.status })
        : sentences(drillText(drill, after.status, isOutageInTime ? null : milliseconds(within)), world.stdout);
      return { outcome: { status: failures.length === 0 ? 0 : 1, stdout }, found };
    } catch (error) {
      if (world.signal.aborted) throw stackCommandErrors.interruptedFailover({}, { cause: error });
      throw error instanceof CheckFailed ? stackCommandErrors.noDrill({ why: error.message }, { cause: error }) : error;
    }
  });
}

function drillText(drill: FailoverDrill, { problems }: StackStatus, limit: string | null): string {
  const { from, to, outageMs, healedMs, acknowledged, lost, twoPrimariesMs } = drill;
  return [
    ...waitLines(drill.clients),
    `${from} was ${happens[drill.fault]}. ${to === from ? 'It is the primary again' : `${to} is the new primary`}.`,
    'No node accepted writes for ' +
      `${milliseconds(outageMs)}${limit === null ? '' : `, which is over the limit of ${limit}`}.`,
    `Lost writes: ${lost === 0 ? 'none' : lost.toLocaleString('en-US')} of ${acknowledged.toLocaleString('en-US')}.`,
    `Two primaries at once: ${twoPrimariesMs === 0 ? 'never' : `for ${milliseconds(twoPrimariesMs)}`}.`,
    healedMs === null
      ? 'Not all servers are healthy again:'
      : `All servers were healthy again after ${milliseconds(healedMs)}.`,
    ...problems.map((problem) => `- ${problem}`),
    '',
  ].join('\n');
}

/** The primary that is taken away. Throws `stack/no-such-node`. */
export function primaryOf({ primary, nodes }: StackStatus, named: string | undefined): NodeStatus {
  const primaries = nodes.filter(({ role }) => role === 'primary');
  const lead = primaries.find(({ name }) => name === (named ?? primary?.name));
  if (lead === undefined)
    throw stackCommandErrors.noSuchNode({
      why: `${printable(named ?? '')} isn't a primary`,
      right: primaries.map(({ name }) => name),
    });
  return lead;
}
