import { inServers } from '../declared/faults.ts';
import { isThrowaway } from '../declared/purpose.ts';
import { dataFolder, hasSavePoints, imageOf, isContainer, isKnown } from '../declared/server.ts';
import type { EndpointView } from '../define.ts';
import { type Action, administer, dataDirectory, fix, saveSnapshot } from '../fixes/index.ts';
import { datedName, moveAside } from '../fixes/keep-file.ts';
import { type LogEvent, lastEvent, serverContainer } from '../live/index.ts';

/** Why the last snapshot failed, by the log or by the container's mounts. */
interface LoggedReason {
  words: string;
  event: LogEvent | undefined;
  /** The fix that another save needs first; null if the log doesn't show one. */
  remedy: Action | null;
}

const mountFolder = (file: string): string => `Mount the folder that has ${file}, not the file`;

/** Redis writes a new file and renames it. That fails if a folder has the name, or if the file is a mount point. */
export function loggedReason(at: EndpointView): LoggedReason | null {
  const event = lastEvent(at, 'saved', 'save-open-failed', 'save-write-failed');
  const { errno, reason, path = at.config('dbfilename') ?? 'dump.rdb' } = event?.detail ?? {};
  const directory = dataDirectory(at);
  const file = directory === undefined || path.startsWith('/') ? path : `${directory}/${path}`;
  const mount = serverContainer(at)?.mounts.find(({ destination }) => destination === file);
  if (errno === 'EBUSY' || (reason === undefined && mount !== undefined))
    return {
      words: `${file} is mounted as a single file, which Redis can't replace`,
      event,
      remedy: fix(`Back up the data. ${mountFolder(path)}, and restore the backup`, [], {
        save: saveSnapshot(at, 'redis-before-mount.rdb'),
      }),
    };
  if (reason === undefined) return null;
  if (errno !== 'EISDIR') return { words: reason, event, remedy: null };
  const isHere = file.startsWith('/') && serverContainer(at) === undefined && at.get('process')?.containerId === null;
  return {
    words: `${file} is a folder, not a file`,
    event,
    remedy: isHere
      ? fix('Rename the folder, and save again', [
          moveAside(file, datedName(file, 'folder', at.nowMs)),
          administer(at, 'BGSAVE'),
        ])
      : fix(`Rename the folder ${file} where the server runs, and save again`),
  };
}

/** A snapshot that is mounted by itself, as people do to restore it. The server loads it, and never saves. */
export const mountedSnapshots = inServers((server) => {
  const folder = isContainer(server) && isKnown(server) && !isThrowaway(server) ? dataFolder(server) : null;
  const saves = server.setting('save') === undefined ? !imageOf(server)?.usesLog : hasSavePoints(server);
  if (folder === null || !saves || server.setting('stop-writes-on-bgsave-error') === 'no') return null;
  const name = server.setting('dbfilename') ?? 'dump.rdb';
  const mount = server.mounts.find(({ target }) => target === `${folder.replace(/\/$/, '')}/${name}`);
  if (mount === undefined) return null;
  return {
    severity: 'error',
    summary:
      `\`${server.name}\` will refuse writes (MISCONF) after its first save: ${mount.target} is mounted as a single ` +
      "file, which Redis can't replace.",
    where: mount.place,
    fix: `${mountFolder(name)}, at ${folder}. If it is running, back up its data first: new writes are only in memory`,
  };
});
