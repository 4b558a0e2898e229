import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { projectFolder } from './project-folder.ts';

const world = new World();
afterAll(() => world.end());
const at = (path: string) => join(world.folder, path);
for (const path of ['code/shop/src', 'code/shop/data', 'code/shop-2']) mkdirSync(at(path), { recursive: true });
writeFileSync(at('code/shop/package.json'), '{}');

test.each([
  ['code/shop', 'code/shop/data', true],
  ['code/shop/src', 'code/shop', true],
  ['code/shop', 'code/shop-2', false],
  ['code/shop', 'code', false],
  ['code', 'code/shop', false],
])('from %s, what runs in %s is of the project: %s', (folder, path, isOwn) => {
  expect(projectFolder(at(folder)).has(at(path))).toBe(isOwn);
});
