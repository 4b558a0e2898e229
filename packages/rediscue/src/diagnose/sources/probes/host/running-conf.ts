import { dirname } from 'node:path';
import { argumentsOf, commandBytesOf } from '../../../../common/os/proc.ts';
import { type RedisConf, readRedisConf } from '../../files/redis-conf/index.ts';

const upFrom = (folder: string): string[] => [folder, ...(dirname(folder) === folder ? [] : upFrom(dirname(folder)))];

/** Where a server may have been started, the likeliest first. It has moved to its data `folder` since. */
export const startFolders = (file: string, folder: string): string[] => [
  ...new Set([folder, dirname(file), ...upFrom(folder), ...upFrom(dirname(file))]),
];

/** The file of a running server, with its relative includes. `root`: the prefix of a process with a root of its own. */
export async function readRunningConf(file: string, folder: string | null, root = ''): Promise<RedisConf> {
  const read = (from: string) => readRedisConf(root + file, { workingDirectory: root + from });
  for (const from of startFolders(file, folder ?? dirname(file))) {
    const conf = await read(from);
    const isFound = conf.included.length >= conf.lines('include').length;
    if (isFound && conf.problems.every(({ kind }) => kind !== 'include')) return conf;
  }
  return read(folder ?? dirname(file));
}

/**
 * A server overwrites its arguments, but the system still knows their length. True if that is the length of a path to
 * its file. Options may have such a length by chance.
 */
export function isOnlyArgument(file: string, pid: number): boolean {
  const program = argumentsOf(pid)[0]?.split(' ')[0] ?? '';
  // Both end with a zero.
  const bytes = (commandBytesOf(pid) ?? 0) - Buffer.byteLength(program) - 2;
  const parts = file.split('/');
  // Nobody types a long relative path, and each further one would match more options.
  return [parts, parts.slice(-1), parts.slice(-2)].some((path) => Buffer.byteLength(path.join('/')) === bytes);
}
