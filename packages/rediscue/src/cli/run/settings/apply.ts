import { clean, wrap } from '../../../common/text/layout.ts';
import { meantBy } from '../../../run/commands/survey.ts';
import { mayChange } from '../../../run/consent.ts';
import type { RunDocument } from '../../../run/contract.ts';
import { runErrors } from '../../../run/errors.ts';
import { readRun, runsOf } from '../../../run/records.ts';
import type { SettingsPlan } from '../../../run/settings/plan.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { applyOptions } from '../../commands/config/options.ts';
import { sentence } from '../../stack/sentence.ts';
import { beginRun } from '../begin.ts';
import { confirmationTime } from '../confirm/confirmation-time.ts';
import { settleAll } from '../confirm/settle.ts';
import { printed } from '../document.ts';
import { refuseUnfinished } from '../run.ts';
import { settingsDocument, showPlan } from './plan.ts';
import { settingsText } from './plan-text.ts';
import { askedChange, ifNothing, planned } from './planned.ts';

/** Who used `--yes` has read no plan. A server that was away has other settings now: not all is done. */
function withReminder(outcome: Outcome, plan: SettingsPlan, isRead: boolean, world: World): Outcome {
  const { byHand, left, unsaved = [] } = plan;
  // The run has named what is unsaved.
  const remarks = isRead ? [] : byHand.filter((text) => !unsaved.includes(text));
  const lines = [...left, ...remarks].flatMap((text) => wrap(clean(text), world.stdout.width - 4, '    ', '  ! '));
  const stdout = outcome.stdout + lines.map((line) => `${line}\n`).join('');
  return { status: left.length > 0 ? 1 : outcome.status, stdout };
}

/** The same for programs. */
function withNotes({ status, stdout }: Outcome, { byHand, left }: SettingsPlan): Outcome {
  const document: RunDocument = JSON.parse(stdout);
  return {
    status: left.length > 0 ? 1 : status,
    stdout: printed({ ...document, notes: [...left, ...byHand, ...document.notes] }),
  };
}

export async function runConfigApply(
  { arguments: words, options }: Call<typeof applyOptions>,
  world: World,
): Promise<Outcome> {
  const asked = askedChange(words, options.target);
  const confirmWithinMs = confirmationTime(options);
  const { target } = asked;
  const isPlanOnly = options['dry-run'];
  // A change that was killed halfway is set back first: then the new one starts from a known state.
  await settleAll(world, { interrupted: !isPlanOnly });
  if (!isPlanOnly) refuseUnfinished(world.folder);
  for (;;) {
    const run = await planned(asked, options['accept-data-loss'] || isPlanOnly, world).catch((error: unknown) =>
      ifNothing(error, options),
    );
    if ('status' in run) return run;
    if (isPlanOnly) return showPlan(run, asked.settings, { ...options, target }, world);
    const refusal = runErrors.noConsent({ runbook: 'config apply' });
    const text = settingsText(run.plan, world.stderr);
    if (!(await mayChange(text, run.target, { yes: options.yes, target }, refusal, world)))
      return {
        status: 0,
        stdout: options.json ? printed(settingsDocument(run, 'declined')) : 'Nothing was changed.\n',
      };
    const before = [...run.before, ...run.plan.expected];
    const by = { named: meantBy(target).named, by: 'person' } as const;
    // Who has read in the plan that writes will stop, and said yes, has asked for it.
    const acceptsErrors =
      options['break-clients'] || (!options.yes && run.plan.effects.some(({ harm }) => harm === 'stops'));
    const outcome = await beginRun(run, by, { ...options, target, confirmWithinMs, before, acceptsErrors }, world);
    const isKept = ['done', 'not-verified'].includes(readRun(runsOf(world.folder), outcome.id).outcome ?? '');
    if (isKept)
      return options.json ? withNotes(outcome, run.plan) : withReminder(outcome, run.plan, !options.yes, world);
    if (!outcome.ending.isOutdated || options.yes || options.json) return outcome;
    world.print(`${sentence(outcome.ending.why ?? '')} This is the new plan:\n\n`);
  }
}
