import { errors } from '../../common/errors/errors.ts';
import type { Config } from '../../config/read.ts';
import { isConfPath } from '../../facts/targets/source-name.ts';
import { inDatabase, parseTarget, type Target } from '../../redis/target/index.ts';
import { isOnThisMachine } from '../../redis/target/on-this-machine.ts';
import { applyEnvironment } from '../sources/files/environment/index.ts';
import type { DeclaredTarget } from '../sources/files/project/index.ts';
import { isLive } from '../sources/files/project/is-live.ts';
import type { Cluster } from '../sources/probes/kubernetes/cluster.ts';
import { activeTunnel } from '../sources/probes/tunnel.ts';
import { configuredTargets, modelWith } from './configured.ts';
import { markContainers, mayNameContainer, seenFromContainers } from './containers.ts';
import { behindProxy, type OwnStack, withStack } from './own-stack.ts';
import { type ProjectFiles, readProjectFiles } from './project/files.ts';
import type { TargetRequest } from './request.ts';
import { withToken } from './with-token.ts';

/** The targets to check, and the other facts from the project's files. */
export interface ChosenTargets
  extends Pick<ProjectFiles, 'layers' | 'notChecked' | 'isCutShort'>,
    Partial<Pick<ProjectFiles, 'opened' | 'modelOf' | 'placeholders'>> {
  targets: Target[];
  /** Null: no file was read. */
  model: ProjectFiles['model'] | null;
  /** What a change would choose from, if that is something else. */
  written?: ChosenTargets;
}

/** These targets, with nothing from the project's files. */
export const onlyTargets = (targets: Target[]): ChosenTargets => ({
  targets,
  model: null,
  layers: [],
  notChecked: [],
  isCutShort: false,
});

/**
 * Chooses what was named, or else what rediscue.yaml or the project declares for this machine. `budgetMs` is what is
 * left. Empty where nothing does.
 */
export async function targetsOf(
  request: TargetRequest,
  cluster: Cluster | null,
  signal: AbortSignal,
): Promise<ChosenTargets> {
  const tunnel = activeTunnel();
  const usual = await namedOrDeclared(request, cluster ?? tunnel?.cluster ?? null, signal);
  const chosen = withDatabase(usual, request.database);
  if (cluster === null && tunnel === null) await markContainers(chosen, request);
  // A user who names a Kubernetes context must not change or back up a local server by mistake.
  const local = chosen.targets.find(isOnThisMachine);
  if (tunnel === null || tunnel.allowsLocal || local === undefined) return chosen;
  throw errors.badValue({
    option: '--context',
    value: tunnel.request.context,
    right:
      `${local.fact.name} is on this machine. Name Redis as pods do, such as redis://redis.shop.svc, or name your ` +
      "app's namespace with --namespace.",
  });
}

/** The same servers. Uses that differed only in their database are then one target. */
export function withDatabase(chosen: ChosenTargets, database: number | undefined): ChosenTargets {
  if (database === undefined) return chosen;
  const { targets, model, opened = {}, isCutShort } = chosen;
  const found = targets
    .map((usual) => {
      const target = inDatabase(usual, database);
      const declared = model?.targets.find((each) => each.target === usual);
      return { target, declared: declared ? { ...declared, target } : null };
    })
    .filter(({ target }, at, all) => all.findIndex((each) => each.target.fact.name === target.fact.name) === at);
  const only = onlyTargets(found.map(({ target }) => target));
  return { ...only, model: model && modelWith(found, model, false), opened, isCutShort };
}

async function namedOrDeclared(
  request: TargetRequest,
  cluster: Cluster | null,
  signal: AbortSignal,
): Promise<ChosenTargets> {
  const { targets: named, environment, config, ownStack = null } = request;
  const configured = Object.keys(config?.settings.targets ?? {});
  // A target that the user typed takes priority over all declarations.
  const typed: Target[] = [];
  for (const text of named.filter((each) => !configured.includes(each))) {
    const conf = isConfPath(text) ? await import('./conf-target.ts') : null;
    const target =
      (await conf?.confTarget(text, request.project, signal)) ??
      parseTarget(text, { kind: 'argument', name: null, place: null }, environment);
    const given = applyEnvironment(target, environment);
    const logins = conf || (request.isOfRun && !text.includes('***')) ? await import('./project-login.ts') : null;
    const readDeclared = () => namedOrDeclared({ ...request, targets: [], needsAppsTarget: true }, cluster, signal);
    const lookup = { typed: given, confFile: conf && text, request, readDeclared };
    const whole = behindProxy(ownStack, (await logins?.withProjectLogin(lookup, signal)) ?? given);
    // Not for the app's user: an app on this machine really can't follow the names that containers announce.
    const mayBeRendered = whole.credentials.username === 'admin' && whole.fact.addresses[0]?.host === '127.0.0.1';
    const rendered = mayBeRendered ? await import('./rendered-ports.ts') : null;
    typed.push((await rendered?.withRenderedPorts(whole, request, signal)) ?? whole);
  }
  if (named.length > 0 && typed.length === named.length) {
    const own = cluster === null ? await typedInProject(typed, request, signal) : null;
    return { ...onlyTargets(typed), ...own };
  }
  const files = await readProjectFiles(request, cluster, signal);
  if (!config || configured.length === 0) {
    const written = await asWritten(files, request, cluster, signal);
    return (cluster === null && (await inSetUp(files, written, request, signal))) || written;
  }
  const chosen = named.length === 0 ? configured : named.filter((text) => configured.includes(text));
  return configuredIn(files, config, chosen, typed, request, signal);
}

/** The targets by the files alone. A change always chooses from these. */
async function asWritten(
  files: ProjectFiles,
  request: TargetRequest,
  cluster: Cluster | null,
  signal: AbortSignal,
): Promise<ChosenTargets> {
  const { ownStack = null } = request;
  const hasApp = files.model.targets.some(({ consumers }) => consumers.some(({ program }) => cluster?.has(program)));
  // Other commands change data, so they need a target that was set explicitly.
  const servers = cluster && !hasApp && activeTunnel() === null ? await cluster.serverTargets(signal) : [];
  if (servers.length > 0) return { ...files, targets: servers };
  const declared = declaredIn(files, cluster, ownStack);
  if (cluster !== null || files.isCutShort || declared.targets.length > 0) return declared;
  // On a server, the app's settings are often in its unit.
  const mayHaveUnit = files.model.targets.length === 0 && !request.skipsUnits;
  const targets = mayHaveUnit
    ? (await import('../sources/probes/systemd/app-units.ts')).targetsOfUnits(request.project)
    : [];
  if (targets.length > 0) return { ...declared, targets, model: null };
  return request.needsAppsTarget ? declared : declaredIn(withOwnServers(files), null, null);
}

/** The targets of the set-up that is in use. Null if the files alone decide. */
async function inSetUp(
  files: ProjectFiles,
  written: ChosenTargets,
  request: TargetRequest,
  signal: AbortSignal,
): Promise<ChosenTargets | null> {
  const { followsSetUp, reported, ownStack, named, skipsUnits } = request;
  const names = written.targets.map(({ fact }) => fact.name);
  const isAsked = followsSetUp || (reported !== undefined && !names.includes(reported));
  if (!isAsked || ownStack || skipsUnits || named !== undefined || process.platform === 'win32') return null;
  const survey =
    request.survey ?? (await import('../survey/index.ts')).startSurvey({ ...request, ...files.opened }, signal);
  const model = await (await import('./set-up/index.ts')).setUpInUse(files, request, survey, signal);
  if (model === files.model) return null;
  const chosen = declaredIn({ ...files, model }, null, null);
  if (chosen.targets.length === 0) return null;
  const isSame = String(chosen.targets.map(({ fact }) => fact.name).toSorted()) === String(names.toSorted());
  if (!isSame) for (const target of chosen.targets) target.nameInUse = target.fact.name;
  return { ...chosen, opened: { engines: survey.engines }, ...(!isSame && { written }) };
}

/** Many apps keep their settings where no file shows them. The Redis that was started beside them is checked then. */
function withOwnServers(files: ProjectFiles): ProjectFiles {
  const { model } = files;
  if (model.targets.some(isLive)) return files;
  const created = (model.serverTargets ?? []).filter(({ server }) =>
    model.programs.some(({ program, fact }) => program === server && fact.createdIn !== undefined),
  );
  return created.length === 0 ? files : { ...files, model: { ...model, targets: created } };
}

/**
 * Reports name a target with `***` for its password, and with a host that only containers know. Such a name means the
 * project's own target. Null if none of the typed ones does.
 */
async function typedInProject(
  typed: readonly Target[],
  request: TargetRequest,
  signal: AbortSignal,
): Promise<Pick<ChosenTargets, 'targets' | 'model' | 'opened'> | null> {
  const masked = request.targets.map((text) => (text.includes('***') ? text : null));
  const whole = masked.some(Boolean)
    ? await namedOrDeclared(
        { ...request, targets: [], needsAppsTarget: false, followsSetUp: false, reported: masked.find(Boolean) ?? '' },
        null,
        signal,
      )
    : null;
  if (whole === null && !typed.some(mayNameContainer)) return null;
  const files = whole ?? withOwnServers(await readProjectFiles(request, null, signal));
  const { model, opened = {} } = files;
  const found = await Promise.all(
    typed.map(async (target, index) => {
      const own = whole?.targets.find(({ fact }) => fact.name === masked[index]);
      if (own) return { target: own, declared: model?.targets.find((each) => each.target === own) ?? null };
      const declared =
        (await seenFromContainers(target, files)) ??
        (mayNameContainer(target)
          ? await (await import('./named-server.ts')).namedServer(target, model, request, signal)
          : null);
      return { target: declared?.target ?? target, declared };
    }),
  );
  if (model === null || found.every(({ target, declared }) => declared === null && typed.includes(target))) return null;
  return { targets: found.map(({ target }) => target), model: modelWith(found, model, false), opened };
}

/** The targets of rediscue.yaml. If some of them are named, nothing else is checked. */
async function configuredIn(
  { model, layers, notChecked, opened }: ProjectFiles,
  config: Config,
  names: readonly string[],
  typed: readonly Target[],
  { targets: named, environment, project, mayLackToken }: TargetRequest,
  signal: AbortSignal,
): Promise<ChosenTargets> {
  const configured = configuredTargets(names, config, { folder: project, environment, layers }, model);
  for (const each of configured) {
    const target = await withToken(
      each.name,
      each.target,
      config,
      { folder: project, environment },
      signal,
      mayLackToken,
    );
    if (target === each.target) continue;
    each.target = target;
    each.declared &&= { ...each.declared, target, isLoginUnknown: false };
  }
  const isWhole = named.length === 0;
  return {
    targets: [...configured.map(({ target }) => target), ...typed],
    model: modelWith(configured, model, isWhole),
    layers: isWhole ? layers : [],
    notChecked: isWhole ? notChecked : [],
    opened,
    isCutShort: false,
  };
}

/**
 * The targets that the project declares for this machine, with its own stack, or for the cluster that was asked for.
 */
function declaredIn(files: ProjectFiles, cluster: Cluster | null, ownStack: OwnStack | null): ChosenTargets {
  const { targets } = files.model;
  const live = targets.filter(isLive);
  const inCluster = targets.filter(({ consumers }) => consumers.some(({ program }) => cluster?.has(program)));
  if (inCluster.length === 0) {
    const here = live.map(({ target }) => target);
    return { ...files, targets: cluster === null ? withStack(ownStack, here) : here };
  }
  const others = live.filter((each) => !inCluster.includes(each));
  return {
    ...files,
    targets: inCluster.map(({ target }) => target),
    notChecked: [...files.notChecked, ...(others.length === 0 ? [] : [besideTheCluster(others)])],
  };
}

const besideTheCluster = (others: readonly DeclaredTarget[]) => ({
  what: others
    .map(({ target }) => target.fact.name)
    .slice(0, 5)
    .join(', '),
  why: 'the files declare it outside the cluster. Run this without --context to check it',
});
