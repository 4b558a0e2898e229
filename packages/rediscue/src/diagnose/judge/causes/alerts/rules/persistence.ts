import { critical, days, defineRules, hours, minutes, warning } from '../define.ts';
import { isZero, value } from '../measure.ts';

export const persistence = defineRules([
  {
    id: 'log-not-written',
    ...isZero('redis_aof_last_write_status'),
    levels: [critical(1, 30, 'page')],
    says: "{subject} can't write to the append-only file: writes fail, and a crash loses data.",
    cause: 'persistence/writes-blocked',
    examples: { bad: [{ redis_aof_last_write_status: 0 }], good: [{ redis_aof_last_write_status: 1 }] },
  },
  {
    id: 'snapshot-failed',
    ...isZero('redis_rdb_last_bgsave_status'),
    levels: [critical(1, 60, 'page')],
    says: "{subject} can't save a snapshot. By default, writes fail until that works.",
    cause: 'persistence/writes-blocked',
    examples: { bad: [{ redis_rdb_last_bgsave_status: 0 }], good: [{ redis_rdb_last_bgsave_status: 1 }] },
  },
  {
    id: 'log-not-rewritten',
    ...isZero('redis_aof_last_bgrewrite_status'),
    levels: [warning(1, minutes(5))],
    says: "{subject} can't rewrite the append-only file, which grows until the disk is full.",
    cause: 'persistence/fork-failed',
    examples: { bad: [{ redis_aof_last_bgrewrite_status: 0 }], good: [{ redis_aof_last_bgrewrite_status: 1 }] },
  },
  {
    id: 'loading',
    measure: value('redis_loading_dump_file'),
    unit: 'state',
    levels: [warning(0, minutes(5))],
    says: '{subject} needed more than five minutes to load the data, and is not done yet.',
    cause: 'process/loading',
    examples: { bad: [{ redis_loading_dump_file: 1 }], good: [{ redis_loading_dump_file: 0 }] },
  },
  {
    id: 'backup-old',
    about: 'group',
    measure: { kind: 'age', metric: 'rediscue_backup_last_success_timestamp_seconds' },
    unit: 'seconds',
    // Between daily backups, the last one is older than a day while the next one runs, and for another hour
    // when summer time ends. The margin is in the limit, because each `watch --once` adds only a minute to the wait.
    levels: [warning(hours(26), minutes(5))],
    except: { kind: 'time-left', metric: 'rediscue_backup_due_timestamp_seconds' },
    says: 'The last backup of {subject} is {value} old.',
    cause: 'backup/stale',
    examples: {
      // Time starts at 0 in an example.
      bad: [{ rediscue_backup_last_success_timestamp_seconds: -days(2) }],
      good: [{ rediscue_backup_last_success_timestamp_seconds: 0 }],
    },
  },
  {
    id: 'backup-unverified',
    about: 'group',
    measure: { kind: 'age', metric: 'rediscue_backup_last_verified_timestamp_seconds' },
    unit: 'seconds',
    levels: [warning(days(7), hours(1))],
    except: { kind: 'time-left', metric: 'rediscue_backup_verification_due_timestamp_seconds' },
    says: 'No backup of {subject} has been verified for {value}.',
    cause: 'backup/unverified',
    examples: {
      bad: [{ rediscue_backup_last_verified_timestamp_seconds: -days(8) }],
      good: [{ rediscue_backup_last_verified_timestamp_seconds: 0 }],
    },
  },
]);
