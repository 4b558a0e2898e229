import { milliseconds, plural, wrap } from '../../common/text/layout.ts';
import { painter } from '../../common/text/paint.ts';
import type { StartedStack } from '../../run/commands/stack/up.ts';
import { stackCommand } from '../../stack/command-text.ts';
import type { HostAdvice } from '../../stack/contract.ts';
import type { Stack } from '../../stack/stack.ts';
import { acceptanceLines } from '../check-report.ts';
import type { Terminal } from '../command.ts';
import { overviewLines } from './status-text.ts';

/** What `up` prints when the stack runs. */
export function upText(
  {
    shown,
    stack,
    document,
    problems,
    wasHealthy,
  }: Pick<StartedStack, 'shown' | 'stack' | 'document' | 'problems' | 'wasHealthy'>,
  terminal: Terminal,
): string {
  const { proved, changes, durationMs } = document;
  const isUnchanged = wasHealthy && changes.length === 0;
  const ready = isUnchanged ? 'Redis is already running' : `Redis is ready (${milliseconds(durationMs)})`;
  const failed = proved.filter(({ outcome }) => outcome === 'failed').length;
  const [mark, state] =
    failed === 0
      ? [terminal.unicode ? '✔' : '[ok]', ready]
      : [terminal.unicode ? '!' : '[!]', `Redis is running, but ${plural(failed, 'check')} failed`];
  const head =
    document.status === 'healthy'
      ? [painter(terminal)('bold', `${mark} ${state}`)]
      : overviewLines({ status: document, problems }, terminal);
  const text = [
    ...head,
    '',
    ...nextSteps(shown),
    ...adviceText(document.host, terminal),
    '',
    ...acceptanceLines(proved, terminal, { before: contents(stack), after: `TLS is ${stack.tls ? 'on' : 'off'}.` }),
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

/** What to do with a stack that has just started. */
function nextSteps(shown: string): string[] {
  const steps = [
    ['Start your app', `${stackCommand('exec', shown)} -- npm start`],
    ['Open a shell', stackCommand('cli', shown)],
    ['Get client code', stackCommand('connect node', shown)],
  ];
  return steps.map(([what = '', command]) => `  ${what.padEnd(16)}  ${command}`);
}

/** Recommended changes on this machine, if there are any. */
function adviceText(advice: readonly HostAdvice[], terminal: Terminal): string[] {
  if (advice.length === 0) return [];
  const lines = advice.flatMap(({ setting, value, why, commands }) => [
    ...wrap(`${setting} is ${value}: ${why}.`, terminal.width - 4, '    ', '  '),
    ...commands.map((command) => `    ${command}`),
  ]);
  return ['', painter(terminal)('bold', 'Recommended settings for this machine'), ...lines];
}
