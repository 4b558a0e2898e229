import { showsValue } from '../../common/text/shown-value.ts';
import { editText } from '../judge/actions/action.ts';
import type { RootCause } from './contract.ts';

type ReportedFix = RootCause['remedies'][number];

const at = ({ file, line }: { file: string; line?: number | undefined }): string =>
  line === undefined ? file : `${file}, line ${line}`;

/** Instructions for editing files: the exact change if it is known, otherwise the place. */
export function byHand({ places, edits = [] }: ReportedFix): string[] {
  const others = places.filter(({ file }) => !edits.some((edit) => edit.file === file));
  const exact = edits.map((edit) => `In ${at(edit)}, ${editText(edit)}`);
  return [...exact, ...others.map((place) => (place.how ? `In ${at(place)}, ${place.how}` : `Edit ${at(place)}`))];
}

/** A title that names the place says it all. */
export const isInTitle = ({ title, places, edits = [] }: ReportedFix): boolean =>
  edits.length === 0 && places.every(({ file, line }) => line !== undefined && showsValue(title, `${file}:${line}`));

const sentences: Partial<Record<ReportedFix['needs'][number], string>> = {
  password: "Set REDISCLI_AUTH to the application's password first.",
  'admin-password': "Set REDISCLI_AUTH to an administrator's password (add --user if needed).",
  root: 'Run this as root.',
};

/** What a person must know before pasting the commands of these fixes. */
export const notesOf = (fixes: readonly ReportedFix[]): string[] => [
  ...new Set(fixes.flatMap(needed)),
  ...(fixes.some(({ risk }) => risk === 'destructive') ? ['Careful: this can delete data.'] : []),
];

export const needed = ({ needs, usesSudo }: Pick<ReportedFix, 'needs' | 'usesSudo'>): string[] =>
  needs.flatMap((need) => (need === 'root' && usesSudo ? [] : (sentences[need] ?? [])));
