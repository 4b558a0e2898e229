import { readProject } from '../../../diagnose/files/project/index.ts';
import type { Program } from '../../../diagnose/files/reading.ts';
import type { Edit } from '../../../diagnose/fixes/action.ts';
import { idOf, withEdits } from '../with-edits.ts';
import { environmentEdits, type Setting } from './environment-edits.ts';
import { composeValue } from './password.ts';
import type { Override, Project } from './split.ts';

/** The edits that give services these values after the `kept` edits, and change nothing else. Null if none do. */
export function overrideEdits(overrides: readonly Override[], kept: readonly Edit[], project: Project): Edit[] | null {
  if (overrides.some(({ fixedAt }) => fixedAt !== undefined)) return null;
  const { files } = project;
  const written = (fileOf: (program: Program) => string): Edit[] =>
    [...Map.groupBy(overrides, ({ program }) => program)].flatMap(([program, all]) => {
      const own = [...new Map(all.map((each) => [each.name, each])).values()];
      const values = own.map((each) => composeValue(each, files));
      const settings = own.map(
        (each, index): Setting => ({
          name: each.name,
          text: values[index]?.text ?? null,
          from: (text) => withoutReferences(text, each),
        }),
      );
      const file = fileOf(program);
      const edits = environmentEdits(file, files.text(file) ?? '', program.name, settings);
      const isUsed = (text: string) =>
        edits.some((edit) => ('find' in edit ? edit.replace : edit.insertBelow).includes(text));
      return [...edits, ...values.flatMap((value) => (value && isUsed(value.text) ? value.edits : []))];
    });
  // The base file also counts for other environments, whose env files may have other addresses.
  const choices = [
    written(({ place }) => place.file),
    written(({ place, compose }) => compose?.files.at(-1) ?? place.file),
  ];
  return choices.map(distinct).find((edits) => hasEffect(edits, overrides, kept, project)) ?? null;
}

const distinct = (edits: readonly Edit[]): Edit[] => [
  ...new Map(edits.map((edit) => [JSON.stringify(edit), edit])).values(),
];

/** The `host:port` of a URL, where either may be a reference. */
const authority = /:\/\/(?:.*@)?((?:\$\{[^}]*\}|[^/?])+)/;

/** In `redis://:${PASSWORD}@${HOST}:6379/${DB}`, only the address is replaced. */
function withoutReferences(written: string, { value }: Override): { find: string; replace: string } | null {
  const [find, replace] = [written, value].map((each) => authority.exec(each)?.[1]);
  return find?.includes('$') && replace && !written.startsWith('$') ? { find, replace } : null;
}

/** Reads the edited files as Compose would: anchors, `extends` and override files all carry a line further. */
function hasEffect(
  edits: readonly Edit[],
  overrides: readonly Override[],
  kept: readonly Edit[],
  { files, readers }: Project,
): boolean {
  const compose = readers.filter(({ id }) => id === 'compose');
  const [before, after] = [
    readProject(withEdits(files, kept), compose),
    readProject(withEdits(files, [...kept, ...edits]), compose),
  ];
  const [wanted, actual] = [valuesOf(before.programs), valuesOf(after.programs)];
  for (const { program, name, value } of overrides) wanted.set(`${idOf(program)} ${name}`, value);
  // An env file that isn't here, such as that of production, may have its own address.
  const unknown = before.programs.filter(({ layers }) => layers.some(({ isUnread }) => isUnread));
  const keys = [...wanted.keys(), ...unknown.flatMap((each) => overrides.map(({ name }) => `${idOf(each)} ${name}`))];
  return after.problems.length <= before.problems.length && keys.every((key) => actual.get(key) === wanted.get(key));
}

const valuesOf = (programs: readonly Program[]): Map<string, string | null> =>
  new Map(
    programs.flatMap((program) =>
      program.layers
        .toReversed()
        .flatMap(({ variables }) => variables.map(({ name, value }) => [`${idOf(program)} ${name}`, value] as const)),
    ),
  );
