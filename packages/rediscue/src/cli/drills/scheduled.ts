import type { Context } from '../../common/context.ts';
import { errorOf } from '../../watch/calls/call.ts';
import type { DocumentOf, RequestOf, SentError } from '../../watch/calls/contract.ts';
import { answerUnattended } from '../answer-unattended.ts';

/** Runs a drill for the agent's schedule. Drills have no typed functions, so this goes through their command line. */
export async function scheduledDrill({ words }: RequestOf<'drill'>, context: Context): Promise<DocumentOf<'drill'>> {
  // The history says who started a drill, and not every unattended caller is the schedule.
  const environment = { ...context.environment, REDISCUE_SCHEDULED: '1' };
  const { status, stdout } = await answerUnattended(['drill', ...words, '--json'], { ...context, environment });
  const document: DocumentOf<'drill'>['measured'] | { error: SentError } = JSON.parse(stdout);
  if ('error' in document) throw errorOf(document.error);
  return { passed: status === 0, measured: document };
}
