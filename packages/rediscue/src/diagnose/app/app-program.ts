import { delimiter, resolve } from 'node:path';
import { findProgram } from '../../common/find-program.ts';

const projectFolders = ['node_modules/.bin', '.venv/bin', 'venv/bin', 'vendor/bin'];

/** The PATH on which a program is found: as it is, or with a folder of the project's packages first. Null if none. */
export async function pathWith(program: string, path: string, cwd: string): Promise<string | null> {
  const absolute = path.split(delimiter).map((folder) => resolve(cwd, folder));
  if (await findProgram(program, absolute.join(delimiter))) return path;
  for (const folder of projectFolders.map((each) => resolve(cwd, each)))
    if (await findProgram(program, folder)) return `${folder}${delimiter}${path}`;
  return null;
}
