import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { lastingName, plainApp } from '../../../facts/apps/app-entry.ts';
import { environmentNamed, modeOf, namesEnvironment } from '../../sources/files/project/environments.ts';
import { errorsInFile } from '../../sources/probes/app/found-logs.ts';
import { ifThere } from '../../sources/probes/app/usual-logs.ts';
import { serviceAround } from '../../sources/probes/host/service-processes.ts';
import type { Candidate, Candidates } from '../../sources/probes/running/find.ts';
import { isWithin, programOf } from '../../sources/probes/running/programs.ts';
import { hasClient } from '../../sources/probes/systemd/app-units.ts';
import { projectFolder } from '../project-folder.ts';
import { byVariables, type FoundApp, passedEnvFiles, withSecrets } from './app.ts';
import { envFileLines, secretsIn } from './secrets.ts';

const maxApps = 20;
const maxFiles = 3;

type ProcessApp = FoundApp & { script: string | undefined };

interface Family {
  members: [Candidate, ...Candidate[]];
  /** The path that opens each of their log files. */
  files: Map<string, string>;
}

/** The variables that choose its environment. */
export async function modesOf(each: Candidate, { system }: Candidates): Promise<Record<string, string>> {
  const names = environmentNamed('');
  const all = (await system.environment(each)).map((line) => line.split(/=(.*)/s, 2));
  return Object.fromEntries(all.filter(([name = '']) => Object.hasOwn(names, name)));
}

export const isTestRun = ({ words }: Candidate, modes: Record<string, string>): boolean =>
  words.includes('--test') || namesEnvironment(modeOf(modes) ?? '', 'test');

/** A process, its workers and those that write to the same log are one app. `units` are apps already. */
export async function processApps(
  candidates: Candidates,
  units: readonly string[],
  redisPorts: readonly number[],
): Promise<FoundApp[]> {
  const { processes, parents, system } = candidates;
  const all = processes.filter(
    ({ pid }) => !units.includes(serviceAround(pid) ?? '') && !candidates.serves(pid, redisPorts),
  );
  const topOf = (each: Candidate): Candidate => {
    let top = each;
    for (let pid = parents.get(each.pid); pid; pid = parents.get(pid)) top = all.find((one) => one.pid === pid) ?? top;
    return top;
  };
  const families = [...new Set(all.map(topOf))].slice(0, maxApps).map(async (top): Promise<Family> => {
    const below = all.filter((each) => each !== top && topOf(each) === top);
    const open = await Promise.all([top, ...below.slice(-maxFiles)].map(({ pid }) => system.logFiles(pid)));
    return { members: [top, ...below], files: new Map(open.flat().map(({ file, path }) => [file, path])) };
  });
  const joined: Family[] = [];
  for (const family of await Promise.all(families)) {
    const other = joined.find(({ files }) => files.keys().some((file) => family.files.has(file)));
    if (other === undefined) joined.push(family);
    else other.members.push(...family.members);
    for (const [file, path] of family.files) other?.files.set(file, path);
  }
  const apps = await Promise.all(
    joined.map(async (family) => {
      const app = processApp(family, candidates);
      const areTests = await Promise.all(
        family.members.slice(0, maxFiles).map(async (each) => isTestRun(each, await modesOf(each, candidates))),
      );
      if (areTests.includes(true)) app.fact.isTestRun = true;
      return app;
    }),
  );
  nameApart(apps);
  return apps;
}

const scriptName = /^[\w.-]+\.(?:[cm]?[jt]s|py|rb|php)$/;
const takesValue = /^(?:-r|--(?:require|import|loader|env-file))$/;

/** The file that an interpreter runs. Later arguments are the app's own, and may be secret. */
export function scriptOf({ words, folder }: Pick<Candidate, 'words' | 'folder'>): string | undefined {
  const operand = words.find((word, at) => at > 0 && !word.startsWith('-') && !takesValue.test(words[at - 1] ?? ''));
  const isScript = operand !== undefined && scriptName.test(basename(operand)) && existsSync(resolve(folder, operand));
  return isScript ? basename(operand) : undefined;
}

/** Apps that one interpreter runs are named by their scripts too: `node worker.js (PID 412)`. */
function nameApart(apps: readonly ProcessApp[]): void {
  for (const same of Map.groupBy(apps, ({ fact }) => lastingName(fact.name)).values()) {
    if (new Set(same.map(({ script }) => script)).size < 2) continue;
    for (const { fact, script } of same) if (script) fact.name = fact.name.replace(/ \(PID \d+\)$/, ` ${script}$&`);
  }
}

/** A clone inside the project, such as an example, is a project of its own. */
const isInOtherClone = (folder: string, project: string): boolean =>
  folder !== project &&
  isWithin(folder, project) &&
  (existsSync(join(folder, '.git')) || isInOtherClone(dirname(folder), project));

export const runsInProject = (folder: string, project: string): boolean =>
  folder === project || (projectFolder(project).has(folder) && !isInOtherClone(folder, project));

function processApp({ members, files }: Family, { project, system }: Candidates): ProcessApp {
  const [top] = members;
  const isOfProject = runsInProject(top.folder, project);
  const programs = members.map((each) => ({
    ...each,
    ...programOf(each, each.folder, isOfProject ? project : top.folder),
  }));
  // npm and a reloader only start the app.
  const main = programs.find((each) => each.usesRedis || each.isOfProject) ?? top;
  const { pid, folder, executable, startedAtMs } = main;
  const lines = members.flatMap(({ variables }) => Object.entries(variables ?? {}).map((pair) => pair.join('=')));
  const { passwords, uses, isSetToUseRedis } = byVariables(lines);
  // Every program of a shell has its exported variables, and only the project's own load its files.
  const isSet = () => isSetToUseRedis || byVariables(envFileLines(folder)).isSetToUseRedis || hasClient(folder);
  const isApp = programs.some(({ usesRedis }) => usesRedis) || (programs.some((each) => each.isOfProject) && isSet());
  const envFiles = members.flatMap((each) => passedEnvFiles(each.words, each.folder));
  return {
    fact: plainApp('process', `${basename(executable)} (PID ${pid})`, {
      isOfProject,
      folder,
      ...(envFiles.length > 0 && { envFiles }),
      isSetToUseRedis: isApp,
      uses: isApp ? uses : [],
      startedAt: startedAtMs === null ? null : new Date(startedAtMs).toISOString(),
    }),
    command: members.flatMap(({ words }) => words),
    script: scriptOf(main),
    given: async () => ({ variables: [...lines, ...(await system.environment(main))] }),
    async readLogs(given) {
      const variables = files.size === 0 ? [] : await system.environment(main);
      const search = withSecrets(given, passwords, secretsIn([...lines, ...variables]));
      // A file may have earlier runs too.
      search.sinceMs = Math.max(search.sinceMs, startedAtMs ?? 0);
      const logs = [...files]
        .flatMap(([file, path]) =>
          ifThere(() => [statSync(path)]).flatMap((status) => (status.isFile() ? { file, path, ...status } : [])),
        )
        .slice(0, maxFiles)
        .map(({ file, path, mtimeMs }) =>
          errorsInFile(isWithin(file, project) ? relative(project, file) : file, mtimeMs, search, path),
        );
      return (await Promise.all(logs)).flat();
    },
    pids: () => members.map((each) => each.pid),
    openLogs: async () => [...files.keys()],
    sockets: () => system.sockets(members.map((each) => each.pid)),
  };
}
