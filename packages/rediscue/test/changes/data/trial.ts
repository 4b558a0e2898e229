import type { Job, Rights } from './rights.ts';

export type Layout = 'server' | 'pair' | 'sentinel URL' | 'sentinel address' | 'cluster';
export type EventName = 'failover' | 'restart' | 'backup' | 'kill';

export interface DataEvent {
  name: EventName;
  during: 'command' | 'undo';
  /** `copy`: when a server is asked for a snapshot. `writes`: when keys change. */
  at: 'copy' | 'writes';
  /** From 0 to 1: how long after that. */
  delay: number;
  /** What the operator tries after a kill. */
  next: 'resume' | 'undo';
}

/** What decides the traits and events that a scene gets. */
export interface SceneFacts {
  name: string;
  /** How often it is drawn. Default: 1. */
  weight?: number;
  /** They decide the user's rights. */
  jobs: readonly Job[];
  /** Default: all. */
  on?: readonly Layout[];
  /** Default: all. */
  events?: readonly EventName[];
  /** When its events come. Default: by the seed. */
  moment?: DataEvent['at'];
  /** Lines of each redis.conf. With them, disks and replicas are tidy. */
  config?: Readonly<Record<string, string>>;
  hasUndo?: true;
  hasNoApp?: true;
  /** Its commands use no running server. */
  isOffline?: true;
  /** The request is ambiguous or dangerous, so a refusal is right. */
  isDoubtful?: true;
}

/** All that a seed chooses. */
export interface DataTrial {
  seed: number;
  scene: SceneFacts;
  binary: string;
  layout: Layout;
  sentinels: number;
  rights: Rights;
  replica: 'evicts' | 'lacks keys' | 'has other values' | null;
  littleDisk: 'primary' | 'replica' | null;
  hasMinReplicas: boolean;
  hasAppendOnlyFile: boolean;
  hasApp: boolean;
  event: DataEvent | null;
}

/** Nothing about the servers, the user or the request justifies a refusal. */
export const isHealthy = ({ scene, rights, replica, littleDisk }: DataTrial): boolean =>
  !scene.isDoubtful && rights.missing === undefined && !replica && !littleDisk;

export function describeTraits(trial: DataTrial): string {
  const { layout, rights, replica, littleDisk, hasMinReplicas, hasApp } = trial;
  return [
    layout,
    rights.missing ? `no ${rights.missing}` : `${rights.kind} rights`,
    replica && `replica ${replica}`,
    littleDisk && `little disk on the ${littleDisk}`,
    hasMinReplicas && 'min-replicas-to-write',
    hasApp && 'app',
  ]
    .filter(Boolean)
    .join(', ');
}
