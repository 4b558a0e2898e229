import { inFileText, lacksConfig, restartText } from '../../diagnose/judge/causes/fixes/saving-way.ts';
import { roleOf } from '../../diagnose/judge/causes/live/index.ts';
import type { EndpointView, TargetView } from '../../diagnose/judge/causes/view.ts';
import { runErrors } from '../contract/errors.ts';
import type { Operation } from '../plan/operation.ts';
import { settingsIn } from '../saving/earlier-runs.ts';
import { written } from '../saving/setting-kinds.ts';
import type { Tools } from '../servers/tools.ts';

/** Throws `run/not-possible`, with the lines to change, if `rename-command` has removed CONFIG. */
export function refuseWithoutConfig(at: EndpointView, settings: readonly { name: string; to: string }[]): void {
  if (roleOf(at) === 'sentinel' || !lacksConfig(at)) return;
  const lines = settings.map(({ name, to }) => ({ name, line: `${name} ${written(name, to)}` }));
  throw runErrors.notPossible({
    why: `CONFIG is switched off on ${at.subject}, so its settings can't change while it runs`,
    instead: `Instead, ${lines.map((each) => inFileText(at, each)).join(', and ')}. ${restartText(at, lines)}.`,
  });
}

/** The same for the steps of a plan. Also throws `run/refused` if the run's user may not read the settings. */
export async function refuseSettingSteps(
  view: TargetView,
  operations: readonly Operation[],
  tools: Tools,
): Promise<void> {
  for (const { input } of operations.filter(({ kind }) => kind === 'set-config')) {
    const { server, settings } = settingsIn(input);
    const at = view.endpoint(server);
    if (at !== undefined) refuseWithoutConfig(at, settings);
    // The run may have an administrator that the diagnosis didn't use.
    if (at?.get('config')?.state === 'refused')
      for (const { name } of settings) await (await tools.server(server)).setting(name);
  }
}
