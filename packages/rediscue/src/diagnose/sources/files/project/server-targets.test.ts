import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './model.ts';
import { readersFor } from './readers.ts';

test.each([
  ['restart: always', ['redis://store:6379']],
  ['command: --port 7000 --requirepass k3Pq9vXw', ['redis://:***@store:7000']],
  ['entrypoint: [sh, /start.sh]', []],
  ['command: redis-cli -h other ping', []],
  ['command: redis-server /etc/unknown.conf', []],
  ['command: redis-server --cluster-enabled yes', []],
  ['command: redis-server --replicaof other 6379', []],
])('a service with `%s` is a target only if it is a plain server with known settings', async (line, names) => {
  const files = filesOf({ 'compose.yaml': `services:\n  store:\n    image: redis:8\n    ${line}\n` });
  const { serverTargets = [] } = projectModel(files, await readersFor(files.paths));
  expect(serverTargets.map(({ target }) => target.fact.name)).toEqual(names);
});
