import { statSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { procPath, readProc } from '../../common/os/proc.ts';
import { plainApp } from '../../facts/app-entry.ts';
import { errorsInFile } from '../probes/app/found-logs.ts';
import { ifThere } from '../probes/app/usual-logs.ts';
import { serviceAround } from '../probes/host/service-processes.ts';
import type { Candidate, Candidates } from '../probes/running/find.ts';
import { isWithin, programOf } from '../probes/running/programs.ts';
import { secretsOf } from '../probes/runtime/service-logs.ts';
import { byVariables, type FoundApp, withSecrets } from './app.ts';
import { projectFolder } from './project-folder.ts';

const maxApps = 20;
const maxFiles = 3;

/** A process and its workers are one app. `units` are apps already. */
export function processApps(candidates: Candidates, units: readonly string[]): FoundApp[] {
  const { project } = candidates;
  const all = candidates.processes.filter(({ pid }) => !units.includes(serviceAround(pid) ?? ''));
  const parentOf = (child: Candidate) => all.find(({ pid }) => pid === child.parent && pid !== child.pid);
  const topOf = (each: Candidate): Candidate => {
    const parent = parentOf(each);
    return parent ? topOf(parent) : each;
  };
  const here = projectFolder(project);
  return all
    .filter((each) => parentOf(each) === undefined)
    .slice(0, maxApps)
    .map((top) => {
      const family = all.filter((each) => topOf(each) === top);
      return processApp(top, family, top.folder === project || here.has(top.folder), candidates);
    });
}

function processApp(
  top: Candidate,
  family: Candidate[],
  isOfProject: boolean,
  { project, system }: Candidates,
): FoundApp {
  const { pid, folder, executable, startedAtMs } = top;
  const lines = family.flatMap(({ variables }) => Object.entries(variables ?? {}).map((pair) => pair.join('=')));
  const { passwords, uses, isSetToUseRedis } = byVariables(lines);
  // Every program of a shell has its exported variables.
  const programs = family.map((each) => programOf(each, each.folder, isOfProject ? project : folder));
  const isApp = programs.some(({ usesRedis, isOfProject }) => usesRedis || (isOfProject && isSetToUseRedis));
  return {
    fact: plainApp('process', `${basename(executable)} (PID ${pid})`, {
      ...{ isOfProject, folder, isSetToUseRedis: isApp, uses: isApp ? uses : [] },
      startedAt: startedAtMs === null ? null : new Date(startedAtMs).toISOString(),
    }),
    async readLogs(given) {
      const variables = readProc(procPath(pid, 'environ'))?.split('\0') ?? [];
      const search = withSecrets(given, passwords, secretsOf([...lines, ...variables]));
      // A file may have earlier runs too.
      search.sinceMs = Math.max(search.sinceMs, startedAtMs ?? 0);
      const open = await Promise.all(family.slice(0, maxFiles).map((each) => system.logFiles(each.pid)));
      const files = [...new Map(open.flat().map(({ file, path }) => [file, path]))].flatMap(([file, path]) =>
        ifThere(() => [statSync(path)]).flatMap((status) => (status.isFile() ? { file, path, ...status } : [])),
      );
      const logs = files
        .slice(0, maxFiles)
        .map(({ file, path, mtimeMs }) =>
          errorsInFile(isWithin(file, project) ? relative(project, file) : file, mtimeMs, search, path),
        );
      return (await Promise.all(logs)).flat();
    },
    sockets: () => system.sockets(family.map((each) => each.pid)),
  };
}
