import { realpath } from 'node:fs/promises';
import { delimiter } from 'node:path';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { findProgram } from '../../../common/os/find-program.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import type { Verification } from '../format/manifest.ts';
import { type VerifyRequest, verifyBackup } from '../verify.ts';
import { programServing } from './image-program.ts';

const isNotLoaded = (error: unknown): boolean =>
  isRediscueError(error) &&
  [backupErrors.table.notLoadable, backupErrors.table.moduleMissing].some(({ code }) => code === error.code);

/** Every server program in PATH but `tried`, each once, those of the given product first. */
async function otherPrograms(tried: string, software: 'redis' | 'valkey'): Promise<string[]> {
  const names = software === 'redis' ? ['redis-server', 'valkey-server'] : ['valkey-server', 'redis-server'];
  const seen = new Set([await realpath(tried).catch(() => tried)]);
  const programs: string[] = [];
  for (const name of names)
    for (const folder of (process.env.PATH ?? '').split(delimiter).filter(Boolean)) {
      const program = await findProgram(name, folder);
      if (program === null) continue;
      const real = await realpath(program);
      if (!seen.has(real)) programs.push(program);
      seen.add(real);
    }
  return programs;
}

/** Calls `load` with the program, and then with the others while they can't load the data. Throws the first error. */
async function withAny<T>(
  program: string,
  others: () => Promise<(string | null)[]>,
  load: (program: string) => Promise<T>,
): Promise<T> {
  try {
    return await load(program);
  } catch (error) {
    if (!isNotLoaded(error)) throw error;
    for (const other of await others())
      try {
        if (other !== null && other !== program) return await load(other);
      } catch (next) {
        if (!isNotLoaded(next)) throw next;
      }
    throw error;
  }
}

/** Finds the program of a container's image, once that is needed. Null: there is none. */
type FindImage = () => Promise<string | null>;

/** The image of the running container that serves a target. */
export const imageOf =
  (target: Target | null, signal: AbortSignal): FindImage =>
  async () =>
    target && programServing(target, signal);

/** The installed server may be older than the container's, or lack its modules. */
export const withProgramOrImage = <T>(
  program: string,
  image: FindImage,
  load: (program: string) => Promise<T>,
): Promise<T> => withAny(program, async () => [await image()], load);

/**
 * Loads data of `software` with the given program. If that can't, tries the other installed ones: Redis and Valkey
 * don't load each other's snapshots. The last try is the image. Throws the first program's error if none does.
 */
export const withAnyProgram = <T>(
  program: string,
  software: 'redis' | 'valkey',
  image: FindImage,
  load: (program: string) => Promise<T>,
): Promise<T> => withAny(program, async () => [...(await otherPrograms(program, software)), await image()], load);

export const verifyWithAnyProgram = (request: VerifyRequest, image: FindImage): Promise<Verification> =>
  withAnyProgram(request.program, request.backup.manifest.server.software, image, (program) =>
    verifyBackup({ ...request, program }),
  );
