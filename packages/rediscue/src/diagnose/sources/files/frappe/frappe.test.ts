import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const compose =
  'services:\n  redis:\n    image: redis:7\n  frappe:\n    image: frappe/bench:latest\n    command: bash /workspace/init.sh\n' +
  '    volumes: [".:/workspace"]\n';
const found = async (script: string) =>
  (await foundInFiles({ 'compose.yml': compose, 'init.sh': script }, /^config\//)).map((each) =>
    each.split(' ').slice(0, 2).join(' '),
  );

test.each([
  ['bench set-redis-cache-host redis:6379\nbench set-redis-queue-host redis:6379\n', ['invalid-url init.sh:1']],
  ['cd x && bench set-config -g redis_cache "redis:6379"\n', ['invalid-url init.sh:1']],
  ['bench set-config -g redis_queue redis://localhost:6379\n', ['localhost-in-container init.sh:1']],
  ['bench set-redis-cache-host redis://redis:6379\nbench set-config -g redis_queue redis://redis:6379\n', []],
  ['bench set-redis-cache-host "$REDIS"\nbench set-mariadb-host mariadb\n# bench set-redis-cache-host x:1\n', []],
])('%j', async (script, expected) => {
  expect(await found(script)).toEqual(expected.map((each) => `config/${each}`));
});
