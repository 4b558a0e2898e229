import type { OutOfTime } from '../../facts/index.ts';
import type { ProjectModel } from '../sources/files/project/index.ts';
import type { ProbeContext } from '../sources/probes/context.ts';
import type { Cluster } from '../sources/probes/kubernetes/cluster.ts';

/** The state that all checks of one run share. */
export interface Run {
  model: ProjectModel | null;
  context: ProbeContext;
  cluster: Cluster | null;
  /** Servers, and the application, whose check has not ended yet. */
  unfinished: Set<string>;
  /** Servers whose answers are still missing, and targets whose servers were not contacted yet. */
  unanswered: Set<OutOfTime['servers'][number]>;
}
