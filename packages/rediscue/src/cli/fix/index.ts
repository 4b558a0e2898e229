import { clean } from '../../common/text/layout.ts';
import { observedIn } from '../../diagnose/report/text/watched.ts';
import { type Fixed, type FixRequest, fixFiles, type TriedChange } from '../../run/fix/fix-files.ts';
import { type FileQuestion, filesOf } from '../../run/fix/question.ts';
import type { World } from '../command.ts';
import { sentences } from '../sentences.ts';
import type { FixOptions } from './options.ts';

export type Fixable = Pick<FixRequest, 'report' | 'project' | 'again'>;

/** `--fix` with a person. `text` has the diffs, the copies of old files, and what each change has done. */
export async function fix(fixable: Fixable, options: FixOptions, world: World): Promise<Fixed & { text: string }> {
  const { yes, 'dry-run': dryRun } = options;
  const ask: FixRequest['ask'] = (question, more) => world.ask(questionText(question), more);
  const fixed = await fixFiles({ ...fixable, yes, dryRun, ask }, world);
  const { tried, unmade, left } = fixed;
  // The question has shown it already.
  const shown = ({ diff = '', warnings = [] }: Partial<TriedChange['question']>) =>
    !yes && !dryRun && world.stdout.isTerminal ? '' : diff + lines(warnings);
  // `undo` looks for runs of the folder that it is started in.
  const runs = fixable.project === world.folder ? tried.flatMap(({ kept, id }) => (kept && id) ?? []) : [];
  const text = [
    ...tried.map((each) => shown(each.question) + lines(each.kept ? keptLines(each) : undoneLines(each))),
    shown(unmade ?? {}),
    lines(unchangedLines(fixed)),
    lines(runs.toReversed().map((id, index) => `${index === 0 ? 'To undo this' : 'And then'}: rediscue undo ${id}`)),
    lines(left.map(({ code, why }) => `No automatic fix for ${code}: ${why}.`)),
  ];
  return { ...fixed, text: sentences(text.join(''), world.stdout) };
}

/** The report is printed later, so the question says why the files should change. */
const questionText = ({ reasons, diff, warnings, asks }: FileQuestion & { diff?: string }): string =>
  `${lines(reasons)}\n${diff === undefined ? '' : `${diff}\n`}${lines(warnings)}${asks}?`;

const lines = (all: readonly string[]): string => all.map((line) => `${line}\n`).join('');

function unchangedLines({ tried, unmade }: Fixed): string[] {
  if (unmade === null) return tried.length === 0 ? ['No file was changed.'] : [];
  if (unmade.outcome === 'planned') return ['`--fix` would make this change. Nothing was changed.'];
  return [tried.some(({ kept }) => kept !== null) ? 'Nothing else was changed.' : 'Nothing was changed.'];
}

function undoneLines({ question, against, remaining }: TriedChange): string[] {
  const reasons = against.map(({ summary }) => clean(summary));
  const restored = `${filesOf(question)} ${question.changes.length === 1 ? 'was' : 'were'} restored.`;
  const isRestored = remaining.length === 0;
  if (question.port !== undefined)
    return [
      `Port ${question.port} doesn't work either. ${reasons.join(' ')}`,
      ...(isRestored ? [restored] : remaining),
    ];
  return [`It did not help${isRestored ? `, so ${restored}` : '.'}`, `With the change: ${reasons[0]}`, ...remaining];
}

function keptLines(tried: TriedChange): string[] {
  const { kept, toLoad } = tried;
  return [
    resultText(tried),
    ...toLoad.map((command) => `    ${command}`),
    `The old ${kept?.length === 1 ? 'file is' : 'files are'} saved as ${kept?.join(', ')}.`,
  ];
}

function resultText({ question, after, toLoad, toRestart, next: [next], notChecked }: TriedChange): string {
  const changed = question.port === undefined ? `Changed ${filesOf(question)}` : `The port is now ${question.port}`;
  if (toLoad.length > 0) return `${changed}. The change isn't in use until you load it:`;
  // Until then, its log is about the old settings.
  if (next !== undefined && toRestart.length === 0) return `${changed}. The next problem: ${clean(next.summary)}`;
  if (notChecked !== null) return `${changed}. ${notChecked}`;
  const isWatched = observedIn(after) !== undefined;
  if (question.port !== undefined)
    return `${changed}, and ${isWatched ? 'your app got a good reply' : 'Redis works'} there.`;
  if (isWatched) return `${changed}. Your app now gets good replies from Redis.`;
  return `${changed}. A second check${after.look === 'files' ? ' of the files' : ''} shows that it helped.`;
}
