import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { isAbandoned, owner } from './abandoned.ts';
import { importing, officialImage, serverImage } from './container-image.ts';
import { eventually } from './eventually.ts';

/** Prefix that runs a command with its own mounts, network and processes, which all disappear with it. */
export const inNamespaces = (command: readonly string[]): string[] => {
  const prepare = 'mount -t tmpfs tmpfs /run && mount -t tmpfs tmpfs /dev/shm && ip link set lo up && exec "$@"';
  return [
    'setpriv',
    '--pdeathsig',
    'KILL',
    'unshare',
    '--mount',
    '--net',
    '--pid',
    '--fork',
    '--kill-child',
    '--mount-proc',
    'sh',
    '-c',
    prepare,
    'sh',
    ...command,
  ];
};

/**
 * The images of every store: a server with a few programs, and replacements of the official images of Redis and Valkey.
 */
const images = { 'rediscue-test:1': serverImage, 'rediscue-official:1': officialImage };
export type KnownImage = keyof typeof images;

let store: Promise<string> | undefined;

/**
 * A folder with the images of all engines, because creating them takes longer than most tests. The processes of `npm
 * test` share one.
 */
export function imageStore(): Promise<string> {
  store ??=
    process.env.REDISCUE_SCRATCH === undefined ? ownStore() : sharedStore(join(process.env.REDISCUE_SCRATCH, 'images'));
  return store;
}

/** The first process creates it. */
async function sharedStore(folder: string): Promise<string> {
  const ready = join(folder, 'store');
  const isFirst = mkdirSync(folder, { recursive: true }) !== undefined;
  if (isFirst) renameSync(await make(folder, 'draft'), ready);
  else await eventually('another process has made the images', () => existsSync(ready));
  return ready;
}

async function ownStore(): Promise<string> {
  for (const name of readdirSync(tmpdir()))
    if (isAbandoned(name, 'rediscue-images-')) rmSync(join(tmpdir(), name), { recursive: true, force: true });
  const folder = mkdtempSync(join(tmpdir(), `rediscue-images-${owner()}-`));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return make(folder, 'store');
}

async function make(folder: string, name: string): Promise<string> {
  const made = join(folder, name);
  for (const [tag, lay] of Object.entries(images)) {
    const files = lay(join(folder, tag.replace(':', '-')));
    const podman = ['podman', '--root', made, '--runroot', '/run/containers', '--storage-driver=overlay'];
    const [program = '', ...args] = inNamespaces(importing(podman, files, tag));
    await promisify(execFile)(program, args, { timeout: 60_000 });
    rmSync(files.root, { recursive: true });
  }
  return made;
}
