import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Installs the npm packages of the lock file unless exactly these are there. Throws a sentence when that fails. */
export async function installDependencies(root) {
  const wanted = createHash('sha256')
    .update(readFileSync(join(root, 'package-lock.json')))
    .digest('hex');
  const mark = join(root, 'node_modules', '.rediscue-installed');
  if (existsSync(mark) && readFileSync(mark, 'utf8') === wanted) return;
  console.error('Installing the npm packages of package-lock.json …');
  // An installation that fails halfway matches no lock file.
  rmSync(mark, { force: true });
  // Not `npm ci`, which refuses a lock file without another platform's optional packages. Partial mirrors of the
  // registry leave those out.
  const npm = spawn('npm', ['install', '--no-save', '--no-audit', '--no-fund', '--loglevel=error'], {
    cwd: root,
    // Every task that needs the program builds it itself.
    env: { ...process.env, REDISCUE_BUILD: 'later' },
    stdio: ['ignore', 2, 2],
    shell: process.platform === 'win32',
  });
  const [status] = await once(npm, 'exit');
  if (status !== 0) throw new Error('`npm install` failed; see its output above.');
  writeFileSync(mark, wanted);
}
