// Makes changes on servers that are in use, and checks that nothing is lost without a word: `npm run changes`.
import { spawnSync } from 'node:child_process';
import { runFolders, serverBinaries, World } from '../../../../testbed/index.ts';
import { checkChange, type Result } from './check.ts';
import { chosenTrials, commandOf, refuse, values } from './options.ts';
import { verdicts } from './outcome.ts';
import { controlOf, withControl } from './past/control.ts';
import { reduce } from './past/reduce.ts';
import { namesOf } from './past/traits.ts';
import { nameOf } from './scene.ts';
import type { Trial } from './trial.ts';

const trials = chosenTrials();
const versions = new Map(
  serverBinaries.map((binary) => {
    const [, product, version] = /^(\w+).* v=(\S+)/.exec(String(spawnSync(binary, ['--version']).stdout)) ?? [];
    return [
      binary,
      version === undefined ? refuse(`${binary} is no server. Set RUN_SERVERS.`) : `${product} ${version}`,
    ];
  }),
);
// ioredis warns at each connection that has a password which the server doesn't need.
console.warn = () => undefined;
// Each trial has a new home folder, where the program would be compiled again.
const shared = new World();
runFolders.NODE_COMPILE_CACHE ??= shared.folder;
const results: (Result & { seed: number })[] = [];

/** The same trial with only the traits that its verdict and its first problem need. */
async function reduced(trial: Trial, { verdict, problems }: Result): Promise<Trial> {
  const kindOf = (problem = '') => problem.replace(/(, such as| on port| \().*/s, '').replaceAll(/\d+/g, '');
  const traits = await reduce(trial.traits ?? [], async (fewer) => {
    const control = await controlOf({ ...trial, traits: fewer }).catch(() => null);
    const result = control && (await checkChange({ ...trial, traits: fewer, control }));
    return result?.verdict === verdict && result.problems.map(kindOf).includes(kindOf(problems[0]));
  });
  return { ...trial, traits };
}

async function runOne(drawn: Trial): Promise<void> {
  const since = performance.now();
  const trial = drawn.traits ? await withControl(drawn) : drawn;
  const { scene, topology, binary, seed, traits } = trial;
  const result = await checkChange(trial);
  const { verdict, problems, events, transcript } = result;
  results.push({ ...result, seed });
  const where = `${topology}, ${versions.get(binary)}, seed ${seed}, ${Math.round((performance.now() - since) / 1000)} s`;
  const hasFailed = problems.length > 0;
  const lines = [`${hasFailed ? verdict.toUpperCase() : verdict}: ${nameOf(scene)}: ${events.join(', ')} (${where})`];
  if (traits) lines.push(`traits: ${namesOf(traits)}`);
  const leftOut = drawn.traits?.filter((trait) => !traits?.includes(trait)) ?? [];
  if (leftOut.length > 0) lines.push(`left out, because the set-up fails by itself: ${namesOf(leftOut)}`);
  lines.push(...problems);
  const smallest = hasFailed && traits && !values['no-reduce'] ? await reduced(trial, result) : null;
  if (smallest?.traits) lines.push(`needs: ${namesOf(smallest.traits)}`);
  if (hasFailed) lines.push(commandOf(smallest ?? trial));
  if (values.verbose || hasFailed) lines.push(...transcript.split('\n').map((line) => `| ${line}`));
  console.log(lines.join('\n    '));
}

async function work(): Promise<void> {
  for (let trial = trials.shift(); trial !== undefined; trial = trials.shift()) await runOne(trial);
}

await Promise.all(Array.from({ length: Number(values.jobs) }, work));
await shared.end();
const events = Map.groupBy(
  results.flatMap((result) => result.events),
  (event) => event,
);
const writes = results.reduce((sum, result) => sum + result.writes, 0).toLocaleString('en');
console.log(
  `\n${[...events].map(([event, all]) => `${all.length} ${event}`).join(', ')}; ${writes} acknowledged writes`,
);
for (const verdict of verdicts) {
  const seeds = results.flatMap((result) => (result.verdict === verdict ? result.seed : [])).toSorted((a, b) => a - b);
  const which = verdict === 'fine' || seeds.length === 0 ? '' : ` (seeds ${seeds.join(', ')})`;
  console.log(`${String(seeds.length).padStart(4)} ${verdict}${which}`);
}
// A check that has run out of time may still be waiting for something.
process.exit(results.some(({ problems }) => problems.length > 0) ? 1 : 0);
