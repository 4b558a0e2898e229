import { deadline } from '../../../common/deadline.ts';
import type { Session } from '../../../watch/agent/session.ts';
import type { Question, Reply } from '../../../watch/agent/session-messages.ts';

/** Until the agent knows its servers, it waits so long for its second process. */
const startMs = 25_000;

/**
 * Reads rediscue.yaml and finds the targets in the agent's own process if its second one hangs or dies: probes must not
 * depend on that one. It is the exception, because this code takes a sixth of the agent's memory from then on.
 */
export function withStandIn(session: Pick<Session, 'ask' | 'close'>, patienceMs = startMs): typeof session {
  let hasTargets = false;
  let wasLate = false;
  const ask = async (question: Question, limitMs: number): Promise<Reply | null> => {
    const asked = session.ask(question, limitMs);
    if ('diagnose' in question) return asked;
    let reply = await (hasTargets ? asked : within(asked, wasLate ? 0 : patienceMs));
    if (reply === null) {
      wasLate = true;
      const { failed, readProject } = await import('../../read-project.ts');
      reply = { id: 0, ...(await readProject(question).catch(failed)) };
    }
    hasTargets ||= 'targets' in reply;
    return reply;
  };
  return { ask, close: () => session.close() };
}

function within<T>(work: Promise<T>, ms: number): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const limit = deadline(ms, () => resolve(null));
    work.then(resolve, reject).finally(() => limit.clear());
  });
}
