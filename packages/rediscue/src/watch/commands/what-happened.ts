import type { Context } from '../../common/command/context.ts';
import { errors, isRediscueError } from '../../common/errors/errors.ts';
import type { Report, ReportedHarm } from '../../diagnose/report/contract.ts';
import type { NotChecked } from '../../facts/index.ts';
import type { InspectRequest } from '../../run/diagnose/inspect.ts';
import type { incidentDocument } from '../server/api/incident-document.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { readHistory } from './history.ts';
import { listIncidents } from './incidents.ts';
import { folderOf, type ProjectRequest } from './project.ts';

/** What the servers remember, and what they don't show. */
interface Remembered {
  /** Null: no server answered. */
  report: Report | null;
  harm?: ReportedHarm[];
  notChecked?: NotChecked[];
}

export interface Happenings extends Pick<Remembered, 'report'> {
  document: { schema: number; incidents: ReturnType<typeof incidentDocument>[] } & Omit<Remembered, 'report'>;
  /** Null: the agent's records weren't read. */
  incidents: Incident[] | null;
}

/** `rediscue incidents`: the agent's records, and what the servers remember. */
export async function whatHappened(request: ProjectRequest & InspectRequest, context: Context): Promise<Happenings> {
  const inProject = { ...context, folder: folderOf(request, context) };
  if (request.target !== undefined) return fromServers(await ask({ ...request, readHistory }, inProject));
  const { report, ...remembered } = await ask(request, inProject).catch((error: unknown): Remembered => {
    if (!isRediscueError(error) || context.signal.aborted) throw error;
    // An agent may have got its targets as arguments.
    if (error.code === 'diagnose/no-target') return { report: null };
    return { report: null, notChecked: [{ what: 'what the servers remember', why: error.message }] };
  });
  try {
    const { document, incidents } = await listIncidents(request, context);
    return { document: { ...document, ...remembered }, incidents, report };
  } catch (error) {
    if (report === null || !isRediscueError(error) || error.code !== 'watch/no-data') throw error;
    return fromServers({ report, ...remembered });
  }
}

const fromServers = ({ report, ...remembered }: Remembered): Happenings => ({
  document: { schema: 1, incidents: [], harm: [], ...remembered },
  incidents: null,
  report,
});

/** Throws if no server answers INFO: that nothing was found would then mean nothing. */
async function ask(request: InspectRequest, context: Context): Promise<Remembered> {
  const { inspect } = await import('../../run/diagnose/inspect.ts');
  const { unreadHarm } = await import('../../diagnose/judge/causes/harm/unread.ts');
  const { report, servers } = await inspect(request, context);
  const isTurnedAway = report.harm?.some(({ kind, reason }) => kind === 'connections-refused' && reason === null);
  if (!isTurnedAway && servers.every(({ endpoint }) => endpoint.value('info') === undefined)) {
    const [cause] = report.status === 'down' ? report.rootCauses : [];
    throw errors.notAnswered({ why: cause?.summary ?? 'no server answered INFO' });
  }
  const unread = servers.flatMap(({ endpoint }) => unreadHarm(endpoint));
  const notChecked = [...new Map(unread.map((each) => [each.what, each])).values()];
  return { report, ...(report.harm && { harm: report.harm }), ...(notChecked.length > 0 && { notChecked }) };
}
