import { signalWithin } from '../../../common/deadline.ts';
import type { AppService } from '../../sources/files/app/index.ts';
import type { ProbeContext } from '../../sources/probes/context.ts';
import { Candidates } from '../../sources/probes/running/find.ts';
import { thisSystem } from '../../sources/probes/running/system.ts';
import { engineLimit, enginesFor } from '../../sources/probes/runtime/engines.ts';
import { serviceContainers } from '../../sources/probes/runtime/service-logs.ts';
import type { Survey } from '../index.ts';
import { projectFolder } from '../project-folder.ts';
import type { FoundApp } from './app.ts';
import { type ContainerApp, containerApp, containerApps } from './containers.ts';
import { processApps } from './processes.ts';
import { type UnitApp, unitApps } from './units.ts';

/** Where apps are searched. */
export interface AppSearch {
  /** What runs on this machine. Without it, as for the agent, only the declared services are found. */
  survey?: Survey;
  /** Whose logs count. By default, those of the declared services, and of any unit that uses a local target. */
  scope?: 'project' | 'machine';
  /** The processes in the project. */
  processes?: Promise<Candidates>;
}

/** What may be an app, by its runner. */
export type FoundApps = {
  /** The containers of the services that the project's files declare. */
  declared: ContainerApp[];
  containers: ContainerApp[];
  units: UnitApp[];
  processes: FoundApp[];
};

const engineMs = 1200;

export async function findApps(
  services: readonly AppService[],
  redisPorts: readonly number[],
  { survey, scope, processes }: AppSearch,
  context: ProbeContext,
): Promise<FoundApps> {
  const { project } = context.options;
  const folder = survey?.project ?? projectFolder(project);
  const [ofServices, listed, units, candidates] = await Promise.all([
    services.length === 0 ? [] : serviceContainers(services, context),
    survey ? containersHere(survey, context) : [],
    survey ? unitApps(project, context.signal) : [],
    scope === 'machine' ? processesOfProjects(context) : processes,
  ]);
  const declared = ofServices.map((found) => {
    const app = containerApp(found, folder, true);
    app.fact.isSetToUseRedis ||= services.some(
      (each) => each.service === found.container.entry.service && each.usesRedis,
    );
    return app;
  });
  const names = units.filter(({ fact }) => fact.isOfProject || scope === 'machine').map(({ fact }) => fact.name);
  return {
    declared,
    containers: listed.filter(({ fact }) => !declared.some((each) => each.fact.name === fact.name)),
    units,
    processes: candidates ? await processApps(candidates, names, redisPorts) : [],
  };
}

async function containersHere(survey: Survey, context: ProbeContext): Promise<ContainerApp[]> {
  const signal = signalWithin(engineLimit(context, engineMs), context.signal);
  const over = new Promise<null>((resolve) => signal.addEventListener('abort', () => resolve(null), { once: true }));
  const { engines = [] } = (await Promise.race([enginesFor(context).catch(() => null), over])) ?? {};
  // The folders of another machine's engine mean nothing here.
  const here = engines.filter(({ address }) => address.socketPath);
  return (await Promise.all(here.map((engine) => containerApps(engine, survey, context.notChecked, signal)))).flat();
}

async function processesOfProjects({ options, signal }: ProbeContext): Promise<Candidates> {
  const candidates = new Candidates(options.project, thisSystem(signal));
  await candidates.find(undefined, (folder) => projectFolder(folder).isProject);
  return candidates;
}
