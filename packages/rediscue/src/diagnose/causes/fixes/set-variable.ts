import { type Address, writtenAs } from '../../../common/address.ts';
import { hasOwnLines, passwordOf } from '../declared/server.ts';
import type { ProgramView, TargetView } from '../define.ts';
import { type Action, edit, fix } from './steps.ts';

/** Gives a program the variables that name its server, which nothing sets yet. */
export function setVariables(
  program: ProgramView,
  unset: TargetView['consumers'][number]['unset'],
  address: Address,
  server: ProgramView,
  applications = `\`${program.name}\``,
): Action {
  const all = unset.map(({ name, form }) => ({ name, value: writtenAs(form, address) }));
  const title = `Set ${all.map(({ name, value }) => `\`${name}=${value}\``).join(' and ')} for ${applications}`;
  const { place, form } = program.variableLine ?? { place: program.place, form: null };
  const written = {
    item: all.map(({ name, value }) => `- ${name}=${value}`),
    pair: all.map(({ name, value }) => `${name}: ${value}`),
    none: [
      `  ${program.format === 'gitlab-ci' ? 'variables' : 'environment'}: ` +
        `{ ${all.map(({ name, value }) => `${name}: "${value}"`).join(', ')} }`,
    ],
  };
  // A URL needs the server's password, which is shown nowhere.
  if (passwordOf(server) !== null && unset.some((one) => one.form === 'url'))
    return fix(`${title}, with the password of \`${server.name}\``, edit(place));
  const { file, line } = place;
  const isKnown = form !== null || (program.variables.length === 0 && hasOwnLines(program));
  // A variable of Kubernetes has two lines.
  if (line === undefined || !isKnown || program.format === 'kubernetes') return fix(title, edit(place));
  // Each is written below the same line.
  const edits = written[form ?? 'none'].toReversed().map((insertBelow) => ({ file, line, insertBelow }));
  return fix(title, edit(place), { edits });
}
