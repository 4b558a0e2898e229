import type { Context } from '../../common/context.ts';
import { errors, isRediscueError } from '../../common/errors.ts';
import type { Report, ReportedHarm } from '../../diagnose/report/contract.ts';
import type { InspectRequest } from '../../run/diagnose/inspect.ts';
import type { incidentDocument } from '../server/api/incident-document.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { readHistory } from './history.ts';
import { listIncidents } from './incidents.ts';
import { folderOf, type ProjectRequest } from './project.ts';

interface Happenings {
  document: { schema: number; incidents: ReturnType<typeof incidentDocument>[]; harm?: ReportedHarm[] };
  /** Null: the agent's records weren't read. */
  incidents: Incident[] | null;
  /** Null: no server was asked, or none answered. */
  report: Report | null;
}

/** `rediscue incidents`: the agent's records and, unless it runs, what the servers remember. */
export async function whatHappened(request: ProjectRequest & InspectRequest, context: Context): Promise<Happenings> {
  const inProject = { ...context, folder: folderOf(request, context) };
  if (request.target !== undefined) return fromServers(await ask({ ...request, readHistory }, inProject));
  const askIfPossible = () =>
    ask(request, inProject).catch((error: unknown) => {
      if (!isRediscueError(error) || context.signal.aborted) throw error;
      return null;
    });
  try {
    const { document, incidents, isWatching } = await listIncidents(request, context);
    const report = isWatching ? null : await askIfPossible();
    return { document: { ...document, ...(report?.harm && { harm: report.harm }) }, incidents, report };
  } catch (error) {
    const report = isRediscueError(error) && error.code === 'watch/no-data' ? await askIfPossible() : null;
    if (report === null) throw error;
    return fromServers(report);
  }
}

const fromServers = (report: Report): Happenings => ({
  document: { schema: 1, incidents: [], harm: report.harm ?? [] },
  incidents: null,
  report,
});

/** Throws if no server answers INFO: that nothing was found would then mean nothing. */
async function ask(request: InspectRequest, context: Context): Promise<Report> {
  const { inspect } = await import('../../run/diagnose/inspect.ts');
  const { report, servers } = await inspect(request, context);
  if (servers.some(({ endpoint }) => endpoint.value('info') !== undefined)) return report;
  const [cause] = report.status === 'down' ? report.rootCauses : [];
  throw errors.notAnswered({ why: cause?.summary ?? 'no server answered INFO' });
}
