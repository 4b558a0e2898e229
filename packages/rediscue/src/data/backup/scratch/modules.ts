import { readdir, realpath } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { containerIn, modulesFile } from './image-program.ts';

/** Folders beside that of the program, and their files that are modules. */
const places = [
  // Redis 8: /usr/bin and /usr/lib/redis/modules, also below /usr/local.
  { folder: '../lib/redis/modules', isModule: /\.so$/ },
  // Redis Stack: /opt/redis-stack/bin and /opt/redis-stack/lib, which has libraries of its modules, too.
  { folder: '../lib', isModule: /^re(dis|json)\w*\.so$/ },
] as const;

/** The modules that were installed with a server. Its program alone does not load them: a start script does. */
async function modulesBeside(program: string): Promise<string[]> {
  const real = await realpath(program).catch(() => program);
  for (const from of new Set([dirname(program), dirname(real)]))
    for (const { folder, isModule } of places) {
      const path = join(from, folder);
      const files = (await readdir(path).catch(() => [])).filter((name) => isModule.test(name)).toSorted();
      if (files.length > 0) return files.map((name) => join(path, name));
    }
  return [];
}

/**
 * The lines of a redis.conf that load these modules; empty if there are none. Use them only for data that needs them:
 * some modules write into every snapshot, which other servers then can't load.
 */
export const moduleLines = async (program: string): Promise<string> =>
  containerIn(program) !== null
    ? `include ${modulesFile}\n`
    : (await modulesBeside(program)).map((file) => `loadmodule "${file}"\n`).join('');
