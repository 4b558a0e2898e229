import { maskSecrets } from '../../../common/secrets/index.ts';
import { listed } from '../../../diagnose/causes/declared/server.ts';
import type { Files } from '../../../diagnose/files/reading.ts';
import { type Edit, editText } from '../../../diagnose/fixes/action.ts';
import type { FilePlace } from '../../../facts/index.ts';
import { composeValue } from './password.ts';
import type { Split } from './split.ts';

const names = (all: readonly string[]): string => listed([...new Set(all)]);

/** `title` and `edits` are those of the fix that was split. */
export function titleOf({ isFor, overrides, kept }: Split, title: string, edits: readonly Edit[]): string {
  const services = names(overrides.map(({ program }) => `\`${program.name}\``));
  if (isFor === 'host') return `${title}, and keep the present address for ${services}`;
  const shared = names(edits.filter((edit) => !kept.includes(edit)).map(({ file }) => file));
  return `Set the address for ${services} only, because an app on the host may read ${shared} too`;
}

/** What a person writes where no exact edit is known. */
export function instructions({ kept, overrides }: Split, files: Files): (FilePlace & { how: string })[] {
  const ofServices = overrides.flatMap((override) => {
    const { program, name, value } = override;
    const { place } = program;
    const written = composeValue(override, files);
    if (written?.edits.length === 0)
      return {
        ...place,
        how: `set \`${name}=${written.text}\` in an \`environment\` that only \`${program.name}\` gets`,
      };
    const file = '.env.containers';
    const isSet = program.layers.some(
      ({ origin, variables }) => origin.kind === 'entry' && variables.some((each) => each.name === name),
    );
    const andRemove = isSet ? `, and remove ${name} from its \`environment\`` : '';
    return [
      {
        file: place.file.replace(/[^/]*$/, file),
        how: `write \`${name}=${maskSecrets(value)}\` with your password, and add this file to .gitignore`,
      },
      {
        ...place,
        how: `make ${file} the last \`env_file\` of \`${program.name}\`${andRemove}`,
      },
    ];
  });
  const ofCode = overrides.flatMap(({ name, fixedAt }) =>
    fixedAt ? { ...fixedAt, how: `read the variable ${name}, with this line's value as its default` } : [],
  );
  return [...ofCode, ...ofServices, ...kept.map((edit) => ({ file: edit.file, line: edit.line, how: editText(edit) }))];
}
