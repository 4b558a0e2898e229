import { quoted } from '../../../common/quoted.ts';
import { targetOption } from '../../../run/commands/target-of-run.ts';
import type { SettingsPlan } from '../../../run/settings/plan.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { planOptions } from '../../commands/config/options.ts';
import type { PlannedRun } from '../begin.ts';
import { settleAll } from '../confirm/settle.ts';
import { planDocument, printed } from '../document.ts';
import { settingsText } from './plan-text.ts';
import { askedChange, ifNothing, planned } from './planned.ts';

export async function runConfigPlan(
  { arguments: words, options }: Call<typeof planOptions>,
  world: World,
): Promise<Outcome> {
  const asked = askedChange(words, options.target);
  await settleAll(world);
  return planned(asked, true, world).then(
    (run) => showPlan(run, asked.settings, { ...options, target: asked.target }, world),
    (error: unknown) => ifNothing(error, options),
  );
}

/** The answer to `plan` and to `apply --dry-run`. */
export function showPlan(
  run: PlannedRun<SettingsPlan>,
  settings: readonly string[],
  { json, target }: { json: boolean; target?: string | undefined },
  world: World,
): Outcome {
  if (json) return { status: 0, stdout: printed(settingsDocument(run, 'planned')) };
  const deletes = run.plan.effects.some(({ harm }) => harm === 'deletes') ? ' --accept-data-loss' : '';
  const words = `${settings.map(quoted).join(' ')}${targetOption(target, run.target)}${deletes}`;
  const next = `Nothing was changed. Do it: rediscue config apply ${words}\n`;
  return { status: 0, stdout: `${settingsText(run.plan, world.stdout)}${next}` };
}

export const settingsDocument = (run: PlannedRun<SettingsPlan>, outcome: 'planned' | 'declined') => ({
  ...planDocument(run, outcome),
  target: run.target.fact.name,
  servers: run.plan.servers.map(({ at, isPrimary, settings }) => ({
    server: at.subject,
    isPrimary,
    settings: settings.map(({ name, from, to, inFile, lasting }) => ({
      ...{ name, now: from, wanted: to, inFile, isSaved: lasting.by !== 'hand' },
    })),
  })),
  effects: run.plan.effects.map(({ text, harm }) => ({ text, harm })),
});
