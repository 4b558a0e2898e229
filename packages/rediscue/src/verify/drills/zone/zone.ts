import type { Target } from '../../../redis/target/index.ts';
import type { DrillRequest } from '../drill.ts';
import type { DrillGroup } from '../measure.ts';
import type { CutPlan } from '../network/cut-plan.ts';
import type { DrillServer } from '../server-writer.ts';

export interface ZoneRequest extends DrillRequest {
  /** Zones of rediscue.yaml, hosts or servers. Default: the primary. */
  zones: readonly string[];
  /** Without a target: the folder of the local stack. */
  dir?: string;
  /** How long to wait for a new primary. Default: `1m`. */
  cutFor?: string | undefined;
  outageWithin?: string | undefined;
  twoPrimariesWithin?: string | undefined;
  /** A whole number, as it was typed. Default: `0`. */
  lostWrites?: string | undefined;
}

/** Servers that a drill cuts off, and how. */
export interface Zone {
  /** The name of the Redis in reports. */
  target: string;
  /** The same Redis with credentials. */
  redis: Target | null;
  /** The servers that are cut off, as `group` names them. */
  servers: readonly string[];
  group: DrillGroup;
  /** The commands that cut the network until that time, and restore it. */
  commands(until: Date): Pick<CutPlan, 'cut' | 'heal' | 'environment'>;
  /** The same servers, for a client that is cut off together with them. Empty if there can be none. */
  inside: readonly DrillServer[];
  /** Waits until all servers are healthy. The time since `began`, or null. */
  untilHealthy(began: number): Promise<number | null>;
  hasConsent(question: string): Promise<boolean>;
}
