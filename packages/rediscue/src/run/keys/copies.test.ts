import { mkdirSync, renameSync } from 'node:fs';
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
