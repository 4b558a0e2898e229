// Chooses which of a project's ways to run its app is judged. docs/what-runs.md has the rules.

import { dirname } from 'node:path/posix';
import { runsOnce } from '../../../common/names/one-off.ts';
import { isSourceCode } from '../../../common/names/source-code.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { idleServices } from '../../../facts/apps/app-container-state.ts';
import { hasCodeOf } from '../../../facts/project/own-code.ts';
import type { SetUpFact } from '../../../facts/project/set-up.ts';
import { realFolder } from '../../../redis/target/compose-origin.ts';
import { isManifest, isWithin } from '../../sources/files/project/app-root.ts';
import { appServiceOf } from '../../sources/files/project/app-services.ts';
import { modeOf } from '../../sources/files/project/environments.ts';
import type { DeclaredTarget, ProjectModel } from '../../sources/files/project/index.ts';
import { isLive } from '../../sources/files/project/is-live.ts';
import type { HostApp } from '../../sources/files/project/set-up.ts';
import type { Program } from '../../sources/files/reading.ts';
import { isOfService } from '../../sources/probes/runtime/app-containers.ts';
import { targetsInEnvironment, usedIn } from '../../sources/watched-app/container/targets.ts';
import { projectApps, type SeenApp, type SeenContainer, type SeenOnHost } from '../../survey/apps/of-project.ts';
import type { Survey } from '../../survey/index.ts';
import { isSame } from '../configured.ts';
import type { ProjectFiles } from '../project/files.ts';
import { pathIn } from '../project/started-projects.ts';
import type { TargetRequest } from '../request.ts';
import {
  answersHere,
  hasDefaultAddress,
  hasOwnEnvFile,
  isOfMountedFile,
  isServiceName,
  isSetUpByFiles,
} from './host.ts';

/** The share of the budget in which engines and systemd have to describe the project's apps. */
const appsShare = 0.2;
/** The same for the logs of finished jobs. */
const jobsShare = 0.1;

const live = ({ targets }: ProjectModel): DeclaredTarget[] => targets.filter(isLive);
const isOnHost = ({ runs }: Pick<Program, 'runs'>): boolean => runs === 'host';
/** `docker compose --env-file .env.production up` in a script starts containers, and no app on the host. */
const startsOnHost = (program: Program): boolean =>
  isOnHost(program) && !/(?:^|[\s/])(?:docker|podman)(?:-compose)?\s/.test(program.command?.value.join(' ') ?? '');
const isOfShell = ({ target }: DeclaredTarget): boolean =>
  target.fact.sources.some(
    ({ kind, part }) => kind === 'environment' && part !== 'authority' && part !== 'certificate',
  );
const keeping = (model: ProjectModel, isKept: (each: DeclaredTarget) => boolean): ProjectModel => ({
  ...model,
  targets: model.targets.filter((each) => !isLive(each) || isKept(each)),
});

const byHand: HostApp = { names: [], folder: '.', layers: null, envFiles: [], isConnectedTo: () => false };

/** The project as it is in use. `files.model` has all that its files describe. */
export async function setUpInUse(
  files: ProjectFiles,
  request: TargetRequest,
  survey: Survey,
  signal: AbortSignal,
): Promise<ProjectModel> {
  const { model } = files;
  const ofShell = live(model).filter(isOfShell);
  const isSetByShell = ofShell.some(isOnHost);
  // Compose is in use if it reads the shell's variable, or runs the server that this names.
  const needsCompose = ofShell.some((each) => !isOnHost(each) || each.consumers.some(({ server }) => server));
  if (isSetByShell && (needsCompose || live(model).every(isOnHost))) return model;
  const named = model.targets.flatMap(({ target }) => target.fact.addresses);
  const seen = await projectApps(survey, request.project, named, request.budgetMs * appsShare, signal);
  const project = new Project(files, request);
  if (isSetByShell) {
    const hasContainers = seen.some(({ runner, state }) => runner === 'container' && state !== 'stopped');
    return hasContainers || (await survey.engines).failed.length > 0 ? model : project.byShell();
  }
  const used = await runOrWritten(project, model, seen, request, survey, signal);
  // A given log may be of a start by hand.
  return request.log === undefined
    ? keeping(used, (each) => !isOfMountedFile(each, model, seen, request.project))
    : used;
}

/** The apps that were seen, or else what the files describe. */
async function runOrWritten(
  project: Project,
  model: ProjectModel,
  seen: readonly SeenApp[],
  request: TargetRequest,
  survey: Survey,
  signal: AbortSignal,
): Promise<ProjectModel> {
  const jobs = await project.failedJobs(seen, signalWithin(request.budgetMs * jobsShare, signal));
  for (const apps of byState(seen)) {
    const used = project.runBy(apps, jobs);
    if (used) return used;
  }
  const hasContainers = model.programs.some(({ fact }) => fact.runs === 'container' && fact.kind === 'application');
  if (!hasContainers || (live(model).length > 0 && live(model).every(isOnHost))) return model;
  const [failed] = (await survey.engines).failed;
  if (failed) return project.asWritten(`the container engine can't be asked: ${failed.why}`);
  return (await project.hasHostSetUp()) ? project.onHost() : project.asWritten(null);
}

/** Those that run, with the crashed ones of their kind; else those that have crashed; else the stopped units. */
function byState(seen: readonly SeenApp[]): SeenApp[][] {
  const running = seen.filter(({ state }) => state === 'running');
  const crashed = seen.filter(({ state }) => state === 'crashed');
  return [
    [...running, ...crashed.filter((each) => running.some(({ runner }) => runner === each.runner))],
    crashed,
    seen.filter(({ runner, state }) => runner === 'unit' && state === 'stopped'),
  ].filter(({ length }) => length > 0);
}

class Project {
  readonly #files: ProjectFiles;
  readonly #request: TargetRequest;
  #host: ProjectModel | undefined;

  constructor(files: ProjectFiles, request: TargetRequest) {
    this.#files = files;
    this.#request = request;
  }

  /** A job, such as a migration, may log that it can't use Redis, and exit with 0 all the same. */
  async failedJobs(seen: readonly SeenApp[], signal: AbortSignal): Promise<SeenContainer[]> {
    const all = this.#files.model.programs.map(({ program }) => program);
    const jobs = seen
      .filter((each) => each.runner === 'container')
      .filter((each) => each.state === 'stopped' && all.some((one) => this.#isOf(each, one) && runsOnce(one, all)))
      .filter((each) => this.#isApp(each));
    const hasFailed = await Promise.all(jobs.map((each) => each.hasExitedWithError(signal)));
    return jobs.filter((_, at) => hasFailed[at]);
  }

  /** Null if none of them is an app. `failedJobs` count beside other containers. */
  runBy(seen: readonly SeenApp[], failedJobs: readonly SeenContainer[]): ProjectModel | null {
    const { model } = this.#files;
    const apps = seen.filter((each) => each.runner === 'container').filter((each) => this.#isApp(each));
    const hasRunning = apps.some(({ state }) => state === 'running');
    const containers = apps.filter((each) => !(hasRunning && this.#isOfUnusedProfile(each)));
    if (containers.length > 0) containers.push(...failedJobs);
    // A script that only shares the folder of containers has their env file, but doesn't connect with it.
    const isSure = (app: SeenOnHost) => app.isClient || (containers.length === 0 && app.state !== 'stopped');
    const started = seen.filter((each) => each.runner !== 'container').map((each) => this.#withFilesFirst(each));
    const onHost = distinct(started).filter((app) =>
      live(this.#files.modelOf({ hostApps: [app], has: () => false })).some(
        (one) => isSure(app) || !isServiceName(one, model),
      ),
    );
    if (containers.length + onHost.length === 0) return null;
    // A given log may be of a start by hand that has failed.
    const hasLog = this.#request.log !== undefined && onHost.length === 0 && live(model).some(isOnHost);
    const hasScripts = hasLog || onHost.some(({ runner }) => runner === 'process');
    const has = (program: Program): boolean =>
      isOnHost(program) ? hasScripts && startsOnHost(program) : containers.some((each) => this.#isOf(each, program));
    const used = this.#files.modelOf({ hostApps: hasLog ? [byHand] : onHost, has });
    const unseen = hasLog || onHost.length > 0 ? this.#unseenBeside(used) : [];
    // Whatever starts that code may set the variable, as it does for the apps that run.
    const unset = hasLog ? [] : unseen.filter(hasDefaultAddress);
    const undeclared = [
      ...containers.filter((each) => !this.#isDeclared(each)).flatMap((each) => this.#ownTargets(each)),
      ...unseen.filter((each) => !unset.includes(each)),
    ];
    const isNew = (one: DeclaredTarget, at: number) =>
      ![...live(used), ...undeclared.slice(0, at)].some(({ target }) => target.fact.name === one.target.fact.name);
    const whole = { ...used, targets: [...used.targets, ...undeclared.filter(isNew)] };
    const isOther = ({ consumers }: DeclaredTarget) =>
      !model.programs.some(
        ({ subject, program }) => consumers.some((each) => each.program === subject) && has(program),
      );
    const hasContainers = live(model).some((each) => !isOnHost(each));
    const others = [
      ...live(model).filter((each) => !isOnHost(each) && isOther(each)),
      ...(onHost.length === 0 && !hasLog && hasContainers ? this.#hostTargetsBeside(containers) : []),
    ];
    return this.#described(whole, others, {
      by: 'apps',
      apps: [...containers, ...onHost].map(({ runner, name }) => ({ runner, name })),
      composeFiles: containers.flatMap(({ container: { origin, composeFiles } }) =>
        composeFiles.map((file) => pathIn(realFolder(this.#request.project), origin.folder ?? '.', file)),
      ),
    });
  }

  async hasHostSetUp(): Promise<boolean> {
    if (this.#hostTargets().length > 0) return true;
    const answers = live(this.#hostModel()).map((each) => answersHere(each, this.#files.model));
    return (await Promise.all(answers)).includes(true);
  }

  onHost(): ProjectModel {
    const { model } = this.#files;
    const used = keeping(this.#hostModel(), (each) => !isServiceName(each, model));
    const others = live(model).filter((each) => !isOnHost(each));
    return this.#described(used, others, { by: 'files', apps: [], composeFiles: [] });
  }

  byShell(): ProjectModel {
    const { model } = this.#files;
    const others = live(model).filter((each) => !isOnHost(each));
    return this.#described(keeping(model, isOnHost), others, { by: 'shell', apps: [], composeFiles: [] });
  }

  asWritten(whyNoEngine: string | null): ProjectModel {
    const used = keeping(this.#files.model, (each) => !isOnHost(each) || this.#mayRunOnHost(each));
    if (whyNoEngine === null) return used;
    return { ...used, setUp: { by: 'no-engine', whyNoEngine, apps: [], composeFiles: [], others: [] } };
  }

  #described(used: ProjectModel, others: readonly DeclaredTarget[], fact: Omit<SetUpFact, 'others'>): ProjectModel {
    const hasContainers = fact.apps.some(({ runner }) => runner === 'container');
    const described = others.map((each) => ({
      setUp: nameOfSetUp(each, hasContainers),
      target: each.target.fact,
      consumers: each.consumers.map((consumer) => ({ ...consumer, looked: 'not' as const })),
    }));
    return { ...used, setUp: { ...fact, others: described } };
  }

  /** The app as it would run by hand, with its development settings. */
  #hostModel(): ProjectModel {
    this.#host ??= keeping(this.#files.modelOf({ hostApps: [byHand], has: startsOnHost }), (each) =>
      this.#mayRunOnHost(each),
    );
    return this.#host;
  }

  #hostTargets(): DeclaredTarget[] {
    return live(this.#hostModel()).filter((each) => isSetUpByFiles(each, this.#files.model));
  }

  /** Beside ready-made images, the app may be on the host. A service's name in its own env file is then a fault. */
  #hostTargetsBeside(containers: readonly SeenContainer[]): DeclaredTarget[] {
    const { model } = this.#files;
    const running = model.programs.filter(({ program }) => containers.some((each) => this.#isOf(each, program)));
    const mayBeInUse = (each: DeclaredTarget) =>
      hasOwnEnvFile(each, model) && !running.some(({ fact }) => hasCodeOf(fact, each.consumers));
    return live(this.#hostModel()).filter(
      (each) => (isSetUpByFiles(each, model) || mayBeInUse(each)) && this.#hasProgram(each),
    );
  }

  /** While no container is an app, the code of an env file that is only for the host may be anywhere. */
  #mayRunOnHost(each: DeclaredTarget): boolean {
    const { model } = this.#files;
    const isWritten = live(model).some((one) => isOnHost(one) && isSame(one.target, each.target));
    return this.#hasProgram(each) || (isWritten && !isServiceName(each, model));
  }

  /** Beside containers, an env file alone is no app. */
  #hasProgram({ consumers }: DeclaredTarget): boolean {
    const isCode = (path: string) => isSourceCode(path) || isManifest(path);
    return consumers.some(
      ({ program, folder }) =>
        program !== null || this.#files.paths.some((path) => isWithin(path, folder) && isCode(path)),
    );
  }

  /** A process may have its variables from an env file. If that differs now, `running-compare.ts` says so. */
  #withFilesFirst(app: SeenOnHost): SeenOnHost {
    if (app.runner !== 'process' || app.layers === null || this.#prefersVariables(app)) return app;
    const inFiles = this.#files.layers
      .filter(({ folder }) => isWithin(app.folder, folder ?? '.') || isWithin(folder ?? '.', app.folder))
      .flatMap(({ variables }) => variables.map(({ name }) => name));
    const isOwn = ({ name }: { name: string }) => modeOf({ [name]: 'any' }) !== null || !inFiles.includes(name);
    return { ...app, layers: app.layers.map((layer) => ({ ...layer, variables: layer.variables.filter(isOwn) })) };
  }

  /** Its connection shows that it uses its own variables, and not those of a file. */
  #prefersVariables({ usesOwnVariables = false, isConnectedTo }: SeenOnHost): boolean {
    const written = live(this.#files.model).filter(isOnHost);
    return usesOwnVariables && !written.some(({ target }) => target.fact.addresses.some(isConnectedTo));
  }

  /** A process that has crashed leaves no trace, so the apps of other folders still count. */
  #unseenBeside(used: ProjectModel): DeclaredTarget[] {
    const { model } = this.#files;
    const seen = live(used).flatMap(foldersOf);
    const isUnseen = ({ consumers }: DeclaredTarget) =>
      consumers.every(({ folder, client }) => !seen.includes(folder) && (folder !== '.' || client));
    return live(model).filter(
      (each) => isOnHost(each) && isUnseen(each) && this.#hasProgram(each) && !isServiceName(each, model),
    );
  }

  #isOf({ container }: SeenContainer, program: Program): boolean {
    if (program.format === 'compose') return isOfService(container, appServiceOf(program, this.#request.project));
    return program.format === 'docker-run' && program.name === container.entry.name;
  }

  /** It has never run, and a plain `compose up` wouldn't start it. */
  #isOfUnusedProfile(app: SeenContainer): boolean {
    const own = this.#files.model.programs.filter(({ program }) => this.#isOf(app, program));
    const isOptional = own.length > 0 && own.every(({ program }) => program.variant !== null);
    return isOptional && app.container.entry.state === 'created';
  }

  #isDeclared(app: SeenContainer): boolean {
    const { model } = this.#files;
    const own = model.programs.filter(({ program }) => this.#isOf(app, program)).map(({ subject }) => subject);
    return live(model).some(({ consumers }) => consumers.some(({ program }) => own.includes(program ?? '')));
  }

  #ownTargets({ container }: SeenContainer): DeclaredTarget[] {
    const services = this.#files.model.programs
      .map(({ program }) => program)
      .filter(({ format, variant }) => format === 'compose' && variant === null && container.entry.service !== null);
    return targetsInEnvironment(container)
      .filter(({ fact }) => fact.sources.some(({ part = 'host' }) => part === 'host'))
      .map((target) => usedIn(container, target, services));
  }

  #isApp(app: SeenContainer): boolean {
    return this.#isDeclared(app) || this.#ownTargets(app).length > 0;
  }
}

/** The variables of an app apply to all folders below it. But if it has its own client and env file, it is that app. */
function foldersOf({ target, consumers }: DeclaredTarget): string[] {
  const file = target.fact.sources.find(({ part = 'host' }) => part === 'host')?.place?.file;
  const own = consumers.find(({ folder, client }) => client && file !== undefined && folder === dirname(file));
  return own ? [own.folder] : consumers.map(({ folder }) => folder);
}

const keyOf = ({ folder, envFiles, layers }: HostApp): string =>
  JSON.stringify([folder, envFiles, layers?.map(({ variables }) => variables)]);

/** Workers have the settings of their parent, and perhaps the only connections. */
const distinct = (apps: readonly SeenOnHost[]): SeenOnHost[] =>
  [...Map.groupBy(apps, keyOf).values()].map((same) =>
    same.reduce((first, other) => ({
      ...(first.isClient || !other.isClient ? first : other),
      names: [...first.names, ...other.names],
      isConnectedTo: (address) => first.isConnectedTo(address) || other.isConnectedTo(address),
    })),
  );

function nameOfSetUp({ runs, format }: DeclaredTarget, hasContainers: boolean): string {
  if (runs === 'host') return 'on the host';
  if (hasContainers) return idleServices;
  return format === 'compose' ? 'with Compose' : 'in a container';
}
