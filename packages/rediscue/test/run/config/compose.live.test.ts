import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { can, projectFolder, startEngine, World } from '../../../../../testbed/index.ts';
import { callInGroup, runCommand } from '../../run.ts';
import { composeUp, onMachineOf } from '../docker-compose.ts';

const isPossible = (can('containers') && can('compose')) || process.env.CI !== undefined;
const compose = `version: '3'
services:
  cache:
    image: docker.io/library/redis:7.0
    command: ['--maxmemory', '50mb', '--protected-mode', 'no']
    ports: ['127.0.0.1:6379:6379']
`;

test.skipIf(!isPossible)('the command of a compose service says what its running server was set to', async () => {
  await using world = new World();
  const engine = await startEngine(world);
  // No image can be pulled here, and its name says that it is a Redis.
  await engine.podman('tag', 'rediscue-test:1', 'docker.io/library/redis:7.0');
  const folder = projectFolder(world, { 'docker-compose.yml': compose, '.env': 'REDIS_URL=redis://127.0.0.1:6379\n' });
  const file = join(folder, 'docker-compose.yml');
  await composeUp(world, engine, folder);
  const config = (...args: string[]) =>
    runCommand(world, callInGroup('config', args), {
      folder,
      through: onMachineOf(engine),
      environment: engine.seen.env,
    });

  const applied = await config('apply', 'maxmemory=80mb', 'maxmemory-policy=allkeys-lru', '--yes');
  expect(applied, applied.stderr + applied.stdout).toMatchObject({ status: 0 });
  expect(readFileSync(file, 'utf8')).toBe(
    compose.replace(`'--maxmemory', '50mb'`, `'--maxmemory-policy', 'allkeys-lru', '--maxmemory', '80mb'`),
  );
  expect(await config('drift')).toMatchObject({ status: 0, stdout: expect.stringContaining('runs with what') });
  const rolledBack = await config('undo', '--yes');
  expect(rolledBack, rolledBack.stdout).toMatchObject({ status: 0 });
  expect(readFileSync(file, 'utf8')).toBe(compose);
});
