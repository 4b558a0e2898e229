import type { EndpointView } from '../define.ts';
import { type Action, composeUp, declaredStart, edit, fix, run } from '../fixes/index.ts';
import { isCovered } from '../fixes/keep-data.ts';
import { engine, isDown, persists, runningContainer } from '../live/index.ts';
import { ownInContainer } from './in-container.ts';

/**
 * The data folder is inside the mount of another container. Many images take all of their mount at each start, so a
 * `chown` doesn't last. `action` is null where the server can't simply run as the owner.
 */
export function sharedFolder(at: EndpointView): { sentence: string; action: Action | null } | null {
  const [container, data] = [runningContainer(at), at.get('data')];
  const user = data?.inContainer?.user;
  if (!container || !data?.owner || !user || data.owner === user || isDown(at)) return null;
  const { directory: folder, owner } = data;
  const [mount] = container.mounts
    .filter((each) => isCovered([each], folder))
    .toSorted((a, b) => b.destination.length - a.destination.length);
  if (mount?.sharedWith === undefined) return null;
  const { name, source } = mount.sharedWith;
  const sentence = `The folder is in ${source}, which the container ${name} mounts too`;
  const service = declaredStart(at);
  if (owner === 'root' || service?.format !== 'compose' || persists(at) !== true)
    return { sentence: `${sentence}. If the owner changes again, move the folder out of there.`, action: null };
  // The last save may make the first snapshot.
  const snapshot = at.config('save') ? [`${folder}/${at.config('dbfilename') ?? 'dump.rdb'}`] : [];
  return {
    sentence: `${sentence}. That probably changes the owner at each start, so a chown alone won't last.`,
    action: fix(`Let \`${service.name}\` save its data, and run it as the folder's owner`, [
      edit(service.user?.place ?? service.place, `set \`user: "${owner}:${owner}"\` for \`${service.name}\``),
      ownInContainer(at, container, { folder, user }, []),
      run(engine(at), 'stop', '-t', '120', container.name),
      ownInContainer(at, container, { folder, user: owner, isStopped: true, newFiles: snapshot }, []),
      composeUp(service, engine(at)),
    ]),
  };
}
