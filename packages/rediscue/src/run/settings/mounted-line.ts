import { accessSync, constants, readFileSync, realpathSync, statSync } from 'node:fs';
import { canonicalName } from '../../common/known-directives.ts';
import type { FactData } from '../../facts/index.ts';

type Container = Pick<FactData<'containers'>['containers'][number], 'command' | 'mounts'>;

/** `isNew`: the file lacks the setting, which goes below this line. */
export interface MountedLine {
  file: string;
  line: number;
  isNew?: true;
}

const isWithin = (path: string, outer: string): boolean => `${path}/`.startsWith(`${outer}/`);

/**
 * The place for a setting in the host's copy of `file`, which the container is started with. Null if we can't edit it,
 * if an argument or an included file may override it, or if it may also configure another server.
 */
export function mountedLine(container: Container, file: string, name: string): MountedLine | null {
  const words = container.command.flatMap((word) => word.split(/[\s="']+/));
  const isSetting = (word: string) => canonicalName(word.toLowerCase()) === name;
  const options = words.flatMap((word) => (word.startsWith('--') ? word.slice(2) : []));
  if (!words.includes(file) || options.some(isSetting) || options.includes('include')) return null;
  const onHost = hostFile(container, file);
  if (onHost === null) return null;
  const lines = onHost.text.trimEnd().split('\n');
  const names = lines.map((line) => line.trim().split(/\s/)[0]?.toLowerCase() ?? '');
  if (names.includes('include')) return null;
  const line = names.findLastIndex(isSetting) + 1;
  return line === 0 ? { file: onHost.path, line: lines.length, isNew: true } : { file: onHost.path, line };
}

function hostFile({ mounts }: Container, file: string): { path: string; text: string } | null {
  const [mount] = mounts
    .filter(({ destination }) => isWithin(file, destination))
    .toSorted((a, b) => b.destination.length - a.destination.length);
  if (mount?.type !== 'bind' || mount.sourceIs === null || mount.hasOtherReaders) return null;
  try {
    const path = realpathSync(mount.source + file.slice(mount.destination.length));
    // In the container, a link that leaves the mount leads somewhere else.
    if (!isWithin(path, realpathSync(mount.source))) return null;
    accessSync(path, constants.W_OK);
    // Root may write to a file that is meant to stay.
    return (statSync(path).mode & 0o200) === 0 ? null : { path, text: readFileSync(path, 'utf8') };
  } catch {
    return null;
  }
}
