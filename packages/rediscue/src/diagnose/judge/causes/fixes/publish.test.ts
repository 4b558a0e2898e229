import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { projectView } from '../../view.ts';
import { publishing } from './publish.ts';

test.each([
  ['expose: [6379]', 'add `ports: ["127.0.0.1:6379:6379"]` to redis'],
  ['ports: ["8001:8001"]', 'add `"127.0.0.1:6379:6379"` to the `ports` of redis'],
  ['ports: ["6379"]', 'change `6379` to `127.0.0.1:6379:6379`'],
  ['ports: ["6379"]\n    expose: [6379]', 'change `6379` to `127.0.0.1:6379:6379`'],
  ['ports: [":6379"]', 'change `:6379` to `127.0.0.1:6379:6379`'],
  ['ports: ["0:6379"]', 'change `0:6379` to `127.0.0.1:6379:6379`'],
  ['ports: ["10.0.0.5::6379"]', 'change `10.0.0.5::6379` to `10.0.0.5:6379:6379`'],
  ['ports: ["${HOST_PORT}:6379"]', 'change `${HOST_PORT}:6379` to `127.0.0.1:${HOST_PORT:-6379}:6379`'],
  ['ports: [{ target: 6379 }]', 'replace that entry of `ports` with `"127.0.0.1:6379:6379"`'],
])('with %j, %s', async (lines, how) => {
  const files = filesOf({ 'compose.yaml': `services:\n  redis:\n    image: redis:8\n    ${lines}\n` });
  const { programs } = projectView(await factsOfFiles(files));
  expect(programs.map((server) => publishing(server, 6379).how)).toEqual([how]);
});
