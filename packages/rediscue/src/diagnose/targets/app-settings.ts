import type { Target } from '../../redis/target/index.ts';
import { passwordsOf } from '../../redis/target/passwords-of.ts';
import {
  type AppSettings,
  appSettings,
  type FoundLog,
  programLayers,
  reachedFromHere,
  type SettingsLayer,
} from '../sources/files/app/index.ts';
import { appServices } from '../sources/files/project/app-services.ts';
import type { ProjectModel } from '../sources/files/project/index.ts';
import type { TargetRequest } from './request.ts';

/**
 * The settings for checking the application: its URLs, its log and its other servers. Null if none are set. `strongest`
 * beats all other settings; `podLogs` are read where no log is named.
 */
export async function settingsOf(
  strongest: readonly SettingsLayer[],
  layers: readonly SettingsLayer[],
  targets: readonly Target[],
  {
    environment,
    log,
    project: root,
    targets: named,
  }: Pick<TargetRequest, 'environment' | 'log' | 'project' | 'targets'>,
  model: ProjectModel | null = null,
  podLogs: (() => Promise<FoundLog[]>) | null = null,
): Promise<AppSettings | null> {
  const own = Object.entries(environment).map(([name, value]) => ({ name, value: value ?? null, place: null }));
  const programs = model?.programs ?? [];
  const all = programs.map(({ program }) => program);
  const started = programLayers(
    programs.filter(({ fact }) => fact.kind === 'application').map(({ program }) => program),
    all,
  );
  const settings = appSettings([
    ...strongest,
    { from: 'environment', folder: null, variables: own },
    ...layers,
    ...started,
  ]);
  settings.neighbours = reachedFromHere(settings.neighbours, all);
  // APP_LOG of a pod is not a file of this machine, and containers here are not the app in a cluster.
  const ofPods = log || !podLogs ? [] : await podLogs();
  settings.log = log ?? (ofPods.length > 0 ? null : settings.log);
  const checked = (model?.targets ?? []).filter(({ target }) => targets.includes(target));
  const services = model === null || podLogs ? [] : appServices(model, checked, root, named.length === 0);
  const hasLog = settings.log !== null || services.length > 0 || ofPods.length > 0;
  if (settings.urls.length === 0 && settings.neighbours.length === 0 && !hasLog) return null;
  return { ...settings, services, secrets: passwordsOf(targets), ...(ofPods.length > 0 && { podLogs: ofPods }) };
}
