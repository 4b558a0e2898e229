import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { fileSteps } from './file-steps.ts';

const alone = async (): Promise<string[]> => [];

async function stepsFor(file: string, text: string, name: string, value: string) {
  await using world = new World();
  writeFileSync(join(world.folder, file), `${text}\n`);
  return await fileSteps([{ lasting: { by: 'line', file, line: 1 }, name, value }], world.folder, alone);
}

test.each([
  ['save 3600 1 300 100', 'save', '', 'save 3600 1 300 100', 'save ""'],
  ['save 3600 1\r', 'save', '', 'save 3600 1', 'save ""'],
  ['bind 10.0.0.7 -::1', 'bind', '127.0.0.1', 'bind 10.0.0.7 -::1', 'bind 127.0.0.1'],
  ['CMD redis-server --hz 10 --save 60 1', 'hz', '20', 'hz 10', 'hz 20'],
  ['RUN echo hz 10 >> redis.conf', 'hz', '20', 'hz 10', 'hz 20'],
  ['hz 10 # the default', 'hz', '20', 'hz 10', 'hz 20'],
  ['CMD redis-server --repl-timeout 60 --timeout 0', 'timeout', '300', 'timeout 0', 'timeout 300'],
  [
    'notify-keyspace-events Eg$x',
    'notify-keyspace-events',
    'Kl',
    'notify-keyspace-events Eg$x',
    'notify-keyspace-events Kl',
  ],
])('in a file of another kind, only the old value is replaced: %s', async (line, name, value, find, replace) => {
  const { operations } = await stepsFor('settings.yaml', line, name, value);
  expect(operations).toMatchObject([{ input: { edits: [{ line: 1, find, replace }] } }]);
});

test('save points add up, so all their lines are replaced', async () => {
  const { operations } = await stepsFor('redis.conf', 'save 900 1\nhz 5\nSAVE 300 10', 'save', '');
  expect(operations).toMatchObject([
    { input: { settings: [{ from: ['save 900 1', 'SAVE 300 10'], lines: ['save ""'] }] } },
  ]);
});

test('a template is left to a person', async () => {
  const { byHand } = await stepsFor('redis.conf', 'hz {{ hz }}', 'hz', '20');
  expect(byHand).toEqual(['Change redis.conf, line 1, to `hz 20`']);
});

test("a setting isn't saved without its partner", async () => {
  await using world = new World();
  writeFileSync(join(world.folder, 'compose.yaml'), 'services:\n  redis:\n    command: --appendonly yes --save ""\n');
  const lasting = { by: 'command', file: 'compose.yaml', service: 'redis', program: null } as const;
  const wishes = Object.entries({ appendonly: 'no', save: '60 1', hz: '20' }).map(([name, value]) => ({
    lasting,
    name,
    value,
  }));
  const { operations, refused } = await fileSteps(wishes, world.folder, alone);
  expect(refused.map(({ name }) => name)).toEqual(['appendonly', 'save']);
  expect(operations).toMatchObject([{ input: { edits: [{ replace: '--hz 20 --appendonly' }] } }]);
});
