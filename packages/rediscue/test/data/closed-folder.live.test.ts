import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

test('a restore into a closed folder asks for sudo before it changes anything', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('SET', 'a', '1');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  // File modes don't stop root otherwise.
  const through = process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override,-dac_read_search'] : [];
  const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  expect(await runCommand(world, ['backup', 'create'], options)).toMatchObject({ status: 0 });
  const closed = join(world.folder, 'closed');
  mkdirSync(closed, { mode: 0o400 });
  const restore = ['backup', 'restore', 'latest', '--dir', closed, '--yes'];
  const { stderr } = await runCommand(world, restore, { ...options, through });
  expect(stderr).toMatch(/permission denied[\s\S]*sudo/);
  expect(stderr).not.toContain('stack.json');
});
