import { readlink } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { procPath, readProc } from '../../../../common/os/proc.ts';
import type { NotChecked } from '../../../../facts/index.ts';

export interface Mount {
  point: string;
  readOnly: boolean;
  type: string;
}

const plain = (text: string) =>
  text.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

/** Text of `/proc/<pid>/mountinfo`. */
export function parseMounts(text: string): Mount[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [before, after] = line.split(' - ');
      const fields = before?.split(' ') ?? [];
      const [type, , options] = after?.split(' ') ?? [];
      // Either the mount or its file system may be read-only.
      const isReadOnly = [fields[5], options].some((list) => list?.split(',').includes('ro'));
      return { point: plain(fields[4] ?? ''), readOnly: isReadOnly, type: type ?? '' };
    });
}

/** The mounts of a process; null without /proc. */
export function mountsOf(pid: number | 'self'): Mount[] | null {
  const text = readProc(procPath(pid, 'mountinfo'));
  return text === null ? null : parseMounts(text);
}

/** The mount of a path: the longest matching mount point, and the latest if there are several. */
export function mountOf(mounts: readonly Mount[], path: string): Mount | null {
  let best: Mount | null = null;
  for (const mount of mounts) {
    const leads = mount.point === '/' || path === mount.point || path.startsWith(`${mount.point}/`);
    if (leads && (best === null || mount.point.length >= best.point.length)) best = mount;
  }
  return best;
}

/** Another machine or a program answers for these, and may never do so. `autofs` would ask one to be mounted. */
const remoteType = /^(?:nfs4?|cifs|smb3?|ceph|glusterfs|lustre|afs|davfs|autofs|fuse(?:\.(?!.*overlay).+)?)$/;

/** The mount point above a path that may hang, as far as the path's text shows. */
export function remoteMountOf(path: string, mounts: readonly Mount[]): string | null {
  const isAbove = ({ point }: Mount) => point !== '/' && `${path}/`.startsWith(`${point}/`);
  return mounts.find((each) => remoteType.test(each.type) && isAbove(each))?.point ?? null;
}

export const skippedMount = (point: string): NotChecked => ({
  what: `the settings and logs in ${point}`,
  why: 'a search could hang on this mount. To check an app there, run this in its folder',
});

/** Whether another app's file or folder may be opened. Somebody who works on a mount knows that it answers. */
export function reachableFrom(
  project: string,
  onSkip?: (skipped: NotChecked) => void,
  mounts: readonly Mount[] = mountsOf('self') ?? [],
): (path: string) => boolean {
  return (path) => {
    const point = remoteMountOf(path, mounts);
    if (point === null || point === remoteMountOf(project, mounts)) return true;
    onSkip?.(skippedMount(point));
    return false;
  };
}

/** As many as Linux follows. */
const maxLinks = 40;

/**
 * A path without symbolic links, as mount points are, for a process whose files are below `root`. `realpath` would
 * follow `/proc/<pid>/root` into our own files.
 */
export async function realPathIn(root: string, path: string): Promise<string> {
  const names = path.split('/');
  let real = '/';
  let links = 0;
  for (let name = names.shift(); name !== undefined; name = names.shift()) {
    const next = join(real, name);
    const target = name === '' || next === '/' ? null : await readlink(root + next).catch(() => null);
    if (target === null) real = next;
    else if (++links > maxLinks) return path;
    else {
      if (isAbsolute(target)) real = '/';
      names.unshift(...target.split('/'));
    }
  }
  return real;
}
