// What scripts and programs that were written for 0.1.0 to 0.5.0 rely on. Never remove anything from these two files.
// `surface/calls.txt` has each command with all its options, values and arguments. `surface/names.txt` has what
// `publicNames` found in those versions.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { readCall } from '../../src/cli/arguments.ts';
import { tools } from '../../src/cli/mcp/tools/index.ts';
import { commandNames, loadCommand } from '../../src/cli/registry.ts';
import { splitCall } from '../../src/cli/split-call.ts';
import { catalogue } from '../../src/diagnose/judge/causes/catalogue.ts';
import { publicNames, type Schema } from './surface/names.ts';

/** The entries of a file, `OWNER: WORD …`. An entry continues on indented lines. */
function entriesOf(file: string): [owner: string, words: string[]][] {
  const text = readFileSync(join(import.meta.dirname, 'surface', file), 'utf8');
  return text
    .trim()
    .split(/\n(?! )/)
    .map((entry) => {
      const [owner = '', words = ''] = entry.split(/:(?:\s+|$)/);
      return [owner, words.match(/\S+/g) ?? []];
    });
}

test.each(entriesOf('calls.txt'))('`rediscue %s` takes its options and arguments', async (called, words) => {
  const { name, rest } = splitCall([...called.split(' '), ...words], commandNames, []);
  const command = await loadCommand(name);
  expect(command && readCall(command, rest)).toMatchObject({
    arguments: words.filter((word) => !word.startsWith('-')),
  });
});

test('settings, JSON fields, routes, MCP tools, codes and exports keep their names', () => {
  const schemaOf = (fields: z.ZodType) => z.toJSONSchema(fields, { io: 'input' }) as Schema;
  const today = publicNames(
    join(import.meta.dirname, '../../../..'),
    tools.map(({ name, input, output }) => ({ name, inputSchema: schemaOf(input), outputSchema: schemaOf(output) })),
    Object.keys(catalogue),
  );
  const earlier = entriesOf('names.txt').flatMap(([owner, names]) => names.map((name) => ({ owner, name })));
  expect(earlier.length).toBeGreaterThan(3000);
  expect(earlier.filter(({ owner, name }) => !today.get(owner)?.has(name))).toEqual([]);
});
