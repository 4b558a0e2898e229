import { errors } from '../../../../common/errors/errors.ts';
import { printable } from '../../../../common/text/printable.ts';
import { readTime } from '../../../../common/time/written-time.ts';
import { jsonText } from '../../../../common/values/json.ts';
import type { PointInTime } from '../../../../data/archive/restore.ts';
import { restoreBackup } from '../../../../run/commands/restore/index.ts';
import type { RestoreRequest, SomeKeys } from '../../../../run/commands/restore/request.ts';
import { shortfallsOf } from '../../../../run/keys/restored-whole.ts';
import { asking } from '../../../callbacks.ts';
import type { Outcome, World } from '../../../command.ts';
import { withVerdict } from '../../../run/guarded.ts';
import { timeOf } from '../../../time-since.ts';
import { decryptionKeys } from '../options.ts';
import { commandOf } from './command-of.ts';
import type { RestoreCall } from './options.ts';
import { planText, question, restoredLines } from './text.ts';

export async function runRestore(
  { arguments: [backup = 'latest'], options }: RestoreCall,
  world: World,
): Promise<Outcome> {
  const to = destinationOf(options);
  const { store, config, server, scratch, yes } = options;
  const restore = await restoreBackup(
    {
      backup,
      store,
      to,
      config,
      server,
      scratch,
      yes,
      keys: selectionOf(options),
      pointInTime: pointInTimeOf(options),
      noBackup: options['no-backup'],
      safetyServer: options['safety-server'],
      acceptsDataLoss: options['accept-data-loss'],
      dryRun: options['dry-run'],
      ...decryptionKeys(options),
      ...asking(world, question),
      choose: async (asked, count) => (await world.choose?.(asked, count)) ?? null,
      commandOf: (meant) => commandOf(options, meant),
    },
    world,
  );
  if (restore.outcome === 'declined') return { status: 0, stdout: 'Nothing was changed.\n' };
  if (restore.outcome === 'planned')
    return {
      status: 0,
      stdout: options.json ? jsonText(restore.document) : `${planText(restore.plan)}\nNothing was changed.\n`,
    };
  const stdout = options.json ? jsonText(restore.document) : `${restoredLines(restore).join('\n')}\n`;
  if (restore.kind === 'folder') return { status: 0, stdout };
  const isShort =
    restore.kind === 'server' ? shortfallsOf(restore.data).length > 0 : restore.data.lateWrites?.unreplaced;
  return withVerdict({ status: isShort || restore.data.losses?.length ? 1 : 0, stdout }, restore.verdict, options.json);
}

function destinationOf({ to, dir }: RestoreCall['options']): RestoreRequest['to'] {
  if (to !== undefined && dir !== undefined)
    throw errors.conflictingOptions({
      options: '--to and --dir',
      why: 'Use --to for a running server, or --dir for a stopped one.',
    });
  if (to !== undefined) return { server: to };
  if (dir !== undefined) return { folder: dir };
  throw errors.missingArgument({
    name: '--to TARGET or --dir DIR',
    command: 'backup restore',
    example: 'rediscue backup restore latest --dir /var/lib/redis',
  });
}

/** The keys that the options name; null where everything is restored. */
function selectionOf({ keys, db, 'to-prefix': prefix, overwrite, dir }: RestoreCall['options']): SomeKeys | null {
  if ((keys.length === 0 && prefix !== undefined) || (keys.length === 0 && db.length === 0 && overwrite))
    throw errors.missingArgument({
      name: '--keys PATTERN',
      command: 'backup restore',
      example: "rediscue backup restore latest --keys 'cart:*' --to redis://127.0.0.1",
    });
  if (keys.length === 0 && db.length === 0) return null;
  if (dir !== undefined)
    throw errors.conflictingOptions({
      options: '--dir and --keys or --db',
      why: 'Single keys can only be restored to a running server. Use --to.',
    });
  const wrong = db.find((each) => !/^\d{1,9}$/.test(each));
  if (wrong !== undefined)
    throw errors.badValue({ option: '--db', value: wrong, right: 'Use the number of a database, such as 0.' });
  return { patterns: keys, databases: db.map(Number), prefix: prefix ?? null, overwrite };
}

/** The point in time that the options name; null where a backup is restored as it is. */
function pointInTimeOf({
  at,
  occurrence,
  'before-offset': offset,
  'before-command': command,
}: RestoreCall['options']): PointInTime | null {
  if ([at, offset, command].filter((each) => each !== undefined).length > 1)
    throw errors.conflictingOptions({
      options: '--at, --before-offset and --before-command',
      why: 'Each of them sets the point in time. Use one.',
    });
  if (occurrence !== undefined) return repeatedTime(at, occurrence);
  if (offset !== undefined) {
    const [, id, number] = /^(?:([0-9a-f]{4,40}):)?(\d{1,15})$/.exec(offset) ?? [];
    if (number === undefined)
      throw errors.badValue({
        option: '--before-offset',
        value: offset,
        right: 'Use a number, as in master_repl_offset of INFO replication, or what `rediscue backup timeline` prints.',
      });
    return { beforeOffset: Number(number), replicationId: id ?? null };
  }
  if (command !== undefined) {
    const words = command.trim().split(/\s+/);
    if (words[0] === '')
      throw errors.badValue({
        option: '--before-command',
        value: command,
        right: "Use a command, or its beginning: FLUSHALL, or 'DEL cart:7'.",
      });
    return { beforeCommand: words };
  }
  if (at === undefined) return null;
  // No archive has the writes of this very second.
  if (at === 'latest' || at === 'now') return { at: 'latest' };
  return { at: timeOf(at, '--at') };
}

function repeatedTime(at: string | undefined, occurrence: string): PointInTime {
  if (at === undefined || at === 'latest' || at === 'now' || !/^[1-9]\d{0,2}$/.test(occurrence))
    throw errors.badValue({
      option: '--occurrence',
      value: printable(occurrence),
      right: 'Use a number from 1, and --at with a time: --at 02:30 --occurrence 2.',
    });
  // A time from before the jump may be in the future now. With a full date, it doesn't depend on today's.
  const dated = /^\d{4}-/.test(at) ? readTime(at, new Date('9999-01-01')) : null;
  return { at: dated !== null && 'at' in dated ? dated.at : timeOf(at, '--at'), occurrence: Number(occurrence) };
}
