import { statfs } from 'node:fs/promises';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { freeMemoryForUs } from '../../../common/os/memory.ts';
import { bytes } from '../../../common/text/bytes.ts';
import { backupErrors } from '../../backup/errors.ts';
import type { Manifest } from '../../backup/format/manifest.ts';
import { archiveErrors } from '../errors.ts';
import type { Route } from '../format/lineage.ts';
import { namesOf, type ReplayRequest, replayed } from '../replay/index.ts';

/** A restore to the end of the archive, into a scratch server. */
export interface Rehearsal {
  /** How many keys that server had then. */
  keys: number;
  durationMs: number;
  server: string;
}

export interface RehearsalRequest extends Omit<ReplayRequest, 'route'> {
  manifest: Manifest;
  routes: readonly Route[];
  /** Memory that a server of the target uses, where it is known. */
  usedBytes: number | null;
}

/** Replays the archive, as a restore would. Throws `archive/no-room`, and what a restore would throw. */
async function rehearse({ manifest, routes, usedBytes, ...request }: RehearsalRequest): Promise<Rehearsal> {
  await assertRoom(manifest, usedBytes, request.scratch);
  const started = performance.now();
  const usualName = await namesOf(request.readable, manifest, request.usualName, request.signal);
  const done = { keys: 0, server: '' };
  // One after the other: each needs the memory of its data.
  for (const route of routes) {
    await using server = await replayed({ ...request, route, usualName });
    done.keys += await server.keys();
    done.server = await server.describe();
  }
  return { ...done, durationMs: Math.round(performance.now() - started) };
}

/** Not the archive is the problem, but this machine: another backup would not help. */
const unfit: readonly string[] = [archiveErrors.table.noRoom.code, backupErrors.table.moduleMissing.code];

/** The same, but an unfit machine is a result: the reason is returned. */
export const rehearseIfRoom = (request: RehearsalRequest): Promise<Rehearsal | string> =>
  rehearse(request).catch((error: unknown) => {
    if (isRediscueError(error) && unfit.includes(error.code)) return error.message;
    throw error;
  });

/** A key's overhead in memory. This is a rough value, as it differs by type. */
const keyBytes = 100;
/** A snapshot has compressed texts, and what was written since is added. */
const growth = 1.5;

/** Memory and disk space that the largest part needs. */
export function neededFor({ shards }: Pick<Manifest, 'shards'>, usedBytes: number | null) {
  const disk = Math.max(0, ...shards.map(({ sourceBytes }) => sourceBytes));
  const memory = Math.max(0, ...shards.map(({ sourceBytes, keys }) => growth * sourceBytes + keyBytes * keys));
  return { disk, memory: Math.round(Math.max(memory, usedBytes ?? 0)) };
}

async function assertRoom(manifest: Manifest, usedBytes: number | null, scratch: string): Promise<void> {
  const needed = neededFor(manifest, usedBytes);
  const memory = freeMemoryForUs();
  const { bavail, bsize } = await statfs(scratch);
  if (needed.memory > memory)
    throw archiveErrors.noRoom({ needed: bytes(needed.memory), what: 'memory', free: bytes(memory) });
  if (needed.disk > bavail * bsize)
    throw archiveErrors.noRoom({
      needed: bytes(needed.disk),
      what: `disk space in ${scratch}`,
      free: bytes(bavail * bsize),
    });
}
