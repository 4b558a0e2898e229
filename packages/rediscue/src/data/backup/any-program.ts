import { realpath } from 'node:fs/promises';
import { delimiter } from 'node:path';
import { isRediscueError } from '../../common/errors.ts';
import { findProgram } from '../../common/find-program.ts';
import type { Target } from '../../redis/target/index.ts';
import { backupErrors } from './errors.ts';
import { programServing } from './image-program.ts';
import type { Verification } from './manifest.ts';
import { type VerifyRequest, verifyBackup } from './verify.ts';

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

/**
 * Verifies a backup with the given program. If that can't load it, tries the other installed ones: Redis and Valkey
 * don't load each other's snapshots. The last try is the image of the container that serves `origin`. Throws the first
 * program's error if none does.
 */
export async function verifyWithAnyProgram(request: VerifyRequest, origin?: Target): Promise<Verification> {
  try {
    return await verifyBackup(request);
  } catch (error) {
    if (!isNotLoaded(error)) throw error;
    const programs = await otherPrograms(request.program, request.backup.manifest.server.software);
    const ofImage = origin && (await programServing(origin, request.signal));
    if (ofImage && ofImage !== request.program) programs.push(ofImage);
    for (const program of programs)
      try {
        return await verifyBackup({ ...request, program });
      } catch (next) {
        if (!isNotLoaded(next)) throw next;
      }
    throw error;
  }
}
