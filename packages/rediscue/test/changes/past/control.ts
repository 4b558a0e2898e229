import { eventually, World } from '../../../../../testbed/index.ts';
import { App } from '../app.ts';
import { serverDifferences } from '../differences.ts';
import { statesOf } from '../observe.ts';
import { type Control, generatorOf, prepare, stageOf, type Trial } from '../trial.ts';

/** Throws if the set-up can't be made, locks the app out, or doesn't come back by itself. */
export async function controlOf(trial: Trial): Promise<Control> {
  await using world = new World();
  const stage = await stageOf(world, trial);
  await using app = new App(() => stage.connectApp(), generatorOf(trial, 1));
  await prepare(trial, app, { stage, rediscue: async () => undefined });
  await app.pause();
  if (!trial.scene.refusesWrites) await stage.sendAsApp('SET', 'order:1', 'open');
  else if (trial.scene.advice && (await stage.sendAsApp('SET', 'order:1', 'open').catch(() => null)) !== null)
    throw new Error('a trait has taken the fault away');
  const read = () => eventually('all servers can be read', () => statesOf(stage), { withinMs: stage.patienceMs });
  const before = await read();
  await stage.restart('SIGTERM');
  const after = await read();
  const changed = new Set(serverDifferences(before, after).map(({ name }) => name));
  if (changed.has('replicaof')) throw new Error('a restart changes the roles');
  const reply = await stage.sendAsApp('SET', 'order:1', 'paid').catch(() => null);
  return { changed, locksAppOut: reply === null };
}

/** Adds the control run. Traits that contradict each other or the scene are left out. */
export async function withControl(trial: Trial): Promise<Trial> {
  const { traits = [] } = trial;
  if (traits.length === 0) return { ...trial, control: await controlOf(trial) };
  const withoutOne = traits.map((_, index) => traits.toSpliced(index, 1)).toReversed();
  for (const each of [traits, ...withoutOne]) {
    const control = await controlOf({ ...trial, traits: each }).catch(() => null);
    if (control !== null) return { ...trial, traits: each, control };
  }
  return await withControl({ ...trial, traits: traits.slice(0, -1) });
}
