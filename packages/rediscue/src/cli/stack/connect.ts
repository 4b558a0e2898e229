import { errors } from '../../common/errors.ts';
import { jsonText } from '../../common/json-text.ts';
import { similarWords } from '../../common/nearest-word.ts';
import { printable } from '../../common/printable.ts';
import { quoted } from '../../common/quoted.ts';
import { wrap } from '../../common/text/layout.ts';
import { accessTo, recipes } from '../../stack/connect/index.ts';
import { openStack } from '../../stack/open-stack.ts';
import type { Call, Outcome, World } from '../command.ts';
import { connectText } from './connect-text.ts';
import type { connectOptions } from './options.ts';

export async function runConnect(
  { arguments: names, options }: Call<typeof connectOptions>,
  world: World,
): Promise<Outcome> {
  const { folder, shown, stack } = openStack(options.dir, world);
  const known = recipes.map(({ name }) => name);
  const called = (word: string) =>
    recipes.find(({ name, aliases }) => [name, ...aliases].includes(word.toLowerCase()))?.name;
  const unknown = names.find((name) => called(name) === undefined);
  if (unknown !== undefined) {
    const [near] = similarWords(
      unknown,
      recipes.flatMap(({ name, aliases }) => [name, ...aliases]),
    );
    const { environment } = accessTo(stack, folder, shown);
    throw errors.badValue({
      option: 'CLIENT',
      value: printable(unknown),
      right:
        `${near === undefined ? '' : `Did you mean ${near}? `}Use one of ${known.join(', ')}, or the variables in ` +
        `${environment} with any other client.`,
    });
  }
  const wanted = names.map(called);
  const chosen = recipes.filter(({ name }) => names.length === 0 || wanted.includes(name));
  const access = accessTo(stack, folder, shown);
  if (options.json) {
    const document = {
      schema: 1,
      environment: access.environment,
      ways: chosen.map(({ name, title, install, code }) => ({ name, title, install, code: code(access) })),
    };
    return { status: 0, stdout: jsonText(document) };
  }
  const head = `Your connection settings are in ${access.environment}. Load them first, so the code below can use them:`;
  return {
    status: 0,
    stdout: `${[...wrap(head, world.stdout.width), '', `  set -a; . ${quoted(access.environment)}; set +a`, '', ...connectText(access, chosen, world.stdout)].join('\n')}\n`,
  };
}
