// Runs `npm test`, `npm run check` and `npm run unit`. Ends on the line `N passed, N failed`.
// usage: npm test [FOLDER …] | npm test -- --all | npm test CHECK … | npm run check|unit [FOLDER …]
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Capability, can, capabilities } from '../testbed/capabilities.ts';
import { changedFiles } from './check/changed.ts';
import { type Choice, choose, UsageError } from './check/choose.ts';
import { runAgain } from './check/run-again.ts';
import { type Check, type Outcome, runCheck } from './check/run-check.ts';
import { Scratch } from './check/scratch.ts';
import { summary } from './check/summary.ts';
import { kindOf, measuresWaits, onlyFilesIn, testFiles } from './check/test-kinds.ts';

const isShort = process.argv.includes('--changed');
const changed = isShort ? changedFiles() : [];

function readArguments(): Choice {
  try {
    return choose(process.argv.slice(2), testFiles(), changed);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    process.exit(2);
  }
}

const choice = readArguments();
const scratch = new Scratch();
const npmBin = (name: string) => join('node_modules', '.bin', name);

/** tsc and esbuild are written in Go. They keep most of what they allocate, so collecting garbage gains little. */
const roomyGo = { GOGC: 'off', GOMEMLIMIT: '3GiB' };

/** The tests run the built program, and import the built library. */
const build: Check = { name: 'build', command: [process.execPath, 'scripts/build.mjs'], environment: roomyGo };
const gauntlet = (only: string, jobs: number): Check => ({
  name: 'gauntlet',
  command: [process.execPath, 'gauntlet/run.ts', '--only', only, '--jobs', String(jobs)],
  hasTests: true,
});
/** With one thread, it takes half the processor time. */
const types = (project: string): Check => ({
  name: 'types',
  command: [npmBin('tsc'), '-p', project, '--singleThreaded', ...(isShort ? ['--incremental'] : [])],
  environment: roomyGo,
  isPatient: true,
});
/**
 * Unit tests only compute, and a process for each core is enough: each further one would compile all parsers again. The
 * others mostly wait for servers, so more of them run at a time, in a vitest of their own. Those that measure waits run
 * afterwards, when the machine is quiet.
 */
function tests(which: 'unit' | 'others' | 'waits'): Check[] {
  const groupOf = (file: string): typeof which => {
    if (kindOf(file) === 'unit') return 'unit';
    return measuresWaits(file) ? 'waits' : 'others';
  };
  const files = choice.files.filter((file) => groupOf(file) === which);
  if (files.length === 0) return [];
  const list = join(scratch.folder, `${which}.json`);
  writeFileSync(list, JSON.stringify(files));
  const command = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run'];
  return [{ name: 'tests', command, environment: onlyFilesIn(list), hasTests: true }];
}
const lintAll: Check = { name: 'lint', command: [npmBin('biome'), 'ci', '--error-on-warnings', '.'], isPatient: true };
/** It also formats the files, so it runs before anything reads them. Without any file, Biome would take all. */
const lintChanged: Check = {
  name: 'lint',
  command: [
    npmBin('biome'),
    'check',
    '--write',
    '--error-on-warnings',
    '--files-ignore-unknown=true',
    'package.json',
    ...changed.filter((file) => existsSync(file)),
  ],
};
const unusedExports: Check = {
  name: 'exports',
  command: [npmBin('knip'), ...(isShort ? ['--cache', '--cache-location', '.cache/knip'] : [])],
  isPatient: true,
};
/** It also generates sources, so it runs before the build. */
const writeDocs: Check = { name: 'docs', command: [process.execPath, 'scripts/docs.ts'] };
const compareDocs: Check = { name: 'docs', command: [...writeDocs.command, '--check'], isPatient: true };

/** Checks that run one after another. One that is in several lanes runs once, and all of them wait for it. */
type Lane = Check[];
/** The first two lanes mostly wait for servers. The others use the rest of the processor time. */
const beside: Lane[] = [
  [build, ...tests('others')],
  [build, gauntlet('together', 2), ...tests('unit')],
  [build, types('.')],
  [
    // With the types of a browser.
    types('packages/dashboard'),
    build,
    unusedExports,
  ],
  isShort ? [] : [lintAll, build, compareDocs],
];
const stages: Lane[][] = [
  isShort ? [[lintChanged, writeDocs]] : [],
  beside,
  [[build, ...tests('waits'), gauntlet('alone', 1)]],
];

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop.abort());
const show = (text: string | Buffer) => process.stdout.write(text);

/**
 * Prints the output of the tests as it comes, and that of parallel checks when they are done, so that it isn't mixed.
 */
async function run(check: Check, isShown = false): Promise<Outcome> {
  const started = performance.now();
  const { name } = check;
  if (isShown) show(`\n── ${name}\n`);
  const outcome = await runCheck(check, {
    scratch: scratch.folder,
    show: isShown ? show : () => undefined,
    signal: stop.signal,
  });
  show(
    `${isShown ? '' : `\n── ${name}\n${outcome.printed}`}── ${name} took ` +
      `${Math.round((performance.now() - started) / 1000)} s\n`,
  );
  return outcome;
}

const runs = new Map<Check, Promise<Outcome>>();
async function runLane(lane: Lane, shown: Lane | undefined): Promise<void> {
  for (const check of lane) {
    if (stop.signal.aborted) return;
    const running = runs.get(check) ?? run(check, lane === shown && check.hasTests);
    runs.set(check, running);
    const { failures } = await running;
    // The rest would test an old build.
    if (check === build && failures.length > 0) return;
  }
}
const isChosen = ({ name }: Check): boolean => choice.checks.some((chosen) => chosen === name);
for (const stage of stages) {
  const lanes = stage.map((lane) => lane.filter(isChosen));
  const shown = lanes.find((lane) => lane.some(({ hasTests }) => hasTests));
  await Promise.all(lanes.map((lane) => runLane(lane, shown)));
}
const outcomes = await Promise.all(runs.values());

const { failed, unstable } = await runAgain(
  stop.signal.aborted ? [] : outcomes.flatMap(({ failures }) => failures),
  (command) => run({ name: 'again', command, hasTests: true }, true),
);
await scratch.remove();
if (stop.signal.aborted) process.exit(130);

const count = (what: 'passed' | 'skipped') => outcomes.reduce((sum, outcome) => sum + outcome[what], 0);
const { text, isGood } = summary({ passed: count('passed'), skipped: count('skipped'), failed, unstable });
if (choice.leftOut !== null) showLeftOut(choice.leftOut);
console.log(text);
process.exitCode = isGood ? 0 : 1;

function showLeftOut(what: string): void {
  console.log(`\n── left out\n${what}. To run everything: npm test -- --all`);
  const missing = (Object.keys(capabilities) as Capability[]).filter((name) => !can(name));
  if (missing.length > 0) console.log('On this machine, that would skip the tests that need:');
  for (const name of missing) console.log(`  ${name}: ${capabilities[name].how}`);
}
