import type { Actors } from './actors.ts';
import type { Judge } from './judge.ts';
import type { Operator } from './operator.ts';
import type { DataTrial, SceneFacts } from './trial.ts';

/** What a scene works with. */
export interface Cast extends Actors {
  operator: Operator;
  judge: Judge;
}

/** A situation, the commands that somebody types in it, and the data that they ask for. */
export interface DataScene extends SceneFacts {
  play(cast: Cast): Promise<void>;
}

export type PlayableTrial = DataTrial & { scene: DataScene };
