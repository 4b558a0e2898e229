import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '../../common/files/whole-file.ts';
import { isRunning, ownIdentity, ticksOf } from '../../common/os/identity.ts';
import { ticksPerSecond } from '../../common/os/proc.ts';
import { storeErrors } from './errors.ts';
import { Database, failureOf } from './sqlite/index.ts';

interface Owner {
  pid: number;
  /** In ms since the machine started, whatever its clock says: another process may get the same number later. */
  startedAt: number | null;
  /** Identifies it where there is no /proc. */
  mark?: string;
  /** How it locks the file. Up to 0.6.0, an agent on an older Node.js used WebAssembly. */
  engine: 'built-in' | 'webassembly';
}

const fileOf = (folder: string) => join(folder, 'agent.json');

/** The agent that writes to the folder; null when it has ended, however it did. */
export function ownerOf(folder: string): Owner | null {
  const owner = lastOwnerOf(folder);
  if (owner === null) return null;
  return isRunning({ ...owner, started: owner.startedAt === null ? '' : ticksOf(owner.startedAt) }) ? owner : null;
}

function lastOwnerOf(folder: string): Owner | null {
  try {
    return JSON.parse(readFileSync(fileOf(folder), 'utf8'));
  } catch {
    return null;
  }
}

/**
 * Makes this process the only one that writes to the folder, until it calls what it gets. When it is killed, the kernel
 * removes the lock. That also keeps out an agent in another container, whose process cannot be seen from here.
 */
export async function claim(folder: string): Promise<() => void> {
  const running = ownerOf(folder);
  if (running !== null && running.pid !== process.pid) throw storeErrors.inUse({ folder, pid: running.pid });
  const file = join(folder, 'agent.lock');
  closeSync(openSync(file, 'a', 0o600));
  const lock = new Database(file);
  try {
    lock.exec('PRAGMA busy_timeout = 0; PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
  } catch (error) {
    lock.close();
    if (failureOf(error) !== 'locked') throw error;
    throw storeErrors.inUse({ folder, pid: lastOwnerOf(folder)?.pid ?? null }, { cause: error });
  }
  const { started, ...identity } = ownIdentity(folder);
  const startedAt = started === '' ? null : (Number(started) / ticksPerSecond) * 1000;
  const owner: Owner = { ...identity, startedAt, engine: 'built-in' };
  // On a full disk the lock alone has to do.
  await writeWhole(fileOf(folder), `${JSON.stringify(owner)}\n`).catch(() => undefined);
  return () => {
    rmSync(fileOf(folder), { force: true });
    lock.close();
  };
}
