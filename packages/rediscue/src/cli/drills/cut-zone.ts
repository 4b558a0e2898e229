import type { Target } from '../../redis/target/index.ts';
import type { DrillGroup } from '../../verify/drills/measure.ts';
import type { CutPlan } from '../../verify/drills/network/cut-plan.ts';
import type { DrillServer } from '../../verify/drills/server-writer.ts';
import type { Call } from '../command.ts';
import type { zoneOptions } from '../commands/drill/options.ts';

export type ZoneCall = Call<typeof zoneOptions>;

/** Servers that a drill cuts off, and how. */
export interface Zone {
  /** In reports. */
  target: string;
  /** The same with credentials. */
  redis: Target | null;
  /** Those that have data, as `group` names them. */
  servers: readonly string[];
  group: DrillGroup;
  /** How the network is cut until then. */
  order(until: Date): Pick<CutPlan, 'cut' | 'heal' | 'environment'>;
  /** The same servers, as a client reaches them that is cut off with them. Empty if we can't. */
  inside: readonly DrillServer[];
  /** Waits until all servers are healthy. The time since `began`, or null. */
  untilHealthy(began: number): Promise<number | null>;
  hasConsent(question: string): Promise<boolean>;
}
