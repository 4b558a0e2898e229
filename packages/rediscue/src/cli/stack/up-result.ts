import { milliseconds, plural } from '../../common/text/layout.ts';
import { painter } from '../../common/text/paint.ts';
import { accessTo } from '../../stack/connect/index.ts';
import type { Change, CheckResult, StackStatus } from '../../stack/contract.ts';
import { hostAdvice, readHostSettings } from '../../stack/host-advice.ts';
import type { OpenedStack } from '../../stack/open-stack.ts';
import type { Stack } from '../../stack/stack.ts';
import type { Terminal } from '../command.ts';
import { adviceText } from './advice-text.ts';
import { nextSteps } from './connect-text.ts';
import { glance } from './glance.ts';
import { proofs } from './proofs.ts';

export interface StartedStack extends OpenedStack {
  status: StackStatus;
  /** What the acceptance checks saw. */
  proved: CheckResult[];
}

interface UpResult extends StartedStack {
  changes: readonly Change[];
  durationMs: number;
  wasHealthy: boolean;
}

/** What `up` prints when the stack runs: for a person, or as a document. */
export function upResult(
  { folder, shown, stack, status, proved, changes, durationMs, wasHealthy }: UpResult,
  options: { json: boolean; detach: boolean },
  terminal: Terminal,
): string {
  const access = accessTo(stack, folder, shown);
  const advice = hostAdvice(stack, readHostSettings());
  if (options.json) {
    const document = {
      schema: 1,
      ...status,
      folder,
      topology: stack.topology,
      profile: stack.profile,
      tls: stack.tls,
      durationMs,
      changes,
      proved,
      host: advice,
      connect: { environment: access.environment, cli: access.cli },
    };
    // Without --detach events follow, one JSON document a line.
    return `${JSON.stringify(document, null, options.detach ? 2 : 0)}\n`;
  }
  const isUnchanged = wasHealthy && changes.length === 0;
  const ready = isUnchanged ? 'Redis is already running' : `Redis is ready (${milliseconds(durationMs)})`;
  const failed = proved.filter(({ outcome }) => outcome === 'failed').length;
  const [mark, state] =
    failed === 0
      ? [terminal.unicode ? '✔' : '[ok]', ready]
      : [terminal.unicode ? '!' : '[!]', `Redis is running, but ${plural(failed, 'check')} failed`];
  const head =
    status.status === 'healthy'
      ? [painter(terminal)('bold', `${mark} ${state}`)]
      : glance({ status, events: [], now: Date.now() }, terminal);
  const text = [
    ...head,
    '',
    ...nextSteps(shown),
    ...adviceText(advice, terminal),
    '',
    ...proofs(proved, terminal, { before: contents(stack), after: `TLS is ${stack.tls ? 'on' : 'off'}.` }),
  ];
  return `${text.join('\n')}\n`;
}

/** `1 primary, 2 replicas, 3 Sentinels.` */
function contents({ nodes, primaries, sentinels }: Stack): string {
  const replicas = nodes.length - primaries;
  return `${[
    primaries === 1 ? '1 primary' : `${primaries} primaries`,
    ...(replicas === 0 ? [] : [plural(replicas, 'replica')]),
    ...(sentinels.length === 0 ? [] : [plural(sentinels.length, 'Sentinel')]),
  ].join(', ')}.`;
}
