// Kills backups and the archive at random points, and each step of a run at each line of its journal: `npm run kills`.
// usage: npm run kills -- [--times 100] [--seed 7] [--only prune]
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';

const { values } = parseArgs({
  options: {
    times: { type: 'string', default: '100' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    // What the names of the tests begin with.
    only: { type: 'string' },
  },
});
const { times, seed, only } = values;
if (![times, seed].every((value) => /^[1-9]\d*$/.test(value))) {
  console.error('--times and --seed must be whole numbers above 0.');
  process.exit(2);
}
console.log(`seed ${seed}`);
const tests = [
  'packages/rediscue/test/kills.live.test.ts',
  'packages/rediscue/test/data/archive.live.test.ts',
  'packages/rediscue/src/run',
];
const env = {
  ...process.env,
  RUN_KILLS: 'all',
  BACKUP_KILLS: times,
  BACKUP_SEED: seed,
  ARCHIVE_KILLS: times,
  ARCHIVE_SEED: seed,
};
const names = only === undefined ? [] : ['--testNamePattern', `^${only}`];
const { status } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...tests, ...names], {
  stdio: 'inherit',
  env,
});
process.exitCode = status ?? 1;
