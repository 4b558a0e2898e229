import { includedLine, serverStartOf } from '../config/server-start.ts';
import type { EndpointView } from '../define.ts';
import {
  type Action,
  administer,
  canRewrite,
  dataDirectory,
  fix,
  isOfStack,
  run,
  type Step,
  serverAt,
  start,
  words,
} from '../fixes/index.ts';
import { datedName, keepCopy, moveAside } from '../fixes/keep-file.ts';
import { whyNotRewritten } from '../fixes/saving-way.ts';
import { appendOnlyOn, isDown, lastEvent, serverContainer } from '../live/index.ts';
import { hasOwnBackup } from './in-container.ts';
import { failure } from './save-fault.ts';

/**
 * Ends a server without saving, and starts it on its snapshot. With the append-only file on, that alone would be
 * loaded, or nothing: so it is off for this start. `between` runs while the server is down. Null where its files don't
 * say how it is started.
 */
export function startOnSnapshot(at: EndpointView, ...between: Step[]): Step[] | null {
  const end = administer(at, 'SHUTDOWN', 'NOSAVE');
  // A new pod has the old settings again.
  if (isOfStack(at) || serverContainer(at)?.pod) return null;
  const plain = start(at);
  if (appendOnlyOn(at) !== true) return plain.length === 0 ? null : [end, ...between, ...plain];
  const answers: Step = { do: 'wait', server: serverAt(at, 'admin') };
  const set = (value: string) => administer(at, 'CONFIG', 'SET', 'appendonly', value);
  const once = start(at, '--appendonly', 'no');
  if (once.length > 0) return [end, ...between, ...once, answers, set('yes')];
  const keep = administer(at, 'CONFIG', 'REWRITE');
  // The start relies on the saved setting.
  const isSaved = canRewrite(at) && whyNotRewritten(at) === null && !includedLine(serverStartOf(at), 'appendonly');
  return plain.length === 0 || !isSaved
    ? null
    : [set('no'), keep, end, ...between, ...plain, answers, set('yes'), keep];
}

/** Repeats the save that failed. A snapshot comes first: without it, the server refuses writes. */
export function saveAgain(at: EndpointView): Step {
  const isLog = at.info('rdb_last_bgsave_status') === 'ok' && at.info('aof_last_bgrewrite_status') === 'err';
  return administer(at, isLog ? 'BGREWRITEAOF' : 'BGSAVE');
}

/** The end of `restart the server`, where only a person can start it and a snapshot must be loaded. */
export const restartOnSnapshot = (at: EndpointView): string =>
  appendOnlyOn(at) === false
    ? 'restart the server'
    : 'restart the server with `appendonly no`, so that it loads the copy, and turn the append-only file on again';

/**
 * Copies all data through the network to a snapshot in this folder, for a server that can't write there itself. Since
 * 7.0, `dir` can't be changed while it runs.
 */
export const copyTo = (at: EndpointView, directory: string): Step[] => [
  // Without a disk to write to, the copy must go straight to the client.
  administer(at, 'CONFIG', 'SET', 'repl-diskless-sync', 'yes'),
  administer(at, '--rdb', `${directory}/${at.config('dbfilename') ?? 'dump.rdb'}`),
];

/** Keeps the data files that this folder may already have, before the server's own replace them. */
export function keepFilesIn(at: EndpointView, directory: string, snapshot = at.config('dbfilename')): Step[] {
  const log = appendOnlyOn(at) === true ? (at.config('appenddirname') ?? at.config('appendfilename')) : undefined;
  const names = [snapshot ?? 'dump.rdb', ...(log === undefined ? [] : [log])];
  return names.map((name) => ({ do: 'keep', file: `${directory}/${name}` }));
}

/** A sentence for the title of a fix that copies the data and then stops the server without saving. */
export const afterCopy = (at: EndpointView): string =>
  isDown(at) || failure(at)?.effect === 'writes-refused' ? '' : '. Stop your app first: writes after the copy are lost';

/**
 * Puts the newest backup into the data directory of a server that is down. Null where there is none, or it may be
 * another server's.
 */
export function restoreBackup(at: EndpointView): Step[] | null {
  const directory = dataDirectory(at);
  const configuration = at.get('configFile')?.file;
  if (directory === undefined || serverContainer(at) !== undefined || isOfStack(at) || !hasOwnBackup(at)) return null;
  const configured = configuration === undefined ? [] : ['--config', configuration];
  return [run(...words`rediscue backup restore latest --dir ${directory} ${configured} --yes`), ...start(at)];
}

/**
 * Servers refuse a snapshot that names a key twice when they start. A running one merges it into what it has, and takes
 * the later value.
 */
export function mergeRepeated(at: EndpointView, file: string): Action {
  const aside = datedName(file, 'aside', at.nowMs);
  const major = Number.parseInt(lastEvent(at, 'started')?.detail.version ?? '7', 10);
  const again = start(at, ...(major >= 7 ? ['--enable-debug-command', 'local'] : []));
  if (again.length === 0)
    return fix(
      `Start the server without ${file} and with \`enable-debug-command local\`. Then put the file back and run ` +
        'DEBUG RELOAD NOSAVE MERGE: it loads all keys',
    );
  return fix(
    'Start the server without the snapshot, and merge the snapshot into it. All keys are loaded. ' +
      'Stop your app first: what it writes meanwhile is lost',
    [
      moveAside(file, aside),
      again,
      { do: 'wait', server: serverAt(at, 'admin') },
      run('mv', aside, file),
      administer(at, 'DEBUG', 'RELOAD', 'NOSAVE', 'MERGE'),
      administer(at, 'BGSAVE'),
    ],
    { save: [keepCopy(file, 'damaged')] },
  );
}
