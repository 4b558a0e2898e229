import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { Emergency } from './emergency.ts';

test('with `user default off`, the rights in the file decide about a restart', async ({ skip }) => {
  await using world = new World();
  const emergency = new Emergency(world);
  const password = world.secret();
  const server = await startServer(world, {
    config: { appendonly: 'yes', user: ['default off', `app on >${password} ~* &* +@all`] },
    login: { username: 'app', password },
  });
  if (!(await (await server.client()).info('redis_version'))?.startsWith('7.0')) skip('It needs Redis 7.0.');
  writeFileSync(join(world.folder, 'project/.env'), `REDIS_URL=redis://app:${password}@127.0.0.1:${server.port}\n`);
  await server.call('ACL', 'SETUSER', 'default', '~*', '+@all');
  expect(await emergency.refusal('restart-redis')).toContain(`to the end of ${server.configFile}`);

  await server.call('ACL', 'SETUSER', 'default', 'reset');
  const text = readFileSync(server.configFile, 'utf8');
  writeFileSync(server.configFile, text.replace('default off', 'default off ~* +@read'));
  expect(await emergency.refusal('restart-redis')).toContain(`to the end of ${server.configFile}`);
  writeFileSync(server.configFile, text.replace('default off', 'default off ~* &* +@all'));
  const planned = await runCommand(world, ['run', 'restart-redis', '--dry-run'], {
    folder: join(world.folder, 'project'),
    environment: { DOCKER_HOST: 'unix:///nonexistent' },
  });
  expect(planned.status, planned.stderr).toBe(0);
});
