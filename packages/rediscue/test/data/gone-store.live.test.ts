import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { unattendedContext } from '../../src/common/command/context.ts';
import { goneFolder } from '../../src/data/backup/stores/known-folder.ts';
import { backUp } from '../../src/data/commands/backup-create.ts';

test.skipIf(!existsSync('/dev/shm'))('a store whose disk is gone is no new store', async () => {
  await using world = new World();
  const { folder } = world;
  const { port } = await startServer(world);
  const [store, disk] = [join(folder, 'backups'), mkdtempSync('/dev/shm/disk-')];
  world.defer(() => rmSync(disk, { recursive: true }));
  const context = unattendedContext({ folder, environment: { HOME: folder }, signal: AbortSignal.timeout(60_000) });
  const create = () => backUp({ target: `redis://127.0.0.1:${port}`, store, recipients: [] }, context);
  symlinkSync(disk, store);
  const { manifest } = await create();
  // Some people move each backup off the machine.
  rmSync(join(store, manifest.id), { recursive: true });
  await create();
  unlinkSync(store);
  await expect(create()).rejects.toMatchObject({ code: 'store/gone' });
  mkdirSync(store);
  await expect(create()).rejects.toMatchObject({ code: 'store/gone' });
  expect(readdirSync(store)).toEqual([]);
  rmSync((await goneFolder(store, context))?.record ?? '');
  await create();
  // Others delete the whole folder after each upload.
  rmSync(store, { recursive: true });
  await create();
});
