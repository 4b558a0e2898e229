import type { Context, Progress } from '../../common/command/context.ts';
import { isRediscueError } from '../../common/errors/errors.ts';
import type { EndpointView } from '../../diagnose/judge/causes/define.ts';
import { roleOf } from '../../diagnose/judge/causes/live/topology.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { type InspectedServer, type InspectRequest, inspect } from '../../run/diagnose/inspect.ts';
import { statusOf } from '../agent/status.ts';
import { currentProblems } from '../incidents/current.ts';
import { incidentDocument } from '../server/api/incident-document.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { readHistory, recentIncidents } from './history.ts';

interface ServerRow {
  /** The target without secrets. */
  target: string;
  address: string;
  /** Null: the server didn't say. */
  role: 'primary' | 'replica' | 'sentinel' | null;
  state: string;
}

export interface RedisStatus {
  document: {
    schema: 1;
    status: Report['status'];
    servers: ServerRow[];
    problems: Pick<RootCause, 'code' | 'severity' | 'target' | 'summary'>[];
    /** The open incidents of a running agent. */
    incidents: ReturnType<typeof incidentDocument>[];
    harm?: Report['harm'];
    notChecked: Report['notChecked'];
  };
  report: Report;
}

/** `rediscue status` for a Redis that `rediscue up` didn't start. */
export async function redisStatus(request: InspectRequest, context: Context): Promise<RedisStatus> {
  const { report, servers: inspected } = await inspect({ ...request, readHistory, followsSetUp: true }, context);
  const servers = inspected.map(rowOf).toSorted((a, b) => roleOrder.indexOf(a.role) - roleOrder.indexOf(b.role));
  const open = await openIncidents(request, context);
  const incidents = request.target === undefined ? open : incidentsAbout(open, request.target, servers);
  return {
    document: {
      schema: 1,
      status: worseOf(report.status, incidents),
      servers,
      problems: report.rootCauses.map(({ code, severity, target, summary }) => ({ code, severity, target, summary })),
      incidents: incidents.map(incidentDocument),
      ...(report.harm && { harm: report.harm }),
      notChecked: report.notChecked,
    },
    report,
  };
}

const roleOrder: readonly ServerRow['role'][] = ['primary', 'replica', null, 'sentinel'];

const rowOf = ({ target, endpoint }: InspectedServer): ServerRow => ({
  target,
  address: endpoint.subject,
  role: roleOf(endpoint) ?? null,
  state: stateOf(endpoint),
});

function stateOf(at: EndpointView): string {
  if (at.get('connect')?.used === null || at.get('resolve')?.addresses.length === 0) return 'not reachable';
  const login = at.get('auth')?.outcome;
  if (login === 'missing') return 'needs a password';
  if (login === 'rejected') return 'refuses the password';
  const tls = at.get('tls');
  if (tls?.asked && (tls.state !== 'ok' || tls.verifyError !== null || tls.nameMismatch)) return 'TLS fails';
  const speaks = at.get('speak')?.state;
  if (speaks === undefined) return 'not checked';
  if (speaks !== 'resp') return speaks === 'other' ? 'not Redis' : 'not answering';
  if (at.info('loading') === '1') return 'loading its data';
  if (at.info('master_sync_in_progress') === '1') return 'copying all data';
  const link = at.info('master_link_status');
  if (link === undefined) return 'running';
  return link === 'up' ? 'replicating' : 'not connected to its primary';
}

function worseOf(status: Report['status'], incidents: readonly Incident[]): Report['status'] {
  const ofAgent = statusOf({ diagnosis: null, open: incidents, problem: null, members: [] });
  return status === 'down' || ofAgent === 'unknown' ? status : ofAgent;
}

/** The incidents of a stopped agent may be outdated. */
async function openIncidents({ note }: Progress, { folder }: Context): Promise<Incident[]> {
  try {
    const { isWatching, incidents } = await recentIncidents(folder);
    return currentProblems(incidents.filter(({ resolved }) => isWatching && resolved === null));
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    if (error.code !== 'watch/no-data') note?.(`Not checked: open incidents: ${error.message}\n`);
    return [];
  }
}

/** The agent may watch other servers, too. */
function incidentsAbout(open: readonly Incident[], target: string, servers: readonly ServerRow[]): Incident[] {
  const names = new Set([target, ...servers.flatMap((server) => [server.target, server.address])]);
  const isNamed = ({ subject, group }: Incident) => names.has(subject) || (group !== null && names.has(group));
  const groups = new Set(open.filter(isNamed).flatMap(({ group }) => group ?? []));
  return open.filter((incident) => isNamed(incident) || (incident.group !== null && groups.has(incident.group)));
}
