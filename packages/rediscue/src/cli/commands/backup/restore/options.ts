import { budget } from '../../../budget-option.ts';
import type { Call, Options } from '../../../command.ts';
import { contextOptions } from '../../../context-option.ts';
import { decryption, json, scratchOptions, store } from '../options.ts';

export const restoreOptions = {
  store,
  ...decryption,
  to: {
    type: 'string',
    value: 'TARGET',
    what:
      'Restore to this running server, Sentinel group or cluster, or to .rediscue, the stack of `rediscue up`. All ' +
      'its data is replaced.',
  },
  'no-backup': { type: 'boolean', what: "With --to: don't back up the current data first. It is lost." },
  dir: {
    choosesRedis: true,
    type: 'string',
    value: 'DIR',
    complete: 'folder',
    what: 'Restore into the data folder of a stopped server. It loads the backup when it starts.',
  },
  config: {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'With --dir: the redis.conf of that server, which sets its file names. Default: the usual names.',
  },
  at: {
    type: 'string',
    value: 'TIME',
    what:
      'Go back to this time: "5m ago", 02:30, "yesterday 18:00", "2026-12-21 02:15:30", or latest. Needs `rediscue ' +
      'archive`.',
  },
  occurrence: {
    type: 'string',
    value: 'N',
    what: "With --at, if the archive's clock was set back: 1 for the time before the jump, 2 for the time after it.",
  },
  'before-offset': { type: 'string', value: 'N', what: 'Go back to just before this replication offset.' },
  'before-command': {
    type: 'string',
    value: 'COMMAND',
    what: "Go back to just before the last command that starts like this: FLUSHALL, or 'DEL cart:7'.",
  },
  keys: {
    type: 'string',
    value: 'PATTERN',
    many: true,
    what: "With --to: restore only these keys, such as 'cart:*'. All other keys stay as they are.",
  },
  db: { type: 'string', value: 'N', many: true, what: 'With --to: restore only the keys of this database.' },
  'to-prefix': {
    type: 'string',
    value: 'PREFIX',
    what: "With --keys: rename the restored keys. With 'restored:', 'cart:*' becomes 'restored:*'.",
  },
  overwrite: { type: 'boolean', what: 'With --keys or --db: replace keys that exist.' },
  'accept-data-loss': {
    type: 'boolean',
    what:
      'With --to: go on even if memory or disk is too small, or if the last writes of your app or search indexes ' +
      "can't be kept.",
  },
  ...scratchOptions,
  'safety-server': {
    type: 'string',
    value: 'PROGRAM',
    complete: 'file',
    what:
      'With --to: the redis-server or valkey-server that verifies the copy of the current data. Default: that of ' +
      '--server, or any installed one that loads it.',
  },
  'dry-run': { type: 'boolean', what: 'Show what would be replaced, but change nothing.' },
  budget,
  yes: { type: 'boolean', short: 'y', what: "Don't ask for confirmation." },
  ...contextOptions,
  json,
} as const satisfies Options;

export type RestoreCall = Call<typeof restoreOptions>;
