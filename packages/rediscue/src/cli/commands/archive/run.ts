import { signalWithin } from '../../../common/deadline.ts';
import { hourMs } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';
import { errors } from '../../../common/errors.ts';
import { milliseconds } from '../../../common/text/layout.ts';
import { zonedTime } from '../../../common/zoned-time.ts';
import { coverageOf } from '../../../data/archive/coverage.ts';
import { type ArchiveEvent, keepArchive } from '../../../data/archive/index.ts';
import { createEncryption } from '../../../data/backup/encryption/index.ts';
import { originOf } from '../../../data/backup/identity.ts';
import type { BackupStore } from '../../../data/backup/stores/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { clockTime } from '../../local-time.ts';
import { chosenStore } from '../backup/chosen-store.ts';
import { hideNewStore } from '../backup/hide-new-store.ts';
import { scratchOf } from '../backup/scratch.ts';
import type { archiveOptions } from './options.ts';
import { described, sentence } from './sentence.ts';

const mostHours = 24 * 366;
const reportEveryMs = 10_000;
/** Events that `--quiet` shows, too. */
const important: readonly ArchiveEvent['event'][] = [
  'trouble',
  'recovered',
  'clock-set-back',
  'late',
  'in-time',
  'unknown-command',
  'missing',
];

export async function runArchive(
  { arguments: [text], options }: Call<typeof archiveOptions>,
  world: World,
): Promise<Outcome> {
  const everyMs = durationOf('--every', options.every, 100, hourMs);
  const hours = Number(options['backup-every']);
  if (!(hours > 0 && hours <= mostHours))
    throw errors.badValue({
      option: '--backup-every',
      value: options['backup-every'],
      right: 'Use a number of hours, such as 24 or 0.5.',
    });
  const testEveryMs = testEvery(options['test-every']);
  const target = await oneTarget(text, world);
  const store = await chosenStore(options.store, world);
  const hide = hideNewStore(store, world);
  const encrypt = await createEncryption({ recipients: options.recipient });
  const onEvent = (event: ArchiveEvent) => {
    if (options.quiet && !important.includes(event.event)) return;
    const error = 'error' in event ? { error: described(event.error) } : {};
    if (options.json) world.print(`${JSON.stringify({ at: new Date().toISOString(), ...event, ...error })}\n`);
    else if (event.event !== 'stored' && !(event.event === 'trouble' && event.isRepeated))
      world.print(`${clockTime(Date.now())}  ${sentence(event)}\n`);
  };
  let lag = '';
  let hasBegun = false;
  using _ = world.progress(() => `Recording ${target.fact.name}${lag}`);
  await keepArchive({
    target,
    store,
    encrypt,
    everyMs,
    backupEveryMs: hours * hourMs,
    test: testEveryMs === null ? null : { everyMs: testEveryMs, server: () => scratchOf(options, world) },
    reportEveryMs,
    onEvent: (event) => {
      if (event.event === 'backup') void hide();
      if (event.event === 'following') hasBegun = true;
      if (event.event === 'stored')
        lag = `, ${event.lagMs === 0 ? 'everything is saved' : `${milliseconds(event.lagMs)} behind`}`;
      onEvent(event);
    },
    signal: world.signal,
  });
  if (hasBegun) return outcomeOf(store, target, options);
  return { status: 0, stdout: options.json || options.quiet ? '' : 'Stopped. Nothing was recorded.\n' };
}

/** Time for looking into the store once more. */
const lastLookMs = 10_000;

/** Whether all of this can be restored: a store without a backup is worth nothing. */
async function outcomeOf(
  store: BackupStore,
  target: Target,
  { json, quiet }: Pick<Call<typeof archiveOptions>['options'], 'json' | 'quiet'>,
): Promise<Outcome> {
  const signal = signalWithin(lastLookMs, new AbortController().signal);
  const covered = await coverageOf(store, originOf(target), signal).catch(() => undefined);
  if (covered === null) {
    const why = `${store.address} has no backup to start from`;
    const message = `Nothing can be restored: ${why}. Run \`rediscue archive\` again.`;
    const event = { at: new Date().toISOString(), event: 'trouble', with: 'backup', error: { code: null, message } };
    return { status: 1, stdout: `${json ? JSON.stringify(event) : `Stopped. ${message}`}\n` };
  }
  const span =
    covered && ` You can go back to any time from ${zonedTime(covered.from)} to ${zonedTime(covered.until)}.`;
  return { status: 0, stdout: json || quiet ? '' : `Stopped. The archive is in ${store.address}.${span ?? ''}\n` };
}

/** How often a restore is tried; null: never. */
const testEvery = (text: string): number | null =>
  text === 'never' ? null : durationOf('--test-every', text, 1000, mostHours * hourMs);
