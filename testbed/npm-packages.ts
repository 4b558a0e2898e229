import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onMachineNetwork } from './machine-network.ts';

const kept = join(import.meta.dirname, '../node_modules/.cache/npm-packages');
const { platform, arch } = process;
/** A registry that stops answering would otherwise hold everything up for a quarter of an hour, and for each package. */
const limitMs = 240_000;

/**
 * The folder of a package that only some tests need, with others `beside` it: `name@version`. npm installs them at the
 * first call. Throws npm's message when it cannot.
 */
export function npmPackage(name: string, version: string, beside: readonly string[] = []): string {
  const folder = join(kept, `${name}-${version}`);
  const installed = join(folder, 'node_modules', name);
  if (existsSync(installed)) return installed;
  mkdirSync(dirname(folder), { recursive: true });
  // Another test may want it at the same time, and must not find half of it.
  const draft = mkdtempSync(`${folder}.`);
  try {
    install([`${name}@${version}`, ...beside], draft);
    renameSync(draft, folder);
  } catch (error) {
    if (!existsSync(installed)) throw error;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return installed;
}

function install(packages: readonly string[], folder: string): void {
  const [program = '', ...prefix] = [...onMachineNetwork, 'npm'];
  const done = spawnSync(
    program,
    [
      ...prefix,
      'install',
      '--prefix',
      folder,
      '--no-save',
      '--no-audit',
      '--no-fund',
      '--loglevel=error',
      '--fetch-timeout=30000',
      '--fetch-retry-mintimeout=1000',
      ...packages,
    ],
    {
      cwd: folder,
      encoding: 'utf8',
      timeout: limitMs,
      shell: platform === 'win32',
    },
  );
  if (done.status !== 0) throw new Error(`npm could not bring ${packages[0]}: ${done.stderr || done.error?.message}`);
}

/** The program of another version of Node.js. */
export const nodeOf = (version: string): string =>
  join(
    npmPackage(`node-${platform === 'win32' ? 'win' : platform}-${arch}`, version),
    'bin',
    platform === 'win32' ? 'node.exe' : 'node',
  );
