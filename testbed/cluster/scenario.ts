import type { World } from '../world.ts';
import type { Cluster } from './cluster.ts';

export interface ScenarioContext {
  cluster: Cluster;
  /** Ends with the scenario. */
  world: World;
  /** Prints a measurement. */
  report(text: string): void;
}

/** The default export of a file in `scenarios/`. It fails by throwing. */
export type Scenario = (context: ScenarioContext) => Promise<void>;
