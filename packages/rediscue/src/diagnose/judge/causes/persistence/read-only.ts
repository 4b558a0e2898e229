import { upperFirst } from '../../../../common/text/letter-case.ts';
import type { EndpointView } from '../define.ts';
import {
  type Action,
  changeStart,
  declaredStart,
  dropIn,
  edit,
  fix,
  forUnit,
  run,
  saveBackup,
  start,
  through,
  unitOf,
} from '../fixes/index.ts';
import { serverContainer } from '../live/index.ts';
import { afterCopy, copyTo, restartOnSnapshot, saveAgain, startOnSnapshot } from './recover.ts';
import type { SaveFault } from './save-fault.ts';

/** Why a server can't write to its directory, and what changes that. */
interface ReadOnly {
  /** Behind the name of the directory: `it is mounted read-only`. */
  words: string;
  action: Action;
}

/** For everybody on its machine. */
export const mountedReadOnly = 'it is mounted read-only';

/** The unit of systemd in whose group the server runs, or whose file starts it. */
function serviceOf(at: EndpointView): string | null {
  const [, unit] =
    /^\/system\.slice\/(?:[^/]+\.slice\/)*([^/]+\.service)(?:\/|$)/.exec(at.get('cgroup')?.path ?? '') ?? [];
  return unitOf(at) ?? unit ?? null;
}

/**
 * A folder may be read-only for everybody, in the container of the server, or only for its service
 * (`ProtectSystem=strict`, `ReadOnlyPaths=`). To mount it again helps only in the first case.
 */
export function readOnlyOf(at: EndpointView, directory: string, fault: SaveFault): ReadOnly {
  const data = at.get('data');
  const isDown = fault.effect === 'down';
  if (serverContainer(at) !== undefined || at.get('process')?.containerId != null)
    return { words: 'it is mounted read-only in its container', action: ofContainer(at, directory, isDown) };
  // A server that did not start has left no mounts to compare: its error and our own view are the two sides.
  const isOnlyServers =
    data?.readOnlyMount?.isOnlyServers ?? (fault.event?.detail.errno === 'EROFS' && data?.readOnly === false);
  return isOnlyServers
    ? { words: 'it is read-only for this service, but not for others', action: ofService(at, directory, isDown) }
    : { words: mountedReadOnly, action: mountWritable(at, directory, isDown) };
}

function mountWritable(at: EndpointView, directory: string, isDown: boolean): Action {
  if (at.get('data') === undefined)
    return fix(`Make the mount ${directory} on the machine of the server writable again, and save`);
  const remount = through(run('findmnt', '-n', '-o', 'TARGET', '-T', directory), [
    'xargs',
    'mount',
    '-o',
    'remount,rw',
  ]);
  return fix(
    `Make the mount ${directory} writable again. If the kernel made it read-only after an error, check the disk first`,
    [remount, isDown ? start(at) : saveAgain(at)],
  );
}

/** A new container starts from its files, so the data is saved elsewhere before. */
function ofContainer(at: EndpointView, directory: string, isDown: boolean): Action {
  const point = at.get('data')?.readOnlyMount?.point;
  const change =
    point === undefined || point === '/'
      ? `mount a volume at ${directory}, because the file system of the container is read-only`
      : `remove \`:ro\` or \`readOnly\` from the mount at ${point}`;
  if (isDown) {
    const title = `${upperFirst(change)}. Then create the container again`;
    return changeStart(at, title, () => undefined) ?? fix(title);
  }
  // No command replaces the container: it would run after a failed backup, too.
  const declared = declaredStart(at);
  return fix(`Save a backup. Then ${change}, create the container again, and restore the backup${afterCopy(at)}`, [
    saveBackup(at),
    declared !== null && declared.runs !== 'host' && edit(declared.place),
  ]);
}

/** Lets the service write there. A restart loads the files, so the data is copied there first. */
function ofService(at: EndpointView, directory: string, isDown: boolean): Action {
  const unit = serviceOf(at);
  const line = `ReadWritePaths=${forUnit(directory)}`;
  const copy = isDown ? [] : copyTo(at, directory);
  const saved = isDown ? '' : 'Copy the data there. Then ';
  const restart = isDown ? start(at) : startOnSnapshot(at);
  if (unit === null || restart === null)
    return fix(
      `${saved}${isDown ? 'Add' : 'add'} \`${line}\` to ${unit ?? 'the systemd unit of the server'}, and ` +
        (isDown ? 'start it' : restartOnSnapshot(at)) +
        afterCopy(at),
      copy,
    );
  return fix(`${saved}${isDown ? 'Let' : 'let'} ${unit} write to ${directory}, and restart it${afterCopy(at)}`, [
    copy,
    dropIn(at, unit, 'data', line),
    restart,
  ]);
}
