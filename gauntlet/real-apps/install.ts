import { execFileSync, spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { App } from './app.ts';

const manifests = join(import.meta.dirname, 'npm');
export const cache = join(homedir(), '.cache/rediscue-tests/real-apps');
export const npmFolder = join(cache, `npm-${hash('sha1', readFileSync(join(manifests, 'package-lock.json')))}`);

export function installFromNpm(): void {
  const marker = join(npmFolder, 'installed');
  if (existsSync(marker)) return;
  console.log(`Installing npm packages in ${npmFolder}`);
  cpSync(manifests, npmFolder, { recursive: true });
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: npmFolder, stdio: 'inherit' });
  writeFileSync(marker, '');
}

function debianVersion(name: string): string | undefined {
  const query = spawnSync('dpkg-query', ['-Wf', '${db:Status-Status} ${Version}', name]);
  return query.status === 0 ? /^installed (?:\d+:)?([\d.]+)/.exec(query.stdout.toString())?.[1] : undefined;
}

/** Says which of the system's packages are missing or have another version. Null if none. */
export function missingFor({ packages }: App): string | null {
  if (packages === 'npm') return null;
  const missing = Object.entries(packages)
    .map(([name, wanted]) => ({ name, wanted, found: debianVersion(name) }))
    .filter(({ wanted, found }) => wanted !== found);
  if (missing.length === 0) return null;
  const list = missing.map(({ name, wanted, found }) => `${name} ${wanted}${found ? ` (not ${found})` : ''}`);
  return `${list.join(', ')}. On Debian 12: apt-get install ${missing.map(({ name }) => name).join(' ')}`;
}
