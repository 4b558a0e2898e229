import { basename, join } from 'node:path';
import { linkOf, namesIn, procPath } from '../../common/os/proc.ts';
import { serversIn } from '../../data/backup/restore/running-server.ts';
import { runErrors } from '../contract/errors.ts';
import type { PlannedStart } from '../plan/start.ts';
import { dataPlaceIn } from '../runners/containers/carry-data.ts';
import { containersIn } from '../runners/containers/folder-users.ts';
import type { Tools } from '../servers/tools.ts';

type Files = NonNullable<PlannedStart['files']>;

/** Servers may share a folder, but then their files have other names. */
async function findProcess({ folder, names }: Files): Promise<string | undefined> {
  const hasLogOpen = (pid: number) =>
    (namesIn(procPath(pid, 'fd')) ?? []).some((fd) => {
      const file = linkOf(procPath(pid, 'fd', fd)) ?? '';
      return basename(file) === names.log || file.includes(join('/', names.logFolder, `${names.log}.`));
    });
  const pid = (await serversIn(folder)).pids.find(hasLogOpen);
  return pid === undefined ? undefined : `process ${pid}`;
}

async function findContainer({ folder, names }: Files, own: string, tools: Tools): Promise<string | undefined> {
  for (const { engine, id, name, isActive } of await containersIn([folder], tools)) {
    const other = isActive && id !== own ? (await dataPlaceIn(engine, id, tools.signal))?.names : undefined;
    const file = names.usesLog ? 'log' : 'snapshot';
    if (other?.usesLog === names.usesLog && other[file] === names[file]) return `the container ${name}`;
  }
  return undefined;
}

/** Two servers on the same files overwrite each other's data. Throws `run/not-possible`. */
export async function refuseSecondServer({ server, files, container }: PlannedStart, tools: Tools): Promise<void> {
  if (files === undefined) return;
  const other = (container && (await findContainer(files, container.id, tools))) ?? (await findProcess(files));
  if (other === undefined) return;
  throw runErrors.notPossible({
    why: `${other} already uses the data files of ${server} in ${files.folder}, and a second server would damage them`,
    instead: 'Use that server, or stop it, and continue: rediscue run resume',
  });
}
