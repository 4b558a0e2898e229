import { hasConsent } from '../../common/consent.ts';
import { errors } from '../../common/errors.ts';
import { unifiedDiff } from '../../common/text/diff.ts';
import { clean } from '../../common/text/layout.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { observedIn } from '../../diagnose/report/text-watched.ts';
import { correction } from '../../run/fix/correction.ts';
import { planIn } from '../../run/fix/plan.ts';
import { filesOf } from '../../run/fix/question.ts';
import { notChecked, tryOut, undoText } from '../../run/fix/try-out.ts';
import type { World } from '../command.ts';
import { sentences } from '../sentences.ts';
import type { FixOptions } from './options.ts';

export { askForPort } from './ask-for-port.ts';

export interface Fixed {
  /** The report after the fix. */
  report: Report;
  /** For the person: the diff, the copies, whether it helped. */
  text: string;
  outcome: 'nothing-to-change' | 'planned' | 'declined' | 'helped' | 'taken-back';
  diff: string;
  kept: string[];
}

/**
 * Changes files as the report's fixes say, after a person confirms, and diagnoses again. A change that doesn't help is
 * undone. `again` makes the report. Throws `fix/no-consent` if there is no terminal, and `fix/not-changed`.
 */
export async function fix(
  report: Report,
  folder: string,
  options: FixOptions,
  world: World,
  again: () => Promise<Report>,
): Promise<Fixed> {
  const plan = await planIn(report, folder, world.environment);
  const diff = plan.changes.map(unifiedDiff).join('');
  const left = plan.left.map(({ code, why }) => `No automatic fix for ${code}: ${why}.\n`).join('');
  // The question has shown it already.
  const isShown = !options.yes && !options['dry-run'] && world.stdout.isTerminal;
  const end = (outcome: Fixed['outcome'], text: string, more: Partial<Fixed> = {}): Fixed => ({
    report,
    outcome,
    diff,
    kept: [],
    text: sentences(`${isShown ? '' : diff}${text}${left}`, world.stdout),
    ...more,
  });
  if (plan.changes.length === 0 && plan.unwritable !== undefined && !options['dry-run'])
    throw errors.notFixed({ ...plan.unwritable, left: [] });
  if (plan.changes.length === 0) return end('nothing-to-change', 'No file was changed.\n');
  if (options['dry-run']) return end('planned', `\`--fix\` would make this change. Nothing was changed.\n`);
  const question = correction(report, plan);
  const files = filesOf(question);
  // The report is printed later: the question says why the files should change.
  const asked = `${question.reasons.map((reason) => `${reason}\n`).join('')}\n${diff}\n${question.asks}?`;
  if (!(await hasConsent(asked, options, errors.noConsent({ what: files }), world)))
    return end('declined', 'Nothing was changed.\n');
  const { after, kept, against, remaining, id } = await tryOut(question, folder, report, world, again);
  const isWatched = observedIn(report) !== undefined;
  if (kept === null) {
    const still = isWatched && against[0] ? `With the change: ${clean(against[0].summary)}\n` : '';
    const restored = `, so ${files} ${plan.changes.length === 1 ? 'was' : 'were'} restored`;
    const unrestored = remaining.map((sentence) => `${sentence}\n`).join('');
    return end('taken-back', `It did not help${remaining.length === 0 ? restored : ''}.\n${still}${unrestored}`);
  }
  const proof =
    notChecked(after) ??
    (isWatched ? 'Your app now gets good replies from Redis.' : 'A second check shows that it helped.');
  const saved = `The old ${kept.length === 1 ? 'file is' : 'files are'} saved as ${kept.join(', ')}.`;
  return end('helped', `Changed ${files}. ${proof}\n${saved}\n${undoText(id, folder, world)}`, {
    report: after,
    kept,
  });
}
