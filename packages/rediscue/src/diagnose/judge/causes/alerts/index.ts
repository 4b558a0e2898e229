import type { AlertRule } from './define.ts';
import { application } from './rules/application.ts';
import { availability } from './rules/availability.ts';
import { clients } from './rules/clients.ts';
import { host } from './rules/host.ts';
import { latency } from './rules/latency.ts';
import { memory } from './rules/memory.ts';
import { persistence } from './rules/persistence.ts';
import { queues } from './rules/queues.ts';
import { replication } from './rules/replication.ts';
import { sentinel } from './rules/sentinel.ts';

export { alertName } from './alert-name.ts';
export {
  type AlertRule,
  type Condition,
  days,
  type Example,
  hours,
  type Level,
  minutes,
  type Subject,
  type Unit,
  type Wake,
} from './define.ts';
export { isAddedUp, joinedOn, keptBy, metricsOf, selectionsOf, subjectLabels } from './labels.ts';
export type { Measure, Selection } from './measure.ts';
export { type MetricName, metrics, probeSeconds, type Source } from './metrics.ts';

/** The `id` that names a fault however bad it gets: that of the milder rule, where a rule worsens one. */
export const faultOf = (id: string): string => worsened.get(id) ?? id;

/** Every alert rule, by what it is about. Both Prometheus and the agent take them from here. */
export const alertRules: Readonly<Record<string, readonly AlertRule[]>> = {
  availability,
  persistence,
  replication,
  sentinel,
  memory,
  clients,
  latency,
  queues,
  host,
  application,
};

const worsened = new Map(
  Object.values(alertRules)
    .flat()
    .flatMap(({ id, worsens }) => (worsens === undefined ? [] : [[id, worsens] as const])),
);
