import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { can, startServer, World } from '../../../../../../testbed/index.ts';
import { assertUnused } from './running-server.ts';

it.runIf(can('mounts'))('a server is seen in its folder, whatever that is called where it runs', async () => {
  await using world = new World();
  // As a container has a volume.
  const through = ['unshare', '-m', 'sh', '-c', 'mount --bind data /mnt && exec "$@"', 'sh'];
  const server = await startServer(world, { through, args: ['--dir', '/mnt'] });
  const folder = join(server.folder, 'data');
  await expect(assertUnused(folder)).rejects.toMatchObject({
    code: 'backup/folder-in-use',
    message: expect.stringContaining(`process ${server.pid}`),
  });
  // A client that somebody left open there is no server.
  await symlink('/bin/sh', join(server.folder, 'redis-cli'));
  const client = spawn(join(server.folder, 'redis-cli'), ['-c', 'echo; read line'], { cwd: server.folder });
  await once(client.stdout, 'data');
  await assertUnused(server.folder).finally(() => client.kill());
  await server.stop();
  await assertUnused(folder);
  await assertUnused(join(folder, 'missing'));
});

it.each(['keydb-server', 'redis6-server'])('%s is a server too', async (name) => {
  await using world = new World();
  await symlink('/bin/sh', join(world.folder, name));
  const server = spawn(join(world.folder, name), ['-c', 'echo; read line'], { cwd: world.folder });
  await once(server.stdout, 'data');
  const checked = assertUnused(world.folder).finally(() => server.kill());
  await expect(checked).rejects.toMatchObject({ code: 'backup/folder-in-use' });
});
