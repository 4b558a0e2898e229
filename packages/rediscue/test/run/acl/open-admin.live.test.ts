import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

test.each([
  { name: 'is used if the default user is open', app: '-@admin', rules: ['on'] },
  { name: 'is ignored if the default user is off', app: '+@admin', rules: ['off'] },
  { name: 'is ignored if the default user has few rights', app: '+@admin', rules: ['-config'] },
])('REDIS_ADMIN_URL without a password $name', async ({ app, rules }) => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { user: `app on >${password} ~* &* +@all ${app}` } });
  await server.call('ACL', 'SETUSER', 'default', ...rules);
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://app:${password}@127.0.0.1:${server.port}\n` });
  const environment = { REDIS_ADMIN_URL: `redis://127.0.0.1:${server.port}`, DOCKER_HOST: 'unix:///nonexistent' };
  const apply = ['config', 'apply', 'maxmemory-samples=7', '--yes'];
  const { status, stdout, stderr } = await runCommand(world, apply, { folder, environment });
  expect(status, stdout + stderr).toBe(0);
});
