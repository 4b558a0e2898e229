import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { errors } from '../../../common/errors.ts';
import { loadConfig } from '../../../config/load.ts';
import { rememberProjectPasswords } from '../../../config/project-passwords.ts';
import type { Config } from '../../../config/read.ts';
import { refuseNearMiss } from '../../../config/refuse-near-miss.ts';
import type { LogTail } from '../../../diagnose/files/app/index.ts';
import type { DiagnoseRequest } from '../../../diagnose/request.ts';
import type { World } from '../../command.ts';
import { durationOf } from '../../duration.ts';
import { readAppLog } from './app-log.ts';
import { cloudsOf } from './clouds.ts';
import { readFacts } from './facts-file.ts';
import { kubernetesOf } from './kubernetes.ts';
import type { DiagnoseCall } from './options.ts';
import { diagnosedStack } from './own-stack.ts';

/** What the command line and rediscue.yaml ask for. Reads the files that they name. */
export async function requestOf(
  { arguments: targets, options }: DiagnoseCall,
  world: World,
  pasted: LogTail | null = null,
): Promise<DiagnoseRequest> {
  const project = await projectOf(options, world);
  const write = !options['no-write'] && !world.isReadOnly;
  const { environment } = world;
  if (options.facts !== undefined) {
    refuseBesideFacts(targets, options);
    const times = timesOf(options, null);
    const facts = await readFacts(options.facts);
    return { targets, project, ...times, write, environment, config: null, ownStack: null, facts };
  }
  const config = await loadConfig(project);
  rememberProjectPasswords(project, environment, config?.settings);
  const { budgetMs, windowMs } = timesOf(options, config, world.budgetMs);
  for (const text of targets) refuseNearMiss(text, Object.keys(config?.settings.targets ?? {}));
  // A log that comes slowly takes its time from the same budget.
  const began = performance.now();
  const read = options.log === undefined ? null : (pasted ?? (await readAppLog(options.log, budgetMs, world.signal)));
  const cloud = await cloudsOf({ options, config, project, ms: budgetMs * 0.8 }, world);
  const spentMs = Math.round(performance.now() - began);
  const kubernetes = kubernetesOf(options, config?.settings.diagnose, world);
  return {
    targets,
    project,
    budgetMs: spentMs < 50 ? budgetMs : budgetMs - spentMs,
    windowMs,
    ...(options.sample && { sample: true }),
    write: write && config?.settings.diagnose?.write !== false,
    environment,
    config,
    ownStack: await diagnosedStack(project, world),
    ...(options.log !== undefined && read && { log: { file: options.log, read, from: 'argument' } }),
    mayPingLogged: !world.isUnattended,
    ...cloud,
    ...(config?.settings.backup && { backups: backupsOf(config, project, budgetMs * 0.8, world) }),
    ...(hasOtherStores(project) && { otherStores: otherStoresOf(config, project, budgetMs * 0.8, world) }),
    ...(await switchedOff(project)),
    ...(world.lostReplicas && { lostReplicas: world.lostReplicas }),
    ...(kubernetes && { kubernetes }),
  };
}

async function projectOf({ project: given }: DiagnoseCall['options'], world: World): Promise<string> {
  const project = resolve(world.folder, given ?? '.');
  const isFolder = await stat(project)
    .then((found) => found.isDirectory())
    .catch(() => false);
  if (!isFolder) throw errors.noProject({ folder: given ?? project });
  return project;
}

/** Saved facts are judged as they are, and hold all that was known when they were saved. */
function refuseBesideFacts(targets: readonly string[], options: DiagnoseCall['options']): void {
  const refuse = (other: string, why: string) => {
    throw errors.conflictingOptions({ options: `${other} and --facts`, why });
  };
  if (targets.length > 0) refuse('TARGET', '--facts contacts nothing.');
  if (options.log !== undefined) refuse('--log', 'Saved facts include the log of that time.');
  if (options['cloud-facts'].length > 0) refuse('--cloud-facts', 'Saved facts include the cloud facts of that time.');
  if (options.sample) refuse('--sample', '--facts contacts nothing.');
  if (options.cloud.length > 0) refuse('--cloud', '--facts contacts nothing.');
  if (options.context !== undefined || options.namespace !== undefined)
    refuse('--context', '--facts contacts nothing.');
}

/** What the command line says beats the file. */
function timesOf(
  options: DiagnoseCall['options'],
  config: Config | null,
  givenMs?: number,
): { budgetMs: number; windowMs: number } {
  const budget =
    options.budget ??
    (givenMs === undefined ? undefined : `${givenMs}ms`) ??
    config?.settings.diagnose?.budget ??
    '10s';
  const window = options.window ?? config?.settings.diagnose?.window ?? '200ms';
  const budgetMs = durationOf('--budget', budget, 100, 600_000);
  const windowMs = durationOf('--window', window, 10, 60_000);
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

/** Most projects have had no run. */
async function switchedOff(project: string): Promise<Pick<DiagnoseRequest, 'switchedOff'>> {
  if (!existsSync(join(project, '.rediscue', 'runs'))) return {};
  const since = (await import('../../../run/off-since.ts')).offSince(project);
  return since === null ? {} : { switchedOff: { since } };
}
