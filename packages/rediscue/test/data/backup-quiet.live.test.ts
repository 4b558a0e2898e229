import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { storeBackup } from '../../src/data/backup/stored.fixture.ts';
import { runCommand } from '../run.ts';

it("--quiet doesn't hide an emptied server or a damaged backup from cron", async () => {
  await using world = new World();
  const { port } = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  const [target, store] = [`redis://127.0.0.1:${port}`, join(world.folder, 'store')];
  const run = async (...words: string[]) =>
    (await runCommand(world, ['backup', ...words, '--store', store, '--quiet'])).stdout;
  expect(await run('create', target)).toBe('');
  storeBackup(store, 1, { target, parts: [500] });
  expect(await run('create', target)).toContain('this backup is empty');
  truncateSync(join(store, storeBackup(store, 0, { target }), 'shard-1.rdb.zst'), 1);
  expect(await run('verify', 'latest')).toContain('is damaged');
});
