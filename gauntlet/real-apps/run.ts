// Runs apps on real frameworks, healthy and with faults, and judges what `diagnose -- COMMAND` says of them.
// usage: npm run real-apps -- [APP …] [FAULT …] [--jobs N]
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { World } from '../../testbed/index.ts';
import { apps } from './apps/index.ts';
import { faults } from './faults.ts';
import { cache, installFromNpm, missingFor } from './install.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { jobs: { type: 'string', default: '2' } },
});
const [appNames, faultNames] = [Object.keys(apps), Object.keys(faults)];
if (!/^[1-9]$/.test(values.jobs) || positionals.some((word) => ![...appNames, ...faultNames].includes(word))) {
  console.error(`Apps: ${appNames.join(', ')}\nFaults: ${faultNames.join(', ')}\n--jobs: 1 to 9 apps at a time`);
  process.exit(2);
}
function chosen(names: string[]): string[] {
  const named = names.filter((name) => positionals.includes(name));
  return named.length > 0 ? named : names;
}

/** Each app has a network and a process table of its own. The shell stays, to collect orphaned processes. */
const isolated = [
  ...(process.getuid?.() === 0 ? [] : ['--map-root-user']),
  ...['--net', '--pid', '--kill-child', '--mount-proc', 'bash', '-c', 'ip link set lo up && "$@"; exit', 'bash'],
];
const trial = spawnSync('unshare', [...isolated, 'ss', '-V']);
if (trial.status !== 0) {
  console.error(`This needs Linux, iproute2, and root or user namespaces: ${trial.error?.message ?? trial.stderr}`);
  process.exit(3);
}

const waiting: string[] = [];
const results: Record<'passed' | 'failed' | 'skipped', string[]> = { passed: [], failed: [], skipped: [] };
for (const [name, app] of Object.entries(apps)) {
  if (!chosen(appNames).includes(name)) continue;
  if (app.packages === 'npm') installFromNpm();
  const missing = missingFor(app);
  if (missing) console.log(`skip ${name} needs ${missing}`);
  (missing ? results.skipped : waiting).push(name);
}

// Projects get hard links to the npm packages, so they are on the same disk.
mkdirSync(cache, { recursive: true });
await using world = new World('run-', cache);
async function runWaitingApps(): Promise<void> {
  for (let name = waiting.shift(); name; name = waiting.shift()) {
    const command = [process.execPath, join(import.meta.dirname, 'run-app.ts'), name, ...chosen(faultNames)];
    const child = world.spawn('unshare', [...isolated, ...command], { onOutput: (text) => process.stdout.write(text) });
    const [status] = await once(child, 'close');
    results[status === 0 ? 'passed' : 'failed'].push(name);
  }
}
await Promise.all(Array.from({ length: Number(values.jobs) }, runWaitingApps));

console.log(`\nReports and the apps' output: ${join(cache, 'output')}`);
for (const [state, names] of Object.entries(results)) console.log(`${state}: ${names.join(', ') || 'none'}`);
if (results.skipped.length > 0) process.exitCode = 3;
if (results.failed.length > 0) process.exitCode = 1;
