import { isKnownImage } from '../images/index.ts';
import type { Files, Program, Use } from '../reading.ts';
import { appRoots } from './app-root.ts';
import { codeOf, isMountedInto, settingsFile } from './code-of-program.ts';
import type { Consumer, RunningContainer } from './consumer.ts';
import { ofProgram } from './consumer-of-program.ts';
import { ofFolders } from './consumers-on-host.ts';
import type { DeployedTemplate } from './deployed-templates.ts';
import { kindOfProgram } from './kind-of-program.ts';
import type { ProjectReading } from './read-project.ts';
import type { HostApp } from './set-up.ts';
import { isService } from './started-elsewhere.ts';

/** Every application of the project that may connect to a Redis. `hostApps`: those on the host, if that is known. */
export function consumersOf(
  reading: ProjectReading,
  files: Files,
  running: readonly RunningContainer[],
  templates: readonly DeployedTemplate[],
  hostApps?: readonly HostApp[],
): Consumer[] {
  const rootOf = appRoots(files);
  const applications = reading.programs.filter(
    (program) => program.format !== 'dockerfile' && mayUseRedis(program, reading.uses),
  );
  const readerOf = (use: Use) => applications.find((program) => isMountedInto(program, use));
  const mounted = new Map(reading.uses.map((use) => [use, readerOf(use)]));
  const others = reading.uses.filter((use) => mounted.get(use) === undefined);
  const images = reading.programs.filter(({ format }) => format === 'dockerfile');
  const around = {
    uses: others,
    variables: reading.variables,
    images,
    applications,
    templates,
    files,
    rootOf,
    isService: (host?: string) => isService(host, reading.programs),
  };
  const codes = new Map(applications.map((program) => [program, codeOf(program, around)]));
  const programs = [...codes].map(([program, code]) => {
    const settings = reading.uses.filter((use) => mounted.get(use) === program);
    return ofProgram(program, { ...code, uses: [...code.uses, ...settings] }, reading, files, running);
  });
  const onHost = (app?: HostApp) => ofFolders({ ...reading, uses: others }, files, codes, rootOf, app);
  return [...programs, ...(hostApps?.flatMap(onHost) ?? onHost())];
}

function mayUseRedis(program: Program, uses: readonly Use[]): boolean {
  const kind = kindOfProgram(program);
  if (kind !== 'neighbour') return kind === 'application';
  // A web server often gets the app's whole folder, so only a file that is mounted by itself counts.
  const hasOwnFile = program.mounts.some(
    ({ source }) => settingsFile.test(source ?? '') && uses.some(({ place }) => place.file === source),
  );
  return hasOwnFile || (program.image !== null && isKnownImage(program.image.value));
}
