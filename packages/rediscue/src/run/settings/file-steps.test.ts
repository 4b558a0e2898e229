import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { fileSteps } from './file-steps.ts';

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
])('the whole old value is replaced, and nothing else: %s', async (line, name, value, find, replace) => {
  await using world = new World();
  writeFileSync(join(world.folder, 'settings'), `${line}\n`);
  const { operations } = fileSteps([{ lasting: { by: 'line', file: 'settings', line: 1 }, name, value }], world.folder);
  expect(operations).toMatchObject([{ input: { edits: [{ line: 1, find, replace }] } }]);
});

test('save points add up, so the other lines have to go', async () => {
  await using world = new World();
  writeFileSync(join(world.folder, 'redis.conf'), 'save 900 1\nsave 300 10\n');
  const lasting = { by: 'line', file: 'redis.conf', line: 2 } as const;
  expect(fileSteps([{ lasting, name: 'save', value: '3600 1' }], world.folder).byHand).toEqual([
    'Change redis.conf, line 2, to `save 3600 1` and remove any other `save` lines',
  ]);
});
