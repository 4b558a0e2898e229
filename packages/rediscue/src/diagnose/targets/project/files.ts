import type { TemplatePlaceholder } from '../../../facts/apps/app.ts';
import type { NotChecked } from '../../../facts/index.ts';
import type { SettingsLayer } from '../../sources/files/app/index.ts';
import type { RunningContainer } from '../../sources/files/project/consumer.ts';
import type { ProjectModel } from '../../sources/files/project/index.ts';
import type { SetUp } from '../../sources/files/project/set-up.ts';
import type { Files, Reader } from '../../sources/files/reading.ts';
import { type ProbeOptions, patience } from '../../sources/probes/context.ts';
import type { Cluster } from '../../sources/probes/kubernetes/cluster.ts';
import type { Engines } from '../../sources/probes/runtime/engine.ts';
import { withStackOf } from '../own-stack.ts';
import type { TargetRequest } from '../request.ts';

/** Share of the budget in which the project's files may be read: the rest is for checking what they declare. */
const readingShare = 0.4;
/** They always get this share of it. On a busy machine, loading the code that reads them may take all the rest. */
const minShare = 0.1;
/** An engine gets this time, or this share of a larger budget. On a busy machine, it gets several times as much. */
const engineMs = 1000;
const engineShare = 0.1;

export interface ProjectFiles {
  model: ProjectModel;
  /** The same with only the apps of one set-up. */
  modelOf(setUp: SetUp): ProjectModel;
  paths: readonly string[];
  /** Those in the templates of env files that aren't here. */
  placeholders(): TemplatePlaceholder[];
  /** The application's settings in the project's env files. */
  layers: SettingsLayer[];
  notChecked: NotChecked[];
  opened: Pick<ProbeOptions, 'engines'>;
  /** The time was over before all files were read. */
  isCutShort: boolean;
}

/**
 * Reads what the project's files declare, with what containers and a cluster really run. `named`: the container that a
 * person asked about, whose variables count although it has stopped.
 */
export async function readProjectFiles(
  request: TargetRequest,
  cluster: Cluster | null,
  signal: AbortSignal,
  named?: { engines: Engines; running: RunningContainer[] },
): Promise<ProjectFiles> {
  const { environment, project, budgetMs, ownStack = null } = request;
  const {
    asStarted,
    envFileLayers,
    filesIn,
    followContainers,
    projectModel,
    readersFor,
    unfilledTemplates,
    unreadable,
    withDevelopment,
    withLeftOut,
    withoutTemplates,
  } = await import('./model.ts');
  let until = performance.now() + budgetMs * readingShare;
  const files = filesIn(project, { environment, stop: (renderingMs) => performance.now() - renderingMs > until });
  const hasCompose = files.paths.some((path) => /compose[^/]*\.ya?ml$/.test(path));
  const { opened, running } =
    (named && { opened: { engines: Promise.resolve(named.engines) }, running: named.running }) ??
    (hasCompose ? await openedEngines(request, signal) : { opened: {}, running: [] });
  const engines = 'engines' in opened ? ((await opened.engines?.catch(() => null))?.engines ?? []) : [];
  const readers = await readersFor(files.paths);
  until = Math.max(until, performance.now() + budgetMs * minShare);
  followContainers(files, readers, engines);
  const model =
    cluster === null
      ? withStackOf(ownStack, projectModel(files, readers, running))
      : projectModel(...(await besideCluster(cluster, files, readers)), running);
  const finished = (one: ProjectModel): ProjectModel => {
    for (const each of one.programs) each.fact = asStarted(each.fact, engines, project);
    return cluster === null ? withDevelopment(withoutTemplates(one), files) : withoutTemplates(one);
  };
  cluster?.takeFiles(model.targets);
  return {
    model: finished(model),
    modelOf(setUp) {
      if (!files.isCutShort) until = Math.max(until, performance.now() + budgetMs * minShare);
      return finished(model.of?.(setUp) ?? { ...model, targets: [] });
    },
    paths: files.paths,
    placeholders() {
      if (!files.isCutShort) until = Math.max(until, performance.now() + budgetMs * minShare);
      return unfilledTemplates(files);
    },
    layers: envFileLayers(files),
    notChecked: withLeftOut(unreadable(model), files),
    opened,
    isCutShort: files.isCutShort,
  };
}

/** The budget of a second search. */
const starvedBudgetMs = 90_000;

/**
 * Searches the project, and once more with more time if an overloaded machine cut the search short: the files that
 * weren't read may hold a target or its password.
 */
export async function withTimeToRead<T extends Pick<ProjectFiles, 'isCutShort'>>(
  budgetMs: number,
  search: (budgetMs: number) => Promise<T>,
): Promise<T> {
  const [began, used] = [performance.now(), process.cpuUsage()];
  const first = await search(budgetMs);
  const wasStarved = process.cpuUsage(used).user / 1000 < (performance.now() - began) / 4;
  return first.isCutShort && wasStarved ? search(starvedBudgetMs) : first;
}

/** Engines are opened once a run; what their containers really have is read before the files are judged. */
async function openedEngines({ environment, budgetMs, engines: open }: TargetRequest, signal: AbortSignal) {
  const { openEngines, runningServices } = await import('../../sources/probes/machine.ts');
  const ms = Math.min(Math.max(engineMs, budgetMs * engineShare) * patience(), budgetMs * readingShare);
  const engines = open ?? openEngines(environment, ms, signal);
  return { opened: { engines }, running: await runningServices(engines, ms, signal) };
}

/** The files, and what runs in the cluster as a file of its own that beats them. */
async function besideCluster(cluster: Cluster, files: Files, readers: readonly Reader[]): Promise<[Files, Reader[]]> {
  const { readersWithCluster, withCluster } = await import('../../sources/probes/kubernetes/index.ts');
  return [withCluster(files), readersWithCluster(readers, cluster.live, cluster.onPrograms)];
}
