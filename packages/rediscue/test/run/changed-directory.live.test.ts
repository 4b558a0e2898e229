import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { runCommand } from '../run.ts';

async function savedServer(world: World) {
  const server = await startServer(world, { config: { 'enable-protected-configs': 'yes', save: '3600 1' } });
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`,
    'rediscue.yaml': 'diagnose:\n  budget: 60s\n',
  });
  const other = join(server.folder, 'other');
  mkdirSync(other);
  await server.call('SET', 'order:1', 'paid');
  await server.call('SAVE');
  return { server, other, run: (...words: string[]) => runCommand(world, words, { folder }) };
}

test.each(['dir', 'dbfilename'])('a restart is refused after a change of %s', async (name) => {
  await using world = new World();
  const { server, other, run } = await savedServer(world);
  await server.call('CONFIG', 'SET', name, name === 'dir' ? other : 'shell.php');
  expect((await run('run', 'restart-redis', '--dry-run')).stderr).toContain('run/not-possible');
});

test('the printed way back keeps the only copy of deleted keys', async () => {
  await using world = new World();
  const { server, other, run } = await savedServer(world);
  await server.call('CONFIG', 'SET', 'dir', other);
  await server.call('FLUSHALL');
  const { rootCauses } = JSON.parse((await run('diagnose', '--json')).stdout) as Report;
  const commands = rootCauses.find(({ code }) => code === 'persistence/directory-changed')?.remedies[0]?.commands;
  execFileSync('sh', ['-c', commands?.join('\n') ?? 'false']);
  const data = join(server.folder, 'data');
  const hasOrder = (name: string) => readFileSync(join(data, name), 'latin1').includes('order:1');
  await expect.poll(() => hasOrder('dump.rdb'), { timeout: 30_000 }).toBe(false);
  expect(readdirSync(data).some(hasOrder)).toBe(true);
});
