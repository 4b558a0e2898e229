import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { startWithModule } from './with-modules.ts';

vi.setConfig({ testTimeout: 180_000 });

it('names the search indexes that a backup lacks, and that a restore or its undo deletes', async () => {
  await using world = new World();
  const { server, url } = await startWithModule(world, ([name]) => (name === 'FT._LIST' ? ['KEYS', 'idx:*'] : null));
  const run = (...args: string[]) => runCommand(world, args);
  const backup = async (...args: string[]) => (await run('backup', ...args, '--store', 'store')).stdout;
  const restore = (flag: string) => backup('restore', 'latest', '--to', url, flag);
  await server.call('SET', 'k', '1');
  expect(await backup('create', url)).not.toContain('search index');
  expect(await restore('--dry-run')).not.toContain('search index');

  await server.call('SET', 'idx:shop', '1');
  expect(await restore('--dry-run')).toMatch(/1 search index \(idx:shop\).*undo/s);
  const runbook = await run('run', 'restore-backup', '--target', url, '--set', 'store=store', '--dry-run');
  expect(runbook.stdout).toContain('idx:shop');
  const restored = await restore('--yes');
  expect(restored).toContain('deleted 1 search index (idx:shop)');

  await server.call('SET', 'idx:new', '1');
  expect(await backup('create', url)).toMatch(/Not saved: search indexes.*idx:new/s);
  expect(await restore('--dry-run')).toMatch(/Not in the backup: search indexes.*idx:new/s);
  const undo = ['undo', /rediscue undo (\S+)/.exec(restored)?.[1] ?? '', '--yes'];
  const refused = await run(...undo);
  expect(refused.stdout + refused.stderr).toContain('idx:new');
  expect(await server.call('EXISTS', 'idx:new')).toBe(1);
  expect((await run(...undo, '--accept-data-loss')).stdout).toMatch(/idx:new.*Not\s+in\s+the\s+backup.*idx:shop/s);
});

it('counts the indexes of Valkey Search in a file, and not its other sections', async () => {
  await using world = new World();
  const to = `redis://127.0.0.1:${(await startServer(world)).port}`;
  const plan = async (...sections: string[]) => {
    // Data of the module type Vk-Search. Then the key `k`.
    const module = `f781564f9279aadc840102020201020${sections.length}${sections.join('')}00`;
    const body = Buffer.from(`${module}00016b0176ff${'0'.repeat(16)}`, 'hex');
    writeFileSync(join(world.folder, 'dump.rdb'), Buffer.concat([Buffer.from('REDIS0009'), body]));
    return (await runCommand(world, ['backup', 'restore', 'dump.rdb', '--to', to, '--dry-run'])).stdout;
  };
  const metadata = '050408022200';
  // Its schema, the header of its content, and the empty chunk that ends it.
  const index = '0506080110011a00' + '050408011200' + '0500';
  expect(await plan(metadata)).not.toContain('search index');
  expect(await plan(index, metadata, index)).toContain('2 search indexes');
});
