import { copyFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startServer, World } from '../../../testbed/index.ts';
import { runCommand } from './run.ts';

test("`keys` reads a target whose name looks like a backup's, and `--diff` names the database", async () => {
  await using world = new World();
  const server = await startServer(world);
  writeFileSync(join(world.folder, 'rediscue.yaml'), `targets:\n  redis_prod_eu: redis://127.0.0.1:${server.port}\n`);
  for (const file of ['before.rdb', 'after.rdb']) {
    await server.call('EVAL', `redis.call('SELECT', 3) redis.call('SET', 'user:${file}', 1)`, '0');
    await server.call('SAVE');
    copyFileSync(join(server.folder, 'data', 'dump.rdb'), join(world.folder, file));
  }
  expect(await runCommand(world, ['keys', '--target', 'redis_prod_eu'])).toMatchObject({ status: 0 });
  expect((await runCommand(world, ['keys', '--diff', 'before.rdb', 'after.rdb'])).stdout).toContain('database 3');
});

test('a forensic copy has an ACL file with a relative path', async () => {
  await using world = new World();
  writeFileSync(join(world.folder, 'people.acl'), 'user default on nopass ~* &* +@all\n');
  const { port } = await startServer(world, { config: { aclfile: '../../people.acl' } });
  const words = ['run', 'forensic-copy', '--target', `redis://127.0.0.1:${port}`, '--yes'];
  expect(await runCommand(world, words)).toMatchObject({ status: 0 });
  expect(readdirSync(join(world.folder, '.rediscue'), { recursive: true }).join('\n')).toContain('users.acl');
});
