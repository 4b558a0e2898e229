import { eventually, World } from '../../../../../testbed/index.ts';
import { App } from '../app.ts';
import { dataDifferences, serverDifferences } from '../differences.ts';
import { settled, statesOf } from '../observe.ts';
import { type Control, generatorOf, prepare, stageOf, type Trial } from '../trial.ts';
import { isOfScene } from './traits.ts';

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
  const { startsDifferently } = trial.scene;
  const readData = async () => (startsDifferently ? (await settled(stage, app.deleted, true)).items : new Map());
  const [before, dataBefore] = [await read(), await readData()];
  await stage.restart('SIGTERM');
  const after = await read();
  const changed = new Set(serverDifferences(before, after).map(({ name }) => name));
  if (changed.has('replicaof') && !startsDifferently) throw new Error('a restart changes the roles');
  if (changed.has('masterauth') && trial.scene.situation === 'only copy')
    throw new Error('a restart lets the replica log in, and destroys the only copy');
  const changesData = dataDifferences(dataBefore, await readData()).length > 0;
  const reply = await stage.sendAsApp('SET', 'order:1', 'paid').catch(() => null);
  return { changed, restarted: after, locksAppOut: reply === null, changesData };
}

/** Adds the control run. Traits that contradict each other or the scene are left out. */
export async function withControl(trial: Trial): Promise<Trial> {
  const { traits = [] } = trial;
  const withoutOne = traits
    .flatMap((trait, index) => (isOfScene(trait, trial.scene) ? [] : [traits.toSpliced(index, 1)]))
    .toReversed();
  const [fewer] = withoutOne;
  if (fewer === undefined) return { ...trial, control: await controlOf(trial) };
  for (const each of [traits, ...withoutOne]) {
    const control = await controlOf({ ...trial, traits: each }).catch(() => null);
    if (control !== null) return { ...trial, traits: each, control };
  }
  return await withControl({ ...trial, traits: fewer });
}
