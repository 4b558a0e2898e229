import { clean } from '../../common/text/layout.ts';
import { observedIn } from '../../diagnose/report/text-watched.ts';
import { type Correction, type Fixed, type FixRequest, fixFiles, type PortChange } from '../../run/fix/fix-files.ts';
import type { FileQuestion } from '../../run/fix/question.ts';
import { notChecked } from '../../run/fix/try-out.ts';
import type { World } from '../command.ts';
import { sentences } from '../sentences.ts';
import type { FixOptions } from './options.ts';

export type Fixable = Pick<FixRequest, 'report' | 'project' | 'again'>;

/** `--fix` with a person. `text` has the diff, the copies of old files, and whether it helped. */
export async function fix(fixable: Fixable, options: FixOptions, world: World): Promise<Fixed & { text: string }> {
  const { yes, 'dry-run': dryRun } = options;
  const ask: FixRequest['ask'] = (question, more) => world.ask(questionText(question), more);
  const fixed = await fixFiles({ ...fixable, yes, dryRun, ask }, world);
  const { port, correction } = fixed;
  // `undo` looks for runs of the folder that it is started in.
  const undo = (id: string | null) =>
    id === null || fixable.project !== world.folder ? '' : `To undo this: rediscue undo ${id}\n`;
  const first = port === null ? '' : portText(port, undo(port.id), world);
  if (correction === null) return { ...fixed, text: first };
  // The question has shown it already.
  const diff = !yes && !dryRun && world.stdout.isTerminal ? '' : correction.diff;
  const result = correctionText(correction, observedIn(fixable.report) !== undefined, undo);
  const left = correction.plan.left.map(({ code, why }) => `No automatic fix for ${code}: ${why}.\n`).join('');
  return { ...fixed, text: first + sentences(`${diff}${result}${left}`, world.stdout) };
}

/** The report is printed later, so the question says why the files should change. */
const questionText = ({ reasons, diff, asks }: FileQuestion & { diff?: string }): string =>
  `${lines(reasons)}\n${diff === undefined ? '' : `${diff}\n`}${asks}?`;

const lines = (all: readonly string[]): string => all.map((line) => `${line}\n`).join('');

function portText({ port, files, after, kept, against, remaining }: PortChange, undo: string, world: World): string {
  if (kept === null) {
    const why = against.map(({ summary }) => clean(summary)).join(' ');
    const state = remaining.length === 0 ? [`${files} was restored.`] : remaining;
    return lines([`Port ${port} doesn't work either. ${why}`, ...state]);
  }
  const proof = after.app === 'works' && observedIn(after) ? 'your app got a good reply' : 'Redis works';
  const saved = `The old file is saved as ${kept.join(', ')}.`;
  return sentences(`The port is now ${port}, and ${proof} there.\n${saved}\n${undo}`, world.stdout);
}

const unchanged = {
  'nothing-to-change': 'No file was changed.\n',
  planned: '`--fix` would make this change. Nothing was changed.\n',
  declined: 'Nothing was changed.\n',
} as const;

function correctionText(correction: Correction, isWatched: boolean, undo: (id: string | null) => string): string {
  if (correction.outcome !== 'tried') return unchanged[correction.outcome];
  const { plan, files, after, kept, against, remaining, id } = correction;
  if (kept === null) {
    const still = isWatched && against[0] ? `With the change: ${clean(against[0].summary)}\n` : '';
    const restored = `, so ${files} ${plan.changes.length === 1 ? 'was' : 'were'} restored`;
    return `It did not help${remaining.length === 0 ? restored : ''}.\n${still}${lines(remaining)}`;
  }
  const proof =
    notChecked(after) ??
    (isWatched ? 'Your app now gets good replies from Redis.' : 'A second check shows that it helped.');
  const saved = `The old ${kept.length === 1 ? 'file is' : 'files are'} saved as ${kept.join(', ')}.`;
  return `Changed ${files}. ${proof}\n${saved}\n${undo(id)}`;
}
