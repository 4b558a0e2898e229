import { unifiedDiff } from '../../../common/text/diff.ts';
import { plural, wrap } from '../../../common/text/layout.ts';
import { type ConvertedValues, type PlannedFile, yamlText } from '../../../stack/render/index.ts';
import type { Planned } from '../../../stack/render/render-project.ts';

/** All files but those with passwords, which are never printed. */
export function printed(all: readonly Pick<Planned, 'format' | 'rendered'>[]): string {
  const files = all.flatMap(({ format, rendered }) =>
    rendered.files
      .filter(({ secret }) => !secret)
      .map(({ path, text }) => ({ path: all.length === 1 ? path : `${format.name}/${path}`, text })),
  );
  return files.map(({ path, text }) => (files.length === 1 ? text : `# ${path}\n${text}`)).join('\n');
}

const states = [
  { state: 'new', done: 'written', planned: 'new' },
  { state: 'update', done: 'updated', planned: 'changed' },
  { state: 'edited', done: 'overwritten', planned: 'edited' },
  { state: 'same', done: 'unchanged', planned: 'unchanged' },
  { state: 'kept', done: 'kept', planned: 'kept' },
] as const;

/** What happened to the files, or would, and what is to be done now. */
export function summary({ format, folder, files, rendered }: Planned, isDone: boolean): string {
  const column = 15;
  const rows = states.flatMap(({ state, done, planned }) => {
    const paths = files.filter((file) => file.state === state && !file.unlisted).map(({ path }) => path);
    if (paths.length === 0) return [];
    const what =
      state === 'same' || state === 'kept'
        ? plural(paths.length, state === 'kept' ? 'secret' : 'file')
        : paths.join(', ');
    return wrap(what, 80 - column, ' '.repeat(column), `  ${isDone ? done : planned}`.padEnd(column));
  });
  const list = (title: string, lines: readonly string[]) => (lines.length === 0 ? [] : ['', title, ...lines]);
  return [
    `${format.name}: ${folder}`,
    ...rows,
    ...list(
      'Set these yourself:',
      rendered.byHand.flatMap((each) => wrap(each, 76, '    ', '  - ')),
    ),
    ...list(
      'Next:',
      rendered.next.map((each) => `  ${each}`),
    ),
    '',
  ].join('\n');
}

export const diffsOf = (edited: readonly PlannedFile[]): string =>
  edited.map(({ path, before, text }) => unifiedDiff({ file: path, before: before ?? '', after: text })).join('\n');

/** Nothing is dropped silently. */
export function takenOver({ settings, leftOut }: ConvertedValues): string {
  const keep = yamlText({ stack: settings }).trimEnd();
  return [
    'Your values as a stack. To keep it, put this into rediscue.yaml:',
    ...keep.split('\n').map((line) => `  ${line}`),
    ...(leftOut.length === 0
      ? []
      : ['', 'Left out:', ...leftOut.map(({ where, path, why }) => `  ${path} (${where}): ${why}`)]),
    '',
  ].join('\n');
}
