import { durationOf } from '../../../common/command/duration-option.ts';
import { errors } from '../../../common/errors/errors.ts';
import { hourMs } from '../../../common/time/duration.ts';
import { clockTime } from '../../../common/time/local-time.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import type { ArchiveEvent } from '../../../data/archive/index.ts';
import { archiveWrites, type StoppedArchive } from '../../../data/commands/archive.ts';
import { showing } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { archiveOptions } from './options.ts';
import { described, sentence } from './sentence.ts';

const maxHours = 24 * 366;
/** Events that `--quiet` shows, too. */
const important: readonly ArchiveEvent['event'][] = [
  'trouble',
  'recovered',
  'clock-set-back',
  'late',
  'in-time',
  'unknown-command',
  'missing',
  'end-unchecked',
];

export async function runArchive(
  { arguments: [text], options }: Call<typeof archiveOptions>,
  world: World,
): Promise<Outcome> {
  const everyMs = durationOf('--every', options.every, 100, hourMs);
  const hours = Number(options['backup-every']);
  if (!(hours > 0 && hours <= maxHours))
    throw errors.badValue({
      option: '--backup-every',
      value: options['backup-every'],
      right: 'Use a number of hours, such as 24 or 0.5.',
    });
  const testEveryMs = testEvery(options['test-every']);
  const onEvent = (event: ArchiveEvent) => {
    if (options.quiet && !important.includes(event.event)) return;
    const error = 'error' in event ? { error: described(event.error) } : {};
    if (options.json) world.print(`${JSON.stringify({ at: new Date().toISOString(), ...event, ...error })}\n`);
    else if (event.event !== 'stored' && !(event.event === 'trouble' && event.isRepeated))
      world.print(`${clockTime(Date.now())}  ${sentence(event)}\n`);
  };
  const { store, server, scratch, recipient: recipients } = options;
  const times = { everyMs, backupEveryMs: hours * hourMs, testEveryMs };
  const request = { target: text, store, server, scratch, recipients, ...times, onEvent, ...showing(world) };
  return outcomeOf(await archiveWrites(request, world), options);
}

function outcomeOf(
  { store, hasBegun, covered, endsByArrival }: StoppedArchive,
  { json, quiet }: Call<typeof archiveOptions>['options'],
): Outcome {
  if (!hasBegun) return { status: 0, stdout: json || quiet ? '' : 'Stopped. Nothing was recorded.\n' };
  if (covered === null) {
    const message = `Nothing can be restored: ${store} has no backup to start from. Run \`rediscue archive\` again.`;
    const event = { at: new Date().toISOString(), event: 'trouble', with: 'backup', error: { code: null, message } };
    return { status: 1, stdout: `${json ? JSON.stringify(event) : `Stopped. ${message}`}\n` };
  }
  const span =
    covered &&
    (endsByArrival
      ? ` It begins at ${zonedTime(covered.from)}. ` +
        `Its last data arrived at ${zonedTime(covered.until)}, but may be older.`
      : ` You can go back to any time from ${zonedTime(covered.from)} to ${zonedTime(covered.until)}.`);
  return { status: 0, stdout: json || quiet ? '' : `Stopped. The archive is in ${store}.${span ?? ''}\n` };
}

/** How often a restore is tried; null: never. */
const testEvery = (text: string): number | null =>
  text === 'never' ? null : durationOf('--test-every', text, 1000, maxHours * hourMs);
