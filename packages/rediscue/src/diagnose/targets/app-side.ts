import type { Target } from '../../redis/target/index.ts';
import type { AppSettings } from '../sources/files/app/index.ts';
import type { Sources } from '../sources/index.ts';
import type { ProbeOptions } from '../sources/probes/context.ts';
import { hasSystemd } from '../sources/probes/systemd/units.ts';
import type { AppSearch } from '../survey/apps/index.ts';
import type { Survey } from '../survey/index.ts';
import { settingsOf } from './app-settings.ts';
import { configuredApp } from './configured.ts';
import type { ChosenTargets } from './index.ts';
import type { TargetRequest } from './request.ts';

/** Where the checks read the app's side. */
export interface AppSide {
  /** Its URLs, its log and its other servers. */
  settings(targets: readonly Target[]): Promise<AppSettings | null>;
  /** Where its containers, units and processes are searched. */
  search: AppSearch;
  /** What is known about the origin of its given log. */
  log?: Pick<ProbeOptions, 'logPlatform' | 'logEnvironments' | 'logTemplates' | 'mayPingLogged'>;
}

/** Nothing is read, as for a watched app: all of it has been seen already. */
export const noApp: AppSide = { settings: async () => null, search: {} };

/** An app of this machine, or of the cluster. */
export function appHere(
  { layers, model, targets: chosen }: ChosenTargets,
  request: TargetRequest,
  { cluster, process: named }: Sources,
  survey: Survey | undefined,
): AppSide {
  const podLogs = cluster && model && (() => cluster.appLogs(model.targets));
  // A checkout below the home folder must not hide the services of a server.
  const scope = survey?.project.isShared && chosen.length > 0 && hasSystemd() ? 'machine' : 'project';
  // A typed target may be used by an app of any project.
  const ofProject = survey && request.targets.length === 0 && ({ scope, processes: survey.processes() } as const);
  return {
    settings: (targets) => settingsOf(configuredApp(request.config), layers, targets, request, model, podLogs),
    search: { ...(survey && { survey }), ...ofProject, ...(named && { processes: Promise.resolve(named) }) },
  };
}

/** Of an app that runs elsewhere, only a given log is known. */
export const appElsewhere = (request: TargetRequest, { log }: Sources): AppSide => ({
  settings: async (targets) => (log ? settingsOf([], [], targets, { ...request, log, environment: {} }) : null),
  search: {},
});
