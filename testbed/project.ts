import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { World } from './world.ts';

/** An application's folder with the given files, inside the world's. */
export function projectFolder(world: World, files: Record<string, string> = {}, name = 'project'): string {
  const folder = join(world.folder, name);
  mkdirSync(folder, { recursive: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

/** The same for a Node.js app that really runs. It can import this checkout's packages, such as ioredis. */
export function nodeProject(world: World, files: Record<string, string>): string {
  const folder = projectFolder(world, files);
  symlinkSync(join(import.meta.dirname, '../node_modules'), join(folder, 'node_modules'));
  return folder;
}
