import { isRediscueError } from '../../../common/errors/errors.ts';
import { milliseconds } from '../../../common/text/layout.ts';
import { plural } from '../../../common/text/plural.ts';
import { printable } from '../../../common/text/printable.ts';
import { minuteMs } from '../../../common/time/duration.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import { archiveErrors } from '../../../data/archive/errors.ts';
import type { ArchiveEvent } from '../../../data/archive/index.ts';
import { ageText } from '../backup/age-text.ts';

type Shown = Exclude<ArchiveEvent, { event: 'stored' }>;

const problems = {
  server: 'Lost the connection, trying again',
  store: "Can't save, trying again",
  backup: "Can't make a backup, trying again",
  test: "The archive can't be restored. A new backup is made, so that you can restore what comes next",
} as const;

const recoveries = { server: 'Connected again', store: 'Saving works again', backup: 'Backups work again' } as const;

const losses = {
  archive: 'Somebody deleted the archive, or its disk is gone. What it had is lost. It starts again with a new backup.',
  backup: "The archive's latest backup is gone, or incomplete. A new one is made now.",
} as const;

/** What an archive has to say, in one line for each event. */
export function sentence(event: Shown): string {
  switch (event.event) {
    case 'following':
      return (
        `Recording all writes of ${event.server}${event.isContinued ? ', continuing where the archive stopped' : ''} ` +
        `(offset ${event.offset})`
      );
    case 'late':
      return (
        `The archive is ${milliseconds(event.lagMs)} behind. If the server is lost now, the writes since then are ` +
        'lost too.'
      );
    case 'end-unchecked':
      return event.why === 'no-offset'
        ? `Not checked: whether the last writes of ${event.server} have arrived. It doesn't say its offset. ` +
            "Give the archive's user +info."
        : `Not checked: whether ${event.server} wrote more after ${zonedTime(new Date(event.heardAt))}. ` +
            "It began to shut down, and doesn't answer. All that arrived is saved.";
    case 'in-time':
      return 'The archive has caught up.';
    case 'backup':
      return `Saved backup ${event.id} (${plural(event.keys, 'key')})`;
    case 'missing':
      return losses[event.what];
    case 'covered':
      return `You can go back to any time since ${zonedTime(new Date(event.from))}.${testText(event)}`;
    case 'renamed':
      return (
        `The server has another name for ${event.command} (rename-command). ` +
        'The archive knows it, and can replay it.'
      );
    case 'unknown-command':
      return (
        `The server sends a command that Redis doesn't have: ${printable(event.command)}. If rename-command renamed ` +
        `it, the archive can't be restored beyond it. The server doesn't say what it is: ${printable(event.why)}. ` +
        "Give the archive's user +command|info, and restart the archive."
      );
    case 'clock-set-back':
      return (
        `The clock was set back from ${zonedTime(new Date(event.from))} to ${zonedTime(new Date(event.to))}. To ` +
        'restore a time between them, add --occurrence 1 for the time before the jump, or 2 for the time after it.'
      );
    case 'trouble': {
      const since = event.forMs < minuteMs ? '' : ` (for ${spanText(event.forMs)} now)`;
      const { code, message } = described(event.error);
      const problem = code === archiveErrors.table.noReplica.code ? 'Waiting for a replica' : problems[event.with];
      return `${problem}${since}: ${message}`;
    }
    case 'recovered':
      return `${recoveries[event.with]}, after ${spanText(event.forMs)}.`;
  }
}

const spanText = (ms: number): string => (ms < minuteMs ? milliseconds(ms) : ageText(0, ms));

function testText({ tested, notTested }: Extract<Shown, { event: 'covered' }>): string {
  if (tested !== null) return ` Tested: ${plural(tested.keys, 'key')} restored in ${milliseconds(tested.durationMs)}.`;
  return notTested === null ? '' : ` Not tested: ${notTested}.`;
}

export const described = (error: unknown) =>
  isRediscueError(error)
    ? { code: error.code, message: error.message }
    : { code: null, message: error instanceof Error ? error.message : String(error) };
