// Loaded only when an app is watched: see decision 5.

import { realpathSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { addressText } from '../common/address.ts';
import { withSlashes } from '../common/os/windows.ts';
import { isSourceCode } from '../common/source-code.ts';
import { addFact } from '../facts/add-fact.ts';
import type { AppTraceFact } from '../facts/app-trace.ts';
import { neverConnected } from '../facts/connection-state.ts';
import type { AppLogFact, Fact, Facts, FilePlace } from '../facts/index.ts';
import type { ObservedFact } from '../facts/observed.ts';
import type { IgnoredOption } from '../facts/project.ts';
import { thisMachine } from '../facts/subjects.ts';
import type { Target } from '../redis/target/index.ts';
import { factsFor, filesOf } from './index.ts';
import type { Report } from './report/contract.ts';
import type { DiagnoseRequest } from './request.ts';
import { isGenerated } from './sources/watched-app/call-site.ts';
import { type Observation, type ObserveRequest, observeApp } from './sources/watched-app/observe.ts';
import { ProjectSearch } from './sources/watched-app/project-search.ts';
import { type TracedTargets, traceConnections } from './sources/watched-app/trace.ts';
import { type ChosenTargets, targetsOf } from './targets/index.ts';

/** How to run the app. Only a command that a person has typed may be given. */
export interface AppRun extends Omit<ObserveRequest, 'cwd' | 'project' | 'environment' | 'redisAddresses' | 'secrets'> {
  /** The person no longer wants a report. */
  isCancelled?(): boolean;
}

/** Runs the app in the project's folder, and then checks and judges what it connected to. Null if it was cancelled. */
export async function diagnoseApp(
  request: DiagnoseRequest,
  run: AppRun,
  signal: AbortSignal,
): Promise<{ report: Report; facts: Facts } | null> {
  const started = performance.now();
  const { project, environment } = request;
  const chosen = await targetsOf({ ...request, needsAppsTarget: true }, null, signal);
  if (run.isCancelled?.()) return null;
  const watch = (beforeStop: BeforeStop) =>
    observeApp({
      ...run,
      beforeStop,
      cwd: project,
      project,
      environment,
      redisAddresses: chosen.targets.flatMap(({ fact }) => fact.path ?? fact.addresses.map(addressText)),
      secrets: chosen.targets.flatMap(({ credentials }) => credentials.password ?? []),
    });
  const check = (seen: Observation) => factsOfObservation(seen, request, chosen, signal);
  return watchAndJudge({ watch, check, project, started }, run);
}

export type BeforeStop = (seen: Observation) => Promise<unknown>;

interface Watching {
  watch(beforeStop: BeforeStop): Promise<Observation>;
  /** Checks the servers. It is called once. */
  check(seen: Observation): Promise<Facts>;
  project: string;
  started: number;
}

/** Checks before the app is stopped: a server that the app has filled with connections is empty again afterwards. */
export async function watchAndJudge(
  { watch, check, project, started }: Watching,
  run: Pick<AppRun, 'isCancelled'>,
): Promise<{ report: Report; facts: Facts } | null> {
  const judging = import('./verdict.ts');
  let checking: Promise<Facts> | undefined;
  const checkOnce = (seen: Observation) => (checking ??= check(seen));
  const observation = await watch(async (seen) => run.isCancelled?.() || checkOnce(seen));
  if (run.isCancelled?.()) return null;
  const facts = await checkOnce(observation);
  addFact(facts, 'observed', thisMachine, observation.fact);
  return { report: (await judging).verdictOn(facts, performance.now() - started, filesOf({ project })), facts };
}

/** Share of the budget in which the project is searched. */
export const searchShare = 0.2;

/** The app's connections replace the declared targets. If none was seen, the declared ones are checked as usual. */
async function factsOfObservation(
  observation: Observation,
  request: DiagnoseRequest,
  chosen: ChosenTargets,
  signal: AbortSignal,
): Promise<Facts> {
  const { fact } = observation;
  const said = outputAsLog(fact, request.project);
  if (fact.connections.length === 0)
    return factsFor(withoutPredicted(chosen, fact), { ...request, watched: { said } }, signal);
  const { filesIn, targetsOfVariables } = await import('./targets/project/model.ts');
  const { project, environment } = request;
  const until = performance.now() + request.budgetMs * searchShare;
  const files = filesIn(project, { environment, stop: () => performance.now() > until });
  const known = [...chosen.targets, ...(chosen.model?.targets.map(({ target }) => target) ?? [])];
  const unread = targetsOfVariables(files).filter(
    ({ fact: { name } }) => !known.some((each) => each.fact.name === name),
  );
  const search = new ProjectSearch(files, fact);
  const traced = traceConnections(
    observation,
    [...declaredHere(chosen), ...unread],
    search,
    environment,
    defaultsIn(chosen),
  );
  const watched = { said, channels: publishedChannels(fact, chosen) };
  const facts = await factsFor(withTraced(chosen, traced), { ...request, watched, mayPingLogged: false }, signal);
  addFact(facts, 'appTrace', thisMachine, {
    connections: traced.connections,
    clientsAt: traced.clientsAt,
    otherServers: otherServers(facts, search),
    dotenvImports: dotenvImports(fact, search),
    ignoredOptions: ignoredOptionsIn(chosen),
  });
  return facts;
}

/** If the app has published: the channels in its code, each without and with the prefix that Laravel adds. */
function publishedChannels({ connections }: ObservedFact, { model }: ChosenTargets): string[] {
  if (!connections.some(({ commands }) => commands?.includes('PUBLISH'))) return [];
  const names = (model?.objects ?? []).flatMap(({ kind, name, data }) =>
    kind === 'prefixed-channel' ? [name, data.prefix + name] : [],
  );
  return [...new Set(names)];
}

export function dotenvImports({ variables }: ObservedFact, search: ProjectSearch): AppTraceFact['dotenvImports'] {
  const setters = variables.flatMap(({ action, at }) => (action === 'set' ? (at.frames[0]?.file ?? []) : []));
  const readers = variables.flatMap(({ action, wasSet, at }) =>
    action === 'read' && !wasSet ? (at.frames[0]?.file ?? []) : [],
  );
  // An app that awaits its connection in a module can crash before it gets to dotenv.
  const loaders = setters.length > 0 ? setters : search.runningDotenvAfter([...new Set(readers)]);
  return [...new Set(loaders)].flatMap((file) => search.dotenvImport(file) ?? []);
}

export const ignoredOptionsIn = ({ model }: ChosenTargets): IgnoredOption[] =>
  (model?.targets ?? []).flatMap(({ consumers }) => consumers.flatMap(({ client }) => client?.ignored ?? []));

/** An address that source code only predicts is not checked if the app was seen to try none. */
export function withoutPredicted(chosen: ChosenTargets, fact: ObservedFact): ChosenTargets {
  if (!neverConnected(fact) || fact.said.events.length > 0) return chosen;
  const isPredicted = (target: Target) => isSourceCode(target.fact.sources[0]?.place?.file ?? '');
  return { ...chosen, targets: chosen.targets.filter((target) => !isPredicted(target)) };
}

/** The output is no file, so its lines are no places. Neither are the lines of libraries outside the project. */
export function outputAsLog({ said, run }: ObservedFact, project: string): AppLogFact {
  const root = realpathSync(project);
  const events = said.events.map(({ source, ...event }) => {
    const file = source && withSlashes(relative(root, resolve(root, source.file)));
    return {
      ...event,
      source: file === null || file.startsWith('..') || isGenerated(file) ? null : { ...source, file },
    };
  });
  const fromMs = Date.parse(run.startedAt);
  return { ...said, events, file: '-', from: 'argument', written: { fromMs, untilMs: fromMs + run.durationMs } };
}

/** The targets that are set for an app on this machine. A client's default is only a prediction, not a setting. */
const declaredHere = ({ targets, model }: ChosenTargets): Target[] =>
  targets.filter(
    (target) =>
      target.fact.sources[0]?.implicit !== 'address' &&
      !model?.targets.some((each) => each.target === target && (each.runs !== 'host' || each.isLoginUnknown)),
  );

/** The lines of source code that give a client no address. */
const defaultsIn = ({ targets }: ChosenTargets): FilePlace[] =>
  targets
    .flatMap(({ fact }) => fact.sources)
    .flatMap(({ implicit, place }) => (implicit === 'address' && place && isSourceCode(place.file) ? [place] : []));

/** An unused target keeps what the files say about it, as that decides whether its server may get its password. */
const withTraced = (chosen: ChosenTargets, { used, unused }: TracedTargets): ChosenTargets => ({
  ...chosen,
  targets: [...used, ...unused.values()],
  model: chosen.model && {
    ...chosen.model,
    targets: chosen.model.targets.map((each) => ({ ...each, target: unused.get(each.target) ?? each.target })),
  },
});

/** The servers found on other ports that the project mentions. */
const otherServers = ({ facts }: Facts, search: ProjectSearch): AppTraceFact['otherServers'] =>
  facts
    .filter((fact): fact is Fact<'elsewhere'> => fact.probe === 'elsewhere')
    .flatMap(({ data }) => data.candidates)
    .flatMap(({ host, port }) => {
      const [place] = search.withAddress(addressText({ host, port }), port === 6379);
      return place ? [{ host, port, place }] : [];
    });
