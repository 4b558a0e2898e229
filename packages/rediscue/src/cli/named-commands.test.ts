import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { optionsOf } from './command.ts';
import { loadAll } from './registry.ts';

const sources = join(import.meta.dirname, '..');
/** A command in a string, up to the end of that string or of its sentence. */
const named =
  /(?<=[`'"]|: +|^ +)rediscue ([a-z][a-z-]*)(?: ([a-z][a-z-]*))?((?: (?!-- )[^\s`'"|&;()]*[^\s`'"|&;(),.])*)/gm;

test('each command that the sources name exists, with its options', async () => {
  const commands = new Map((await loadAll()).map((command) => [command.name, command]));
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /(?<!\.test|\.fixture)\.ts$/.test(file),
  );
  const wrong: string[] = [];
  let count = 0;
  for (const file of files)
    for (const [line, first = '', second, rest = ''] of readFileSync(join(sources, file), 'utf8').matchAll(named)) {
      count += 1;
      const command = commands.get(`${first} ${second}`) ?? commands.get(first);
      if (command === undefined) wrong.push(`${file}: ${line}`);
      // A variable may complete the name.
      if (command === undefined || command.runsProgram || (second === undefined && rest.startsWith(' $'))) continue;
      const specs = optionsOf(command);
      const options = [...rest.matchAll(/ --([a-z-]+)(?![\w$-])/g)].map(([, name = '']) => name);
      if (options.some((name) => !Object.hasOwn(specs, name))) wrong.push(`${file}: ${line}`);
    }
  // A guess that a comment quotes, and the title of a schema.
  expect(wrong.filter((each) => !/: rediscue (redis|error)$/.test(each))).toEqual([]);
  expect(count).toBeGreaterThan(500);
});
