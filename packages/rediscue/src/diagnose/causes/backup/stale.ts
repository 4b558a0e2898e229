import { dayMs } from '../../../common/duration.ts';
import { isInFuture } from '../../../common/is-in-future.ts';
import { agedText, ageOf, defineBackupCause, exampleBackup, exampleStore, makeOne } from './backups.ts';

export default defineBackupCause({
  code: 'backup/stale',
  title: 'The newest backup is too old',
  meaning:
    'If the server is lost now, everything written since the last backup is lost too. Most likely the schedule ' +
    'has stopped.',
  detection:
    'The newest complete backup is older than `backup.newestWithin` (24 hours by default), and no later backup ' +
    "is known to have failed. Backups that are dated in the future don't count.",
  advice: 'Find out why the schedule does not run, and make a backup.',
  detect: ({ newest, failure, newestWithinMs }, nowMs) => {
    if (newest === null || failure !== null) return null;
    if (isInFuture(newest.at, nowMs))
      return {
        summary:
          'All backups are dated in the future, so their age is unknown. Check the clock of this machine, and of ' +
          'the one that makes the backups.',
        remedies: makeOne,
      };
    const ageMs = ageOf(newest.at, nowMs);
    return ageMs > newestWithinMs
      ? {
          summary: `The newest backup is ${agedText(ageMs)} old. The limit is ${agedText(newestWithinMs)}.`,
          remedies: makeOne,
        }
      : null;
  },
  examples: {
    bad: [
      { name: 'no backup for three days', facts: exampleStore({ newest: exampleBackup(72) }), says: '3 days' },
      {
        name: 'the only backups are dated next week',
        facts: exampleStore({ newest: exampleBackup(-168) }),
        says: 'future',
      },
    ],
    good: [
      { name: 'a clock that is a minute ahead', facts: exampleStore({ newest: exampleBackup(-1 / 60) }) },
      { name: 'a backup from last night', facts: exampleStore({ newest: exampleBackup(23) }) },
      {
        name: 'an old backup, but backups are scheduled weekly',
        facts: exampleStore({ newest: exampleBackup(72), newestWithinMs: 8 * dayMs }),
      },
    ],
  },
});
