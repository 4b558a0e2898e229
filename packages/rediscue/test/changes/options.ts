// usage: npm run changes -- [PART-OF-NAME …] [--runs N] [--seed N] [--jobs N] [--program FILE] [--verbose]
//   with a terminal that closes in every trial, and not in a third: --close-terminal
//   on servers with a past: [--area settings|servers|keys] [--traits NAME,…|none] [--no-reduce]
//     [--runner process|systemd|docker|compose]
//   backups and restores, with rights, topologies and events: --area data
//   on tidy ones, with interruptions: --on TOPOLOGY|all
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { can, serverBinaries, serverBinary } from '../../../../testbed/index.ts';
import { drawTrial, plainTopologyOf } from './past/draw.ts';
import { namesOf, type Trait, traits, worksUnder } from './past/traits.ts';
import { nameOf, topologiesOf } from './scene.ts';
import { areas, scenes } from './scenes/index.ts';
import { runners, topologies } from './stage-options.ts';
import { runnerOf, type Trial } from './trial.ts';

const parsed = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    area: { type: 'string' },
    traits: { type: 'string' },
    runner: { type: 'string' },
    program: { type: 'string' },
    'no-reduce': { type: 'boolean', default: false },
    'close-terminal': { type: 'boolean', default: false },
    on: { type: 'string' },
    jobs: { type: 'string', default: '3' },
    verbose: { type: 'boolean', default: false },
  },
});

export const { values, positionals } = parsed;

export function refuse(why: string): never {
  console.error(why);
  process.exit(2);
}

/** Checks the options that all areas share, and returns the build that --program names. */
export function checkedProgram(): string | undefined {
  if (![values.runs ?? '1', values.seed, values.jobs].every((value) => /^[1-9]\d*$/.test(value)))
    refuse('--runs, --seed and --jobs must be whole numbers above 0.');
  const program = values.program && resolve(values.program);
  if (program && !existsSync(program)) refuse(`${program} doesn't exist. --program takes the rediscue.mjs of a build.`);
  return program;
}

export function chosenTrials(): Trial[] {
  const program = checkedProgram();
  if (values.on && (values.area || values.traits || values.runner))
    refuse('--on takes tidy servers, so it has no --area, --traits or --runner.');
  return (values.on ? tidyTrials() : drawnTrials()).map((trial) => ({
    ...trial,
    ...(program && { program }),
    ...(values['close-terminal'] && { course: { ...trial.course, closesTerminal: true } }),
  }));
}

/** The command that repeats it, with the traits of these names. */
export function commandOf({ scene, topology, binary, seed, runner, program }: Trial, chosen?: string): string {
  const server = chosen ? `--runner ${runner} --traits ${chosen} --no-reduce` : `--on ${topology}`;
  const options = `--seed ${seed} --runs 1 ${server}${program ? ` --program ${program}` : ''} --verbose`;
  const closing = values['close-terminal'] ? ' --close-terminal' : '';
  return `RUN_SERVERS=${binary} npm run changes -- '${nameOf(scene)}' ${options}${closing}`;
}

// A complete name selects only this scene, even if others begin with it.
const names = [...new Set([...scenes, ...Object.values(areas).flat()].map(nameOf))];
const isChosen = (name: string) =>
  positionals.length === 0 || positionals.some((part) => (names.includes(part) ? name === part : name.includes(part)));

function drawnTrials(): Trial[] {
  const runner = runners.find((each) => each === values.runner);
  if (runner !== values.runner) refuse(`--runner takes ${runners.join(', ')}.`);
  const ofArea = values.area === undefined ? Object.values(areas).flat() : (areas[values.area] ?? []);
  const chosen = ofArea.filter((scene) => isChosen(nameOf(scene)) && plainTopologyOf(scene));
  if (chosen.length === 0)
    refuse(`No scene fits. --area takes data, ${Object.keys(areas).join(', ')}. Some need --on:\n${names.join('\n')}`);
  return Array.from({ length: Number(values.runs ?? 100) }, (_, index) => {
    const trial = drawTrial(Number(values.seed) + index, chosen, serverBinaries, runner);
    const wanted = values.traits?.split(',').concat(trial.scene.traits ?? []);
    return {
      ...trial,
      ...(wanted && { traits: traitsNamed(wanted).filter((each) => worksUnder(each, runnerOf(trial))) }),
    };
  });
}

function traitsNamed(wanted: readonly string[]): Trait[] {
  const unknown = wanted.find((name) => name !== 'none' && !traits.some((trait) => trait.name === name));
  if (unknown !== undefined) refuse(`There is no trait ${unknown}. --traits takes none, or some of ${namesOf(traits)}`);
  return traits.filter(({ name }) => wanted.includes(name));
}

function tidyTrials(): Trial[] {
  const hasEngine = can('containers');
  if (!hasEngine && process.env.CI) refuse('The scenes with containers need root and Podman.');
  if (!hasEngine) console.log('Not run: the scenes with containers. They need root and Podman.');
  const pairs = topologies
    .filter((topology) => (values.on === 'all' || values.on === topology) && (hasEngine || topology !== 'container'))
    .flatMap((topology) =>
      scenes.flatMap((scene) =>
        isChosen(nameOf(scene)) && topologiesOf(scene).includes(topology) ? { scene, topology } : [],
      ),
    );
  if (pairs.length === 0)
    refuse(`No scene fits. --on takes all, ${topologies.join(', ')}. Scenes:\n${names.join('\n')}`);

  const count = Number(values.runs ?? pairs.length * serverBinaries.length);
  // Each round has every scene once, and gives it the next server program.
  return Array.from({ length: count }, (_, index): Trial => {
    const [round, place] = [Math.floor(index / pairs.length), index % pairs.length];
    const { scene, topology } = pairs[place] as (typeof pairs)[number];
    // The image has the first one.
    const binary = topology === 'container' ? serverBinary : serverBinaries[(round + place) % serverBinaries.length];
    return { scene, topology, binary: binary as string, seed: Number(values.seed) + index };
  });
}
