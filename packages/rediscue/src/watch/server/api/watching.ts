import type { Agent } from '../../agent/agent.ts';
import type { BackupList } from '../../backups/desk.ts';
import type { LogStatus } from '../../logs/index.ts';
import type { ChannelStatus } from '../../notices/queue.ts';
import type { Due } from '../../overview/upcoming.ts';
import type { Pause } from '../../pauses/files.ts';
import type { Store } from '../../store/index.ts';

/** The data sources of the API and the pages. */
export interface Watching {
  agent: Agent;
  store: Pick<Store, 'incidents' | 'events' | 'reports' | 'series' | 'logLines' | 'logCauses' | 'traffic' | 'state'>;
  backups(): BackupList | null;
  channels(): readonly ChannelStatus[];
  /** The logs that are followed. */
  logs(): readonly LogStatus[];
  /** The active pauses of every kind. */
  pauses(): readonly Pause[];
  /** Whether the project has a record of its deployments. */
  knowsDeployments(): boolean;
  /** Dependents that wait until checks have passed. */
  waiting(): readonly string[];
  /** The scheduled tasks that are due until then. */
  due(until: number): readonly Due[];
}
