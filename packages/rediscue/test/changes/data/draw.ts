import { lotOf } from '../past/draw.ts';
import { rightsFor } from './rights.ts';
import type { DataScene, PlayableTrial } from './scene.ts';
import type { DataEvent, EventName, Layout } from './trial.ts';

type Weighted<Value> = readonly (readonly [value: Value, weight: number])[];

const layouts: Weighted<Layout> = [
  ['server', 3],
  ['pair', 2],
  ['sentinel URL', 2],
  ['sentinel address', 2],
  ['cluster', 1.5],
];

/** Many layouts can't fail over, so that is drawn more often. */
const usualEvents: readonly EventName[] = ['failover', 'failover', 'failover', 'restart', 'backup', 'kill'];

export function drawDataTrial(seed: number, scenes: readonly DataScene[], binaries: readonly string[]): PlayableTrial {
  const lot = (name: string) => lotOf(seed, `data ${name}`);
  const oneOf = <Value>(name: string, values: readonly Value[]) =>
    values[Math.floor(lot(name) * values.length)] as Value;
  // Each value has its own lot, so a seed keeps its scene when only that scene is asked for.
  const weighted = <Value>(values: Weighted<Value>, nameOf: (value: Value) => string): Value => {
    const rank = ([value, weight]: Weighted<Value>[number]) => -Math.log(lot(nameOf(value))) / weight;
    return values.reduce((one, other) => (rank(one) < rank(other) ? one : other))[0];
  };
  const scene = weighted(
    scenes.map((each) => [each, each.weight ?? 1] as const),
    ({ name }) => name,
  );
  const layout = weighted(
    layouts.filter(([each]) => scene.on?.includes(each) ?? true),
    String,
  );
  const hasReplica = layout !== 'server' && layout !== 'cluster';
  const isUntidy = !scene.isOffline && !scene.config;
  const replica =
    isUntidy && hasReplica && lot('replica') < 0.25
      ? oneOf('difference', ['evicts', 'evicts', 'lacks keys', 'has other values'] as const)
      : null;
  const hasLittleDisk = isUntidy && layout !== 'cluster' && lot('disk') < 0.08;
  const littleDisk = hasLittleDisk ? oneOf('disk of', ['primary', hasReplica ? 'replica' : 'primary'] as const) : null;
  // The checker's own events must lose nothing, so they need a complete replica, or room on the disk.
  const isPossible = (name: EventName) =>
    name === 'failover'
      ? layout !== 'server' && layout !== 'pair' && !replica && !littleDisk
      : name !== 'restart' || !littleDisk;
  const names = (scene.events ?? usualEvents).filter(isPossible);
  const event: DataEvent | null =
    names.length > 0 && lot('event') < 0.65
      ? {
          name: oneOf('which event', names),
          during: scene.hasUndo && lot('during') < 0.35 ? 'undo' : 'command',
          at: scene.moment ?? (lot('at') < 0.3 ? 'copy' : 'writes'),
          delay: lot('delay'),
          next: oneOf('next', ['resume', 'undo'] as const),
        }
      : null;
  const kind = oneOf('rights', ['all', 'all', 'all', 'manual', 'manual', 'least', 'least', 'one missing'] as const);
  return {
    seed,
    scene,
    binary: oneOf('binary', binaries),
    layout,
    sentinels: oneOf('sentinels', [1, 1, 3]),
    rights: rightsFor(kind, scene.jobs, layout === 'cluster', lot('missing right')),
    replica,
    littleDisk,
    hasMinReplicas: layout !== 'server' && lot('min-replicas') < 0.15,
    hasAppendOnlyFile: !littleDisk && (event?.name === 'restart' || lot('append-only file') < 0.5),
    hasApp: !scene.isOffline && !scene.hasNoApp && lot('app') < 0.65,
    event,
  };
}
