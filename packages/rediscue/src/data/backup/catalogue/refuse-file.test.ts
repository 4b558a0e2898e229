import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { storeBackup } from '../stored.fixture.ts';
import { existingStore } from '../stores/chosen-store.ts';
import { refuseFile } from './refuse-file.ts';

it('says what a path is that was named instead of a backup', async () => {
  await using world = new World();
  const id = storeBackup(join(world.folder, 'store'), 1);
  writeFileSync(join(world.folder, 'dump.rdb'), 'REDIS0010');
  for (const text of ['latest', id.slice(-6), `store/${id}/`]) await refuseFile(text, world);
  await expect(refuseFile('dupm.rdb', world)).rejects.toMatchObject({
    code: 'backup/unknown',
    exit: 2,
    message: expect.stringContaining("doesn't exist"),
  });
  await expect(refuseFile('dump.rdb', world)).rejects.toHaveProperty('hint', expect.stringMatching(/keys dump.rdb$/));
  await expect(refuseFile('store', world)).rejects.toHaveProperty('hint', expect.stringMatching(/--store store$/));
});

it("doesn't take the folder of one backup for an empty store", async () => {
  await using world = new World();
  const { folder } = world;
  const id = storeBackup(folder, 1);
  const surroundings = { folder, environment: {}, signal: new AbortController().signal };
  await expect(existingStore(join(folder, id), surroundings as never)).rejects.toMatchObject({
    code: 'cli/bad-value',
    hint: expect.stringContaining(`rediscue backup show ${id} --store ${folder}`),
  });
});
