import { resolve } from 'node:path';
import { signalWithin } from '../../common/deadline.ts';
import { quoted } from '../../common/quoted.ts';
import { clean } from '../../common/text/layout.ts';
import { composeApps, singleApps } from '../../diagnose/compose-apps.ts';
import type { Engine } from '../../diagnose/probes/runtime/engine.ts';
import { openEngines } from '../../diagnose/probes/runtime/engines.ts';
import { appUnits, unitsWithClient } from '../../diagnose/probes/systemd/app-units.ts';
import type { World } from '../command.ts';

interface OtherApps {
  apps: { name: string; folder: string }[];
  containers: string[];
}

const maxShown = 5;
const engineMs = 1500;

/** The apps of this machine that use Redis, outside this folder. */
export async function otherApps(folder: string, engines: readonly Engine[], signal: AbortSignal): Promise<OtherApps> {
  const inTime = signalWithin(engineMs, signal);
  const [projects, containers] = await Promise.all([composeApps(engines, inTime), singleApps(engines, inTime)]);
  const apps = [...appUnits(), ...projects, ...unitsWithClient()].filter(
    (app, at, all) => resolve(app.folder) !== folder && all.findIndex(({ name }) => name === app.name) === at,
  );
  return { apps, containers };
}

export const appLines = ({ apps, containers }: OtherApps): string[] => [
  ...apps
    .slice(0, maxShown)
    .flatMap(({ name, folder }) => [
      `${clean(name)} uses Redis. If you mean that app:`,
      `  cd ${quoted(clean(folder))} && rediscue diagnose`,
    ]),
  ...containers
    .slice(0, maxShown)
    .flatMap((name) => [
      `The container ${clean(name)} uses Redis. If you mean that app:`,
      `  rediscue diagnose --container ${quoted(clean(name))}`,
    ]),
];

/** Follows a report on this machine's servers: in an app's folder, the diagnosis knows more. */
export async function appsText(folder: string, { environment, signal }: World): Promise<string> {
  const { engines } = await openEngines(environment, engineMs, signal);
  const lines = appLines(
    await otherApps(
      folder,
      engines.filter(({ address }) => address.socketPath),
      signal,
    ),
  );
  return lines.length === 0 ? '' : `\n${lines.join('\n')}\n`;
}
