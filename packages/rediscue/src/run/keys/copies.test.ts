import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { newCopy, savedIn } from './copies.ts';

test('a copy is found after the project was moved', async () => {
  await using world = new World();
  const named = (name: string) => ({ project: join(world.folder, name), folder: join(world.folder, name, 'run') });
  const copy = { file: 'keys.resp', in: 'run' } as const;
  mkdirSync(named('old').folder, { recursive: true });
  {
    await using file = await newCopy(copy, named('old'), Buffer.from('a'));
    await file.add(Buffer.from('b'));
  }
  renameSync(named('old').project, named('new').project);
  expect(await text((await savedIn(copy, named('new')).next()).value)).toBe('ab');
});

test("the unused end of a copy doesn't count, unless the machine has restarted", async () => {
  await using world = new World();
  const folders = { project: world.folder, folder: world.folder };
  const copy = { file: 'keys.resp', in: 'run' } as const;
  const saved = async () => text((await savedIn(copy, folders).next()).value);
  const path = join(world.folder, copy.file);
  {
    await using file = await newCopy(copy, folders, Buffer.from('a'));
    await file.add(Buffer.from('bcd'));
    file.setUnused(2);
    // As after `kill -9`.
    expect(await saved()).toBe('ab');
    writeFileSync(`${path}.used`, '1000 2\n');
    expect(await saved()).toBe('abcd');
  }
  expect(readFileSync(path, 'utf8')).toBe('ab');
});
