import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Context } from '../../common/command/context.ts';
import { durationOf } from '../../common/command/duration-option.ts';
import { projectOf } from '../../common/command/project-folder.ts';
import { inUserState } from '../../common/command/user-state.ts';
import { errors } from '../../common/errors/errors.ts';
import { printable } from '../../common/text/printable.ts';
import { loadConfig } from '../../config/load.ts';
import { rememberProjectPasswords } from '../../config/project-passwords.ts';
import type { Config } from '../../config/read.ts';
import { refuseNearMiss } from '../../config/refuse-near-miss.ts';
import type { DiagnoseRequest } from '../../diagnose/request.ts';
import { type CloudSources, cloudsOf } from '../../diagnose/sources/cloud/collect.ts';
import type { LogTail } from '../../diagnose/sources/files/app/index.ts';
import { readAppLog } from '../../diagnose/sources/given-log.ts';
import { type ClusterNames, kubernetesOf } from '../../diagnose/sources/probes/kubernetes/request.ts';
import type { LostReplica } from '../../diagnose/sources/probes/lost-replica.ts';
import { readFacts } from '../../diagnose/sources/saved-facts.ts';
import type { OwnStack } from '../../diagnose/targets/own-stack.ts';
import type { KnownQueues } from '../../facts/queues/queues.ts';
import { type HistorySource, historyOf } from './history.ts';

/** The options of `rediscue diagnose`. What is left out comes from rediscue.yaml, or has its default. */
export interface DiagnoseOptions extends CloudSources, ClusterNames, HistorySource {
  /** URLs, or names of rediscue.yaml. Default: those of the project. */
  targets?: readonly string[];
  /** The environment, such as `staging`. Its env file and its targets in rediscue.yaml count. */
  env?: string | undefined;
  /** The app's folder. */
  project?: string | undefined;
  /** Durations, such as `10s`. */
  budget?: string | undefined;
  window?: string | undefined;
  sample?: boolean;
  /** Skips the write test. */
  noWrite?: boolean;
  /** A file of saved facts, which is judged in place of servers. */
  facts?: string | undefined;
  /** The content of `log`, if the caller has it already. */
  pasted?: LogTail | null;
  /** What the agent remembers and a diagnosis can't see: replicas that their primary no longer names. */
  lostReplicas?: readonly LostReplica[];
  /** The diagnosis is part of a run, which would only find itself. */
  isOfRun?: boolean;
  /** The queues that the agent's last diagnosis has read. */
  knownQueues?: readonly KnownQueues[];
}

/** Completes the options from rediscue.yaml, the local stack, backups and runs. Reads the files that they name. */
export async function requestOf(options: DiagnoseOptions, context: Context): Promise<DiagnoseRequest> {
  const { env: named, targets = [] } = options;
  if (named === undefined || options.facts !== undefined) return requestWith(options, context);
  if (!/^\w[\w.-]*$/.test(named))
    throw errors.badValue({ option: '--env', value: printable(named), right: 'Give a name, such as staging.' });
  const { environmentNamed, targetsFor } = await import('./environment.ts');
  const environment = { ...context.environment, ...environmentNamed(named) };
  const request = await requestWith(options, { ...context, environment });
  return { ...request, targets: targets.length > 0 ? targets : targetsFor(named, request.config ?? null), named };
}

async function requestWith(options: DiagnoseOptions, context: Context): Promise<DiagnoseRequest> {
  const { targets = [], pasted, lostReplicas, knownQueues } = options;
  const project = await projectOf(options.project, context);
  const write = !options.noWrite && !context.isReadOnly;
  const { environment } = context;
  if (options.facts !== undefined) {
    refuseBesideFacts(targets, options);
    const times = timesOf(options, null);
    const facts = await readFacts(options.facts);
    return { targets, project, ...times, write, environment, config: null, ownStack: null, facts };
  }
  const config = await loadConfig(project);
  rememberProjectPasswords(project, environment, config?.settings);
  const { budgetMs, windowMs } = timesOf(options, config, context.budgetMs);
  for (const text of targets) refuseNearMiss(text, Object.keys(config?.settings.targets ?? {}));
  // A log that comes slowly takes its time from the same budget.
  const began = performance.now();
  const read = options.log === undefined ? null : (pasted ?? (await readAppLog(options.log, budgetMs, context.signal)));
  const cloud = await cloudsOf({ options, config, project, ms: budgetMs * 0.8 }, context);
  const spentMs = Math.round(performance.now() - began);
  const kubernetes = kubernetesOf(options, config?.settings.diagnose, context);
  return {
    targets,
    project,
    budgetMs: spentMs < 50 ? budgetMs : budgetMs - spentMs,
    windowMs,
    ...(options.sample && { sample: true }),
    write: write && config?.settings.diagnose?.write !== false,
    environment,
    config,
    ownStack: await stackOf(project, context),
    ...(options.log !== undefined && read && { log: { file: options.log, read, from: 'argument' } }),
    mayPingLogged: !context.isUnattended,
    ...cloud,
    ...(config?.settings.backup && { backups: backupsOf(config, project, budgetMs * 0.8, context) }),
    ...(hasOtherStores(project) && { otherStores: otherStoresOf(config, project, budgetMs * 0.8, context) }),
    ...(await switchedOff(project)),
    ...(options.isOfRun && { isOfRun: true }),
    unfinishedRuns: options.isOfRun ? undefined : await unfinishedRunsFor(project, context),
    history: await historyOf(project, options),
    lostReplicas: lostReplicas ?? (await lostReplicasIn(project)),
    ...(knownQueues && { knownQueues }),
    ...(kubernetes && { kubernetes }),
    ...(context.database !== undefined && { database: context.database }),
  };
}

/** Most projects have no stack, and needn't load its code. */
async function stackOf(project: string, context: Context): Promise<OwnStack | null> {
  if (!existsSync(join(project, '.rediscue'))) return null;
  return (await import('./own-stack.ts')).diagnosedStack(project, context);
}

/** Saved facts are judged as they are, and hold all that was known when they were saved. */
function refuseBesideFacts(targets: readonly string[], options: DiagnoseOptions): void {
  const refuse = (other: string, why: string) => {
    throw errors.conflictingOptions({ options: `${other} and --facts`, why });
  };
  if (targets.length > 0) refuse('TARGET', '--facts contacts nothing.');
  if (options.log !== undefined) refuse('--log', 'Saved facts include the log of that time.');
  if (options.cloudFacts?.length) refuse('--cloud-facts', 'Saved facts include the cloud facts of that time.');
  if (options.env !== undefined) refuse('--env', 'Saved facts are those of one environment.');
  if (options.sample) refuse('--sample', '--facts contacts nothing.');
  if (options.cloud?.length) refuse('--cloud', '--facts contacts nothing.');
  if (options.context !== undefined || options.namespace !== undefined)
    refuse('--context', '--facts contacts nothing.');
}

const defaultBudgetMs = 10_000;
const longWindowMs = 1000;

/** An option wins over rediscue.yaml. A long window is added to the default budget, but not to one that is set. */
function timesOf(
  options: DiagnoseOptions,
  config: Config | null,
  givenMs?: number,
): { budgetMs: number; windowMs: number } {
  const budget =
    options.budget ?? (givenMs === undefined ? undefined : `${givenMs}ms`) ?? config?.settings.diagnose?.budget;
  const window = options.window ?? config?.settings.diagnose?.window ?? '200ms';
  const windowMs = durationOf('--window', window, 10, 60_000);
  const budgetMs =
    budget === undefined
      ? defaultBudgetMs + (windowMs >= longWindowMs ? windowMs : 0)
      : durationOf('--budget', budget, 100, 600_000);
  if (windowMs >= budgetMs)
    throw errors.badValue({
      option: '--window',
      value: window,
      right: `It has to be shorter than the budget of ${budget}.`,
    });
  return { budgetMs, windowMs };
}

const backupsOf = async (...read: Parameters<typeof import('./backups.ts').readBackups>) =>
  (await import('./backups.ts')).readBackups(...read);

/** The default store, or a note of damage. Most projects have neither, and load no code for stores. */
const hasOtherStores = (project: string): boolean =>
  ['redis-backups', '.rediscue/damaged-backups'].some((name) => existsSync(join(project, name)));

const otherStoresOf = async (...read: Parameters<typeof import('./backups.ts').readOtherStores>) =>
  (await import('./backups.ts')).readOtherStores(...read);

/** Most projects have no agent. */
async function lostReplicasIn(project: string): Promise<LostReplica[]> {
  if (!existsSync(join(project, '.rediscue', 'watch'))) return [];
  return (await import('../servers/lost-replicas.ts')).notedLostReplicas(project, Date.now());
}

/** Most projects have had no run. */
async function switchedOff(project: string): Promise<Pick<DiagnoseRequest, 'switchedOff'>> {
  if (!existsSync(join(project, '.rediscue', 'runs'))) return {};
  const since = (await import('../journal/off-since.ts')).offSince(project);
  return since === null ? {} : { switchedOff: { since } };
}

async function unfinishedRunsFor(
  project: string,
  { environment }: Context,
): Promise<DiagnoseRequest['unfinishedRuns']> {
  if (![join(project, '.rediscue', 'runs'), inUserState(environment, 'projects')].some(existsSync)) return undefined;
  return (await import('./unfinished-runs.ts')).readUnfinishedRuns(project, environment);
}
