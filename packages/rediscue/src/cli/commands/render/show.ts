import { jsonText } from '../../../common/json-text.ts';
import { plural, wrap } from '../../../common/text/layout.ts';
import type { ConvertedValues, Format, PlannedFile, RenderResult } from '../../../stack/render/index.ts';
import type { Outcome } from '../../command.ts';

/** A format with what rendering does to the files of its folder. */
export interface Planned {
  format: Format;
  rendered: RenderResult;
  /** As a person names it from where they are. */
  folder: string;
  files: readonly PlannedFile[];
}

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

export function asJson(planned: readonly Planned[], written: boolean, from: ConvertedValues | null): Outcome {
  const formats = planned.map(({ format, folder, files, rendered }) => ({
    format: format.name,
    folder,
    files: files.filter(({ unlisted }) => !unlisted).map(({ path, state }) => ({ path, state })),
    byHand: rendered.byHand,
    next: rendered.next,
  }));
  return {
    status: 0,
    stdout: jsonText({ schema: 1, written, formats, ...(from === null ? {} : { from }) }),
  };
}
