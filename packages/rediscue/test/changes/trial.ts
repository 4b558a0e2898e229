import { seeded, type World } from '../../../../testbed/index.ts';
import type { App } from './app.ts';
import { type Course, courseOf } from './course.ts';
import type { ServerState } from './observe.ts';
import { setupOf, type Trait } from './past/traits.ts';
import type { Props, Scene } from './scene.ts';
import { Stage } from './stage.ts';
import type { Runner, Topology } from './stage-options.ts';

/** What a restart does to a set-up that Rediscue has never touched. */
export interface Control {
  /** Settings and users that are different afterwards. */
  changed: ReadonlySet<string>;
  /** The servers afterwards. */
  restarted: readonly ServerState[];
  locksAppOut: boolean;
  /** Only in a scene that is about this. */
  changesData: boolean;
}

/** All that makes one run of the checker. */
export interface Trial {
  scene: Scene;
  topology: Topology;
  /** The redis-server or valkey-server. */
  binary: string;
  seed: number;
  /** Of a server with a past. Default: a bare process. */
  runner?: Runner;
  /** Overrides what the seed chooses. */
  course?: Partial<Course>;
  /** The server's past. With it, Rediscue may refuse. */
  traits?: readonly Trait[];
  control?: Control;
  /** The rediscue.mjs of another build. */
  program?: string;
}

const persistence = { 'append-only file': { appendonly: 'yes' }, snapshots: { save: '3600 1' } };

/** The first numbers of small seeds are alike, so the seed is spread. */
export const generatorOf = ({ seed }: Trial, stream: number) => seeded(Math.imul(seed * 4 + stream, 0x9e37_79b1));

export const runnerOf = ({ runner }: Trial): Runner => runner ?? 'process';

export const wholeCourse = (trial: Trial): Course => ({
  ...courseOf(trial.scene, generatorOf(trial, 0)),
  ...trial.course,
});

export function stageOf(world: World, trial: Trial): Promise<Stage> {
  const { scene, topology, binary, traits } = trial;
  const course = wholeCourse(trial);
  const setup = traits && setupOf(traits);
  const saving =
    traits?.find((trait) => trait.persistence)?.persistence ??
    persistence[traits ? 'append-only file' : course.persistence];
  return Stage.start(world, {
    runner: runnerOf(trial),
    topology,
    binary,
    config: { maxmemory: '200mb', pidfile: 'redis.pid', ...(scene.config ?? saving) },
    password: scene.hasNoPassword || setup?.hasNoPassword ? null : world.secret(),
    files: scene.files ?? {},
    hasServerFiles: setup ? !setup.isOutsideProject : course.hasServerFiles && topology !== 'container',
    container: scene.container ?? {},
    ...(setup && { setup }),
  });
}

/** Gives the servers their data, their past and the scene's situation. The app writes afterwards. */
export async function prepare({ scene, traits = [] }: Trial, app: App, props: Props): Promise<void> {
  const { stage } = props;
  for (const trait of traits) await trait.first?.(stage);
  await stage.untilLinked();
  await app.fill();
  if (stage.topology !== 'cluster')
    await stage.on(stage.first, (redis) => redis.multi().select(1).mset('order:1', 'a', 'cart:1', 'b').exec());
  await stage.untilCopied();
  for (const trait of traits) await trait.later?.(stage);
  app.start();
  await scene.prepare?.(props);
}
