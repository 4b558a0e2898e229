// Makes changes on servers that are in use, and checks that nothing is lost without a word: `npm run changes`.
// usage: npm run changes -- [PART-OF-NAME …] [--runs N] [--seed N] [--on TOPOLOGY] [--jobs N] [--verbose]
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { can, serverBinaries, serverBinary } from '../../../../testbed/index.ts';
import { checkChange, type Trial } from './check.ts';
import { nameOf, topologiesOf } from './scene.ts';
import { scenes } from './scenes/index.ts';
import { topologies } from './stage.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    on: { type: 'string' },
    jobs: { type: 'string', default: '3' },
    verbose: { type: 'boolean', default: false },
  },
});

function refuse(why: string): never {
  console.error(why);
  process.exit(2);
}

if (![values.runs ?? '1', values.seed, values.jobs].every((value) => /^[1-9]\d*$/.test(value)))
  refuse('--runs, --seed and --jobs must be whole numbers above 0.');
// A complete name selects only this scene, even if others begin with it.
const names = scenes.map(nameOf);
const isChosen = (name: string) =>
  positionals.length === 0 || positionals.some((part) => (names.includes(part) ? name === part : name.includes(part)));
const hasEngine = can('containers');
if (!hasEngine && process.env.CI) refuse('The scenes with containers need root and Podman.');
if (!hasEngine) console.log('Not run: the scenes with containers. They need root and Podman.');
const pairs = topologies
  .filter((topology) => topology === (values.on ?? topology) && (hasEngine || topology !== 'container'))
  .flatMap((topology) =>
    scenes.flatMap((scene) =>
      isChosen(nameOf(scene)) && topologiesOf(scene).includes(topology) ? { scene, topology } : [],
    ),
  );
if (pairs.length === 0) refuse(`No scene fits. --on takes ${topologies.join(', ')}. Scenes:\n${names.join('\n')}`);

const count = Number(values.runs ?? pairs.length * serverBinaries.length);
// Each round has every scene once, and gives it the next server program.
const trials = Array.from({ length: count }, (_, index): Trial => {
  const [round, place] = [Math.floor(index / pairs.length), index % pairs.length];
  const { scene, topology } = pairs[place] as (typeof pairs)[number];
  // The image has the first one.
  const binary = topology === 'container' ? serverBinary : serverBinaries[(round + place) % serverBinaries.length];
  return { scene, topology, binary: binary as string, seed: Number(values.seed) + index };
});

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
const totals = { failed: 0, writes: 0, events: [] as string[] };

async function work(): Promise<void> {
  for (let trial = trials.shift(); trial !== undefined; trial = trials.shift()) {
    const { scene, topology, binary, seed } = trial;
    const since = performance.now();
    const { problems, events, transcript, writes } = await checkChange(trial);
    totals.failed += Number(problems.length > 0);
    totals.writes += writes;
    totals.events.push(...events);
    const seconds = Math.round((performance.now() - since) / 1000);
    const where = `${topology}, ${versions.get(binary)}, seed ${seed}, ${seconds} s`;
    console.log(`${problems.length > 0 ? 'FAIL' : 'ok  '} ${nameOf(scene)}: ${events.join(', ')} (${where})`);
    for (const problem of problems) console.log(`       ${problem}`);
    if (problems.length > 0)
      console.log(
        `       RUN_SERVERS=${binary} npm run changes -- '${nameOf(scene)}' --on ${topology} --seed ${seed} --verbose`,
      );
    if (values.verbose || problems.length > 0) console.log(transcript.replaceAll(/^/gm, '     | '));
  }
}

await Promise.all(Array.from({ length: Number(values.jobs) }, work));
const events = [...Map.groupBy(totals.events, (event) => event)].map(([event, all]) => `${all.length} ${event}`);
console.log(`\n${events.join(', ')}; ${totals.writes.toLocaleString('en')} acknowledged writes`);
console.log(`${count - totals.failed} passed, ${totals.failed} failed`);
// A check that has run out of time may still be waiting for something.
process.exit(totals.failed > 0 ? 1 : 0);
