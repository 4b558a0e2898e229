import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

test("the guard's own refused questions are no errors of clients", async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { user: `app on >${password} ~* &* +@all -@admin` } });
  await server.call('SET', 'cache:1', 'page');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://app:${password}@127.0.0.1:${server.port}\n` });
  const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  const { status, stdout, stderr } = await runCommand(world, ['keys', 'delete', 'cache:*', '--yes'], options);
  expect(status, stdout + stderr).toBe(0);
  expect(await server.call('DBSIZE')).toBe(0);
});
