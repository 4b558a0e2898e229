import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { presentName } from './kept-file.ts';

it("finds deleted keys by the first release's name, and never guesses among several files", async () => {
  await using world = new World();
  const { folder } = world;
  const [first, any] = ['deleted-keys/20261218T031500Z.resp', 'deleted-keys-*.resp'];
  mkdirSync(join(folder, 'deleted-keys'));
  writeFileSync(join(folder, first), '');
  expect(await presentName(any, folder)).toBe(first);
  writeFileSync(join(folder, 'deleted-keys/20261219T031500Z.resp'), '');
  expect(await presentName(any, folder)).toBe(any);
  const old = first.replace('/', '-');
  expect(await presentName(old, folder)).toBe(first);
  writeFileSync(join(folder, old), '');
  expect(await presentName(old, folder)).toBe(old);
});
