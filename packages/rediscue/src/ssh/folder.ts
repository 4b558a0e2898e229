import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';

export interface FolderFile {
  path: string;
  content: Buffer;
  isProgram?: true;
}

/** Where the folder has its Node.js, and our npm package. `common/os/launcher.ts` knows the second one too. */
export const nodePath = 'libexec/node';
export const packagePath = 'libexec/rediscue';

/**
 * The folder that runs wherever it is unpacked, but without its Node.js. The archives of a release have it, and
 * `rediscue ssh` copies it.
 */
export async function folderFiles(): Promise<FolderFile[]> {
  const home = join(import.meta.dirname, import.meta.url.endsWith('.ts') ? '../..' : '..');
  const paths = ['package.json', ...(await Promise.all(['bin', 'dist', 'skills'].map((name) => filesIn(home, name))))];
  const files = paths.flat().map(async (path) => ({
    path: `${packagePath}/${path}`,
    content: await readFile(join(home, path)),
  }));
  const launcher = await readFile(join(home, 'dist/far/rediscue.sh'));
  return [{ path: 'bin/rediscue', content: launcher, isProgram: true }, ...(await Promise.all(files))];
}

async function filesIn(home: string, folder: string): Promise<string[]> {
  const entries = await readdir(join(home, folder), { withFileTypes: true });
  const paths = entries.map((entry) =>
    entry.isDirectory() ? filesIn(home, `${folder}/${entry.name}`) : [`${folder}/${entry.name}`],
  );
  return (await Promise.all(paths)).flat().toSorted();
}
