import { clean, wrap } from '../../../common/text/layout.ts';
import { printable } from '../../../common/text/printable.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { jsonText } from '../../../common/values/json.ts';
import { changeSettings, type SettingsResult } from '../../../run/commands/settings.ts';
import { targetOption } from '../../../run/commands/target-of-run.ts';
import { runErrors } from '../../../run/contract/errors.ts';
import { runDocument } from '../../../run/engine/document.ts';
import type { SettingsPlan } from '../../../run/settings/plan.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { applyOptions, planOptions } from '../../commands/config/options.ts';
import { settingsText } from '../../plan/settings.ts';
import { runCallbacks, showRun } from '../callbacks.ts';
import { confirmationTime } from '../confirmation-time.ts';
import { nextText } from '../end-text.ts';
import { offerNext } from '../offer-next.ts';

export async function runConfigPlan(
  { arguments: words, options }: Call<typeof planOptions>,
  world: World,
): Promise<Outcome> {
  const asked = askedChange(words, options.target);
  return show(await changeSettings({ ...asked, dryRun: true }, world), asked, options, world);
}

export async function runConfigApply(
  { arguments: words, options }: Call<typeof applyOptions>,
  world: World,
): Promise<Outcome> {
  const asked = askedChange(words, options.target);
  const { yes, 'dry-run': dryRun, 'accept-data-loss': acceptsDataLoss, 'break-clients': breaksClients } = options;
  const request = { ...asked, yes, dryRun, acceptsDataLoss, breaksClients, confirmWithinMs: confirmationTime(options) };
  const result = await changeSettings({ ...request, ...runCallbacks(options, world) }, world);
  const shown = show(result, asked, options, world);
  return dryRun ? shown : offerNext(shown, result.document, { ...options, target: asked.target }, world);
}

function show(
  result: SettingsResult,
  asked: AskedChange,
  flags: { json: boolean; yes?: boolean },
  world: World,
): Outcome {
  const { status, document } = result;
  if (flags.json) return { status, stdout: jsonText(document) };
  if (result.kind === 'unneeded') {
    const losses = document.remaining.map(({ summary }) => `  ${clean(summary)}\n`).join('');
    return {
      status,
      stdout: `${document.next ? '' : 'Nothing to do: '}${document.title}.\n${losses}${nextText(document)}`,
    };
  }
  if (result.kind === 'planned') {
    const { plan, target } = result.run;
    const deletes = plan.effects.some(({ harm }) => harm === 'deletes') ? ' --accept-data-loss' : '';
    const words = `${asked.settings.map(quoted).join(' ')}${targetOption(asked.target, target)}${deletes}`;
    const next = `Nothing was changed. Do it: rediscue config apply ${words}\n`;
    return { status, stdout: `${settingsText(plan, world.stdout)}${next}` };
  }
  if (result.kind === 'declined' || result.kept === undefined) return showRun(result, flags, world);
  const { notes } = runDocument(result.record, false);
  const { stdout } = showRun({ ...result, document: { ...document, notes } }, flags, world);
  return { status, stdout: stdout + reminder(result.kept, !flags.yes, world.stdout.width) };
}

/** What is left to a person. With `--yes`, the user hasn't read the plan. */
function reminder({ byHand, left, unsaved = [] }: SettingsPlan, isRead: boolean, width: number): string {
  // The run has named what is unsaved.
  const remarks = isRead ? [] : byHand.filter((text) => !unsaved.includes(text));
  const lines = [...left, ...remarks].flatMap((text) => wrap(clean(text), width - 4, '    ', '  ! '));
  return lines.map((line) => `${line}\n`).join('');
}

/** What a person typed: settings, and perhaps a target between them. */
interface AskedChange {
  settings: readonly string[];
  target: string | undefined;
}

/** Throws `run/bad-parameter`. */
function askedChange(words: readonly string[], target: string | undefined): AskedChange {
  const settings = words.filter((word) => /^[a-z][\w.-]*=/i.test(word));
  const others = words.filter((word) => !settings.includes(word));
  const [other] = others;
  const [name, value, ...more] = words;
  if (settings.length === 0 && value !== undefined && more.length === 0)
    throw runErrors.badParameter({
      why: `${printable(name ?? '')} has no value`,
      right: `Did you mean ${quoted(`${name}=${printable(value)}`)}?`,
    });
  if (others.length > 1 || (other !== undefined && target !== undefined) || settings.length === 0)
    throw runErrors.badParameter({
      why:
        settings.length === 0
          ? 'no setting has a value'
          : `"${printable(others.at(-1) ?? '')}" is no setting with a value`,
      right: 'For example: rediscue config plan maxmemory=2gb maxmemory-policy=allkeys-lru',
    });
  return { settings, target: target ?? other };
}
