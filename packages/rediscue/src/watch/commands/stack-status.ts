import type { Context } from '../../common/command/context.ts';
import { isSerious, traitsOf } from '../../diagnose/judge/causes/traits.ts';
import type { ReportedHarm, RootCause } from '../../diagnose/report/contract.ts';
import { itemsOf } from '../../diagnose/report/same-cause.ts';
import { notableHarm } from '../../diagnose/report/text/harm.ts';
import type { StatusResult } from '../../run/commands/stack/status.ts';
import { historyOf } from '../../run/diagnose/history.ts';
import { inspectStack } from '../../run/diagnose/inspect.ts';
import { readHistory } from './history.ts';

export interface DiagnosedStatus extends StatusResult {
  /** The lines that the problems and events don't have. */
  harm?: ReportedHarm[];
  /** A sentence about what else the diagnosis found, or that it failed. */
  note?: string | undefined;
}

/** An incident that began this close to a server's end or a failover is about that event. */
const sameEventMs = 10_000;
const budgetMs = { first: 3_000, second: 15_000 };

/** Adds what the servers of a stack refused, lost or held up. Only harm that goes on changes the status. */
export async function withHarm(result: StatusResult, context: Context): Promise<DiagnosedStatus> {
  const { document, events, folder } = result;
  if (document.status === 'down') return result;
  const isEvent = (time: string) =>
    events.some(
      ({ at, event }) =>
        ['ended', 'primary-changed'].includes(event) && Math.abs(Date.parse(at) - Date.parse(time)) < sameEventMs,
    );
  const history = await historyOf(context.folder, { readHistory });
  const incidents = (history?.incidents ?? []).filter(({ keysBefore, opened }) =>
    keysBefore === null ? !isEvent(opened) : document.missing.length === 0,
  );
  const inspect = (ms: number) => inspectStack(folder, history && { ...history, incidents }, ms, context);
  let report = await inspect(budgetMs.first);
  // All its servers have just answered, so it is this machine that was too slow.
  if (document.status === 'healthy') report ??= await inspect(budgetMs.second);
  if (report === null) return { ...result, note: 'Not checked: what the servers refused or lost.' };
  const ongoing = (report.harm ?? []).flatMap(({ isOngoing, explainedBy }) => (isOngoing ? explainedBy : []));
  const doesHarm = ({ chain }: RootCause) =>
    chain.some(({ code }) => ongoing.includes(code) || traitsOf(code).effect === 'writes-fail');
  const serious = itemsOf(report, report.rootCauses.filter(isSerious)).map(({ root }) => root);
  const causes = serious.filter(doesHarm);
  const shown = causes.flatMap(({ chain }) => chain.map(({ code }) => code));
  const problems = causes.map(({ summary }) => summary);
  const hasMore = serious.length > 0 && document.status === 'healthy';
  return {
    ...result,
    document: {
      ...document,
      status: causes.length > 0 ? 'degraded' : document.status,
      problems: [...document.problems, ...problems],
      ...(report.harm && { harm: report.harm }),
    },
    problems: [...result.problems, ...problems.map((text) => ({ text }))],
    harm: notableHarm(report, shown).filter(({ kind }) => kind !== 'restart' && kind !== 'failover'),
    ...(hasMore && { note: 'A diagnosis finds a problem that needs attention: rediscue diagnose' }),
    ...(causes.length > 0 && { note: 'Causes and fixes: rediscue diagnose' }),
  };
}
