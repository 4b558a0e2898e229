import { faultsDuring, type History, mayBeLost, type Operation, operationsOf, type Violation } from './history.ts';

/**
 * After so many answered reads in a row, a process must know of a logout. It is a count and not a time, so that it
 * also holds on a busy machine: the reads wait for the same event loop and connection as the library's own checks.
 */
export const readsToLearn = 12;

/** A slower call may have given up on Redis without a fault. */
const answerMs = 1000;

/** From `at` on, Redis must not have the session. */
interface End {
  at: number;
  logout: Operation;
}

export function* checkSessions(history: History): Iterable<Violation> {
  const all = operationsOf(history, ['login', 'visit', 'change', 'logout']);
  const answered = all.filter((one) => one.kind === 'visit' && wasAnswered(history, one));
  const reads = Map.groupBy(operationsOf(history, ['read']), ({ process }) => process);
  for (const [id, operations] of Map.groupBy(all, ({ key }) => key)) {
    const logouts = operations.filter(({ kind }) => kind === 'logout');
    const ends = logouts.flatMap((logout) => confirmedEnd(history, logout, answered) ?? []);

    const stored = history.storedSessions.find(({ ids }) => ids.includes(id));
    const gone = stored && history.storedSessions.find(({ start, ids }) => start > stored.end && !ids.includes(id));
    if (gone) {
      const logout = logouts.find(({ start }) => start < gone.end);
      if (logout) ends.push({ at: gone.end, logout });
      else {
        const text = 'The session is gone from Redis, but nobody logged out.';
        yield { rule: 'acknowledged-but-lost', text, operations: operations.filter(({ kind }) => kind === 'login') };
      }
    }

    const [end] = ends.toSorted((one, other) => one.at - other.at);
    if (end && history.storedSessions.some(({ start, ids }) => start > end.at && ids.includes(id))) {
      const changes = operations.filter((one) => one.kind === 'change' && one.end > end.logout.start).slice(0, 2);
      const text = 'Redis has the session after its logout.';
      yield { rule: 'ended-session-stored', text, operations: [end.logout, ...changes] };
      // That explains the visits that it lets in.
      continue;
    }
    for (const visit of operations.filter(({ result }) => result?.isAlive)) {
      const violation = checkVisit(history, visit, logouts, end, reads.get(visit.process) ?? []);
      if (violation) yield violation;
    }
  }
}

/** Whether Redis itself has answered this call, and not the memory of the process. */
const wasAnswered = (history: History, operation: Operation): boolean =>
  operation.result?.isHealthy === true &&
  operation.end - operation.start < answerMs &&
  faultsDuring(history, operation.app, operation).length === 0;

/**
 * A logout that succeeded is in Redis. One that failed waits in memory: a visit sends what waits, but the first one may
 * only have joined an attempt that failed. `answered`: the visits that Redis has answered.
 */
function confirmedEnd(history: History, logout: Operation, answered: readonly Operation[]): End | null {
  const next =
    logout.outcome === 'ok'
      ? logout
      : answered.filter(({ process, start }) => process === logout.process && start > logout.end)[1];
  return next && !mayBeLost(history, { start: logout.start, end: next.end }) ? { at: next.end, logout } : null;
}

/** For a visit that got its session. `reads`: those of its process. */
function checkVisit(
  history: History,
  visit: Operation,
  logouts: readonly Operation[],
  end: End | undefined,
  reads: readonly Operation[],
): Violation | null {
  const rule = 'ended-session-accepted';
  const own = logouts.find((one) => one.process === visit.process && one.end < visit.start);
  if (own && !mayBeLost(history, { start: own.start, end: visit.end }))
    return { rule, text: 'The process accepted a session that it had ended itself.', operations: [visit, own] };
  if (end === undefined || visit.start <= end.at) return null;
  const operations = [visit, end.logout];
  if (wasAnswered(history, visit))
    return { rule, text: 'The process accepted an ended session while Redis was healthy.', operations };
  const text = `The process accepted a session that had ended ${Math.round(visit.start - end.at)} ms before.`;
  const trustMs = visit.result?.trustMs ?? 0;
  if (visit.start > end.at + trustMs) return { rule, text: `${text} The limit is ${trustMs} ms.`, operations };
  const between = reads.filter((read) => read.start > end.at && read.end < visit.start);
  const hadTime = between.some((first, index) => {
    const row = between.slice(index, index + readsToLearn);
    const last = row[readsToLearn - 1];
    if (last === undefined || row.some(({ result }) => result?.list === undefined)) return false;
    return faultsDuring(history, visit.app, { start: first.start, end: last.end }).length === 0;
  });
  return hadTime ? { rule, text: `${text} It could reach Redis in between.`, operations } : null;
}
