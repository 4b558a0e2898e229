import type { EndpointView } from '../define.ts';
import { type Action, administer, fix, run } from '../fixes/index.ts';
import { appendOnlyOn, isSocket } from '../live/index.ts';
import { appendOnlyPath } from '../persistence/append-only-path.ts';

export const isFlush = (name: string): boolean => name === 'flushall' || name === 'flushdb';

/** The ways back after FLUSHALL or FLUSHDB. That the command was slow is the least of the trouble. */
export function afterFlush(at: EndpointView, command: string): Action[] {
  const backups = fix(
    'If this was a mistake, restore the keys with `rediscue backup restore`. See which backups have them',
    run('rediscue', 'backup', 'list'),
    { isConditional: true },
  );
  if (appendOnlyOn(at) !== true) return [backups];
  const address = isSocket(at)
    ? `unix://${at.subject}`
    : `${at.target.declared?.tls ? 'rediss' : 'redis'}://${at.subject}`;
  const rewrites = at.config('auto-aof-rewrite-percentage');
  // The log doesn't say which database it was, and the data of the others is newer than the copy.
  const restore =
    command === 'FLUSHALL'
      ? [
          run(
            'rediscue',
            'backup',
            'restore',
            appendOnlyPath(at, undefined).copy,
            ...['--before-command', command],
            '--to',
            address,
          ),
        ]
      : [];
  return [
    fix(
      "If this was a mistake, restore the keys from the append-only file before Redis rewrites it. On the server's " +
        'machine, as a user who may read that file, ' +
        `run \`rediscue backup restore\` with \`--before-command ${command}\`` +
        (command === 'FLUSHALL' ? '' : ' and `--db`'),
      restore,
      { isConditional: true },
    ),
    ...(rewrites === '0'
      ? []
      : [
          fix(
            `Until then, prevent rewrites. Afterwards, set it to ${rewrites ?? '100'} again`,
            administer(at, 'CONFIG', 'SET', 'auto-aof-rewrite-percentage', '0'),
          ),
        ]),
    backups,
  ];
}
