// Apps of this machine share their address, so only their processes tell them apart.
import { realpathSync } from 'node:fs';
import { isInFolder } from '../../common/files/builds.ts';
import { argumentsOf, hasProc, linkOf, procPath, statOf } from '../../common/os/proc.ts';
import { clientPrograms, type LocalProgram } from '../../diagnose/sources/probes/host/client-programs.ts';

/** The programs behind these client addresses that are shown to run in another project's folder. */
export function findOtherApps(addresses: readonly string[], project: string): string[] {
  if (!hasProc() || addresses.length === 0) return [];
  const own = realpathSync(project);
  const callers = listAncestors(process.pid);
  const isOther = ({ pid, name, folder }: LocalProgram): boolean =>
    folder !== null &&
    !isInFolder(folder, own) &&
    // A service that starts in `/` or in a home folder may be this project's app.
    !isInFolder(own, folder) &&
    !argumentsOf(pid).some((word) => word.includes(`${own}/`)) &&
    // A container's folders have other names.
    linkOf(procPath(pid, 'ns/mnt')) === linkOf(procPath('self', 'ns/mnt')) &&
    // A person's shell, and the script that has asked for this change.
    !/^(redis|valkey)-cli$/.test(name) &&
    !callers.includes(pid);
  const programs = [...clientPrograms(addresses).values()].filter(isOther);
  return [...new Set(programs.map(({ name, folder }) => `${name} in ${folder}`))];
}

function listAncestors(pid: number): number[] {
  const parent = statOf(pid)?.parent ?? 0;
  return parent > 1 ? [parent, ...listAncestors(parent)] : [];
}
