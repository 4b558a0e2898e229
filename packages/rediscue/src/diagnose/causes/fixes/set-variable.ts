import { type Address, addressText, writtenAs } from '../../../common/address.ts';
import { hasOwnLines, passwordOf } from '../declared/server.ts';
import type { ProgramView, TargetView } from '../define.ts';
import { envFileOf, usualVariable } from './compose-password.ts';
import { type Action, edit, fix } from './steps.ts';

type UnsetVariable = TargetView['consumers'][number]['unset'][number];

function valueFor({ form, url }: UnsetVariable, address: Address, password: string): string {
  if (form !== 'url') return writtenAs(form, address);
  const { scheme, user, rest } = url ?? { scheme: 'redis', user: '', rest: '' };
  return `${scheme}://${user || password ? `${user}:${password}@` : ''}${addressText(address)}${rest}`;
}

/** Gives a program the variables that name its server, which nothing sets yet. */
export function setVariables(
  program: ProgramView,
  unset: readonly UnsetVariable[],
  address: Address,
  server: ProgramView,
  applications = `\`${program.name}\``,
): Action {
  const needsPassword = passwordOf(server) !== null && unset.some(({ form }) => form === 'url');
  const password = needsPassword && program.format === 'compose' ? `\${${usualVariable}}` : '';
  const all = unset.map((each) => ({ name: each.name, value: valueFor(each, address, password) }));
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
  const where = password === '' ? '' : ` as ${usualVariable} in ${envFileOf(program)}`;
  if (needsPassword) return fix(`${title}, with the password of \`${server.name}\`${where}`, edit(place));
  const { file, line } = place;
  const isKnown = form !== null || (program.variables.length === 0 && hasOwnLines(program));
  // A variable of Kubernetes has two lines.
  if (line === undefined || !isKnown || program.format === 'kubernetes') return fix(title, edit(place));
  // Each is written below the same line.
  const edits = written[form ?? 'none'].toReversed().map((insertBelow) => ({ file, line, insertBelow }));
  return fix(title, edit(place), { edits });
}
