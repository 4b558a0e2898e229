import { randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hideFolder } from '../../common/files/keep-private.ts';
import type { Acknowledger } from '../on-call/acknowledged.ts';

/** The agent's own folder in a project: what it remembers, and its token. */
export const homeOf = (project: string): string => join(project, '.rediscue', 'watch');

/** Makes it where it is missing. Nothing in it is committed by accident. */
export async function prepareHome(project: string): Promise<string> {
  const home = homeOf(project);
  await mkdir(home, { recursive: true, mode: 0o700 });
  hideFolder(home);
  return home;
}

/** An acknowledgement from the command line. If the agent isn't running, it reads this at its next start. */
export interface Acknowledgement {
  id: string;
  /** Null: an earlier release wrote it. */
  by: Acknowledger | null;
  /** When it was written. */
  at: number;
}

/** A file for each incident. */
const inbox = (home: string): string => join(home, 'acknowledged');

export async function acknowledge(home: string, id: string, by: Acknowledger): Promise<void> {
  // Root may write what another user's agent reads. The folder around it keeps everybody else out.
  await mkdir(inbox(home), { recursive: true, mode: 0o755 });
  const whole = join(home, randomUUID());
  await writeFile(whole, JSON.stringify(by), { mode: 0o644 });
  await rename(whole, join(inbox(home), id));
}

export async function acknowledged(home: string): Promise<Acknowledgement[]> {
  const ids = await readdir(inbox(home)).catch(() => []);
  const read = ids.map(async (id) => {
    const file = join(inbox(home), id);
    const written = await stat(file).catch(() => null);
    return written && { id, by: await readBy(file), at: Math.floor(written.mtimeMs) };
  });
  return (await Promise.all(read)).filter((each) => each !== null);
}

/** Also removes them. A file that belongs to another user stays, and is read again: see `isTaken`. */
export async function takeAcknowledged(home: string): Promise<Acknowledgement[]> {
  const all = await acknowledged(home);
  await Promise.all(all.map(({ id }) => rm(join(inbox(home), id), { force: true }).catch(() => undefined)));
  return all;
}

async function readBy(file: string): Promise<Acknowledger | null> {
  try {
    const { name, how } = JSON.parse(await readFile(file, 'utf8')) as Partial<Acknowledger>;
    return typeof name === 'string' && how === 'command-line' ? { name, how } : null;
  } catch {
    return null;
  }
}
