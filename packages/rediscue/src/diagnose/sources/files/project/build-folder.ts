import { type Dirent, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDockerfile } from '../dockerfile/names.ts';

const maxFolders = 64;
const maxDepth = 3;

/**
 * Files below a folder named `build` that say how the project's images are made, with those beside them: in Go projects
 * they are in `build/package`. Everything else there was built. Empty where the project's `.gitignore` names the
 * folder.
 */
export function imageFilesIn(folder: string, root: string, isIgnored: (path: string) => boolean): string[] {
  if (isIgnored(folder)) return [];
  const found: string[] = [];
  let level = [folder];
  for (let depth = 0, seen = 0; depth <= maxDepth && level.length > 0; depth += 1) {
    const below: string[] = [];
    for (const path of level.slice(0, maxFolders - seen)) {
      seen += 1;
      const entries = entriesOf(join(root, path));
      const files = entries.filter((entry) => entry.isFile()).map(({ name }) => `${path}/${name}`);
      if (files.some(isDockerfile)) found.push(...files);
      below.push(...entries.filter((entry) => entry.isDirectory()).map(({ name }) => `${path}/${name}`));
    }
    level = below;
  }
  return found;
}

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
