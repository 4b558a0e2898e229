import { isTold } from '../incidents/index.ts';
import type { Agent } from './agent.ts';
import type { AgentClock } from './clock.ts';
import { type Wrong, wrongNow } from './status.ts';

/** Diagnoses have to agree for up to 30 s before a message is sent. A run each minute must end before the next. */
const maxWaitMs = 45_000;
const diagnoseEveryMs = 5_000;
const checkEveryMs = 250;

/** A fault that was just found, or an incident whose cause the last diagnosis no longer found. */
const isUnconfirmed = ({ incident, rootCause }: Wrong): boolean =>
  incident === null || !isTold(incident) || (incident.cause !== null && rootCause === null);

/**
 * For `watch --once`: keeps watching until the start or the end of each fault is confirmed. The next run would begin to
 * count again, so a cron job would never send a message.
 */
export async function confirmChanges(agent: Agent, clock: AgentClock, signal: AbortSignal): Promise<void> {
  const startedAt = clock.steady();
  let diagnosedAt = startedAt;
  while (!signal.aborted && clock.steady() - startedAt < maxWaitMs && wrongNow(agent).some(isUnconfirmed)) {
    await new Promise<void>((resolve) => clock.after(checkEveryMs, resolve));
    if (clock.steady() - diagnosedAt < diagnoseEveryMs) continue;
    diagnosedAt = clock.steady();
    agent.lookAgain();
  }
}
