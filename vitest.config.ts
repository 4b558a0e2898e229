import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import { findOwnNetworkPool } from './scripts/check/own-network.ts';
import { Sequencer } from './scripts/check/sequencer.ts';
import { fixedWorkers, workersWithSpare } from './scripts/check/spare-workers.ts';
import { chosenTests, kindOf } from './scripts/check/test-kinds.ts';

const include = chosenTests();
/** `npm test` runs unit tests apart from the others, which mostly wait for servers. A pattern has no kind. */
const kinds = new Set(include.map((file) => (file.includes('*') ? undefined : kindOf(file))));
const onlyComputes = kinds.size === 1 && kinds.has('unit');
const onlyWaits = !kinds.has('unit') && !kinds.has(undefined);
/** In a short run, a spare worker's wait could take longer than it saves. */
const withSpare = onlyWaits && include.length > 100 ? workersWithSpare : null;
const ownNetworkPool = onlyComputes ? null : findOwnNetworkPool();

/** By default, V8 spends processor time to save memory. Parsers' tests make much garbage, and need a tenth less so. */
const roomy = [
  '--min-semi-space-size=16',
  '--max-semi-space-size=64',
  '--initial-old-space-size=768',
  // Otherwise, the whole heap is collected after each 64 MiB of buffers.
  '--external-memory-accounted-in-global-limit',
  '--no-flush-bytecode',
];

const isWatching = !process.argv.includes('run');
const setUps = [
  ...(isWatching ? [] : ['direct-imports']),
  'seed',
  'no-metadata',
  'no-programs',
  ...(ownNetworkPool === null ? [] : ['name-server']),
  'shared-process',
  'standstill',
  ...(withSpare === null ? [] : ['wait-for-turn']),
];

export default defineConfig({
  test: {
    include,
    // `npm run stores` has servers for these.
    exclude: [...configDefaults.exclude, ...(process.env.RUN_STORES ? [] : ['**/real-stores.live.test.ts'])],
    // Real servers start in a moment, on a loaded machine in several.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    // Like `eventually`. On a loaded machine, one question may take longer than the default of a second.
    expect: { poll: { timeout: 60_000 } },
    // Each failure may have taken minutes. This is about ten of them: vitest also counts their files and groups.
    bail: process.env.CI ? 30 : 0,
    pool: ownNetworkPool ?? 'forks',
    // A large process takes long to start a program: 23 instead of 5 ms with 300 MB of buffers.
    execArgv: onlyWaits ? [] : roomy,
    // Tests change nothing that others see, or change it back: a process for each file would take a third of the time.
    isolate: false,
    // Node.js runs our sources as they are. Rewritten for Vite, they would need a quarter more processor time.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    restoreMocks: true,
    setupFiles: setUps.map((name) => `./scripts/check/${name}.ts`),
    // Many tests wait for servers. By default, two cores get one worker.
    maxWorkers: onlyComputes ? availableParallelism() : (withSpare ?? fixedWorkers),
    sequence: { sequencer: Sequencer },
    reporters: ['default', './scripts/check/vitest-reporter.ts'],
  },
});
