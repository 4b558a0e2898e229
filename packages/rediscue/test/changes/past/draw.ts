import { createHash } from 'node:crypto';
import { nameOf, type Scene, topologiesOf } from '../scene.ts';
import { hostOf, type Runner, type Topology } from '../stage-options.ts';
import type { Trial } from '../trial.ts';
import { isOfScene, setupOf, type Trait, traits, worksUnder } from './traits.ts';

/** From 0 to 1. It goes by names, so a new trait or scene leaves the other draws of a seed as they are. */
export const lotOf = (seed: number, name: string): number =>
  createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE() / 2 ** 32;

/** Traits are for a server or a pair, without Sentinels or a cluster. */
export const plainTopologyOf = (scene: Scene): Topology | undefined =>
  topologiesOf(scene).find((topology) => topology === 'server' || topology === 'pair');

/** A tenth each for those that are slower. */
const drawRunner = (seed: number): Runner =>
  (['systemd', 'docker', 'compose'] as const)[Math.floor(lotOf(seed, 'runner') * 10)] ?? 'process';

export function drawTrial(
  seed: number,
  scenes: readonly Scene[],
  binaries: readonly string[],
  runner: Runner = drawRunner(seed),
): Trial {
  const fitting = scenes.filter((each) => each.runner === undefined || each.runner === hostOf(runner));
  if (fitting.length === 0 && scenes[0]) return drawTrial(seed, scenes, binaries, scenes[0].runner);
  const scene = fitting.reduce((one, other) => (lotOf(seed, nameOf(one)) < lotOf(seed, nameOf(other)) ? one : other));
  const topology = plainTopologyOf(scene) ?? 'server';
  const binary = binaries[Math.floor(lotOf(seed, 'binary') * binaries.length)] as string;
  const undo = lotOf(seed, 'undo') < 1 / 3 && scene.undo !== null ? (scene.undo ?? 'undo') : null;
  const trustsExitCode = lotOf(seed, 'trusts exit code') < 1 / 2;
  const course = { interruption: null, undoInterruption: null, restartsFirst: false, undo, trustsExitCode };
  return { scene, topology, binary, seed, runner, course, traits: drawTraits(seed, scene, topology, runner) };
}

function drawTraits(seed: number, scene: Scene, topology: Topology, runner: Runner): Trait[] {
  const rank = (trait: Trait) => (isOfScene(trait, scene) ? -1 : lotOf(seed, trait.name) * trait.oneIn);
  const drawn = traits.filter(
    (trait) => rank(trait) < 1 && worksUnder(trait, runner) && (trait.fits?.(scene, topology) ?? true),
  );
  const chosen = drawn.filter(
    (one) => !drawn.some((other) => one.group && other.group === one.group && rank(other) < rank(one)),
  );
  return chosen.filter((trait) => trait.goesWith?.(setupOf(chosen)) ?? true);
}
