import { signalWithin } from '../../common/deadline.ts';
import type { AppLogFact } from '../../facts/app.ts';
import { exitedCleanly, recoveredMs } from '../../facts/app-container-state.ts';
import type { ProbeContext } from '../probes/context.ts';
import type { FoundContainer } from '../probes/runtime/app-containers.ts';
import { EngineUnavailable, lastExitCode } from '../probes/runtime/engine-api.ts';
import type { ServiceLog } from '../probes/runtime/service-logs.ts';

const eventsMs = 500;

/** It has just crashed and restarted, and logs the error that its last run ended with. */
export async function failsAgain(
  found: FoundContainer,
  log: ServiceLog,
  parse: (part: ServiceLog) => AppLogFact,
  context: ProbeContext,
): Promise<boolean> {
  const { restartCount, startedAt } = found.container.entry;
  const startMs = Date.parse(startedAt ?? '');
  if (restartCount === 0 || !(Date.now() - startMs < recoveredMs)) return false;
  const [latest, earlier] = [parse(log).lastUnknown, parse(before(log, startMs)).lastUnknown];
  // Times and counters may differ.
  const wordsOf = (text = '') => text.replace(/\d+/g, '');
  const isSame = Date.parse(latest?.at ?? '') >= startMs && wordsOf(latest?.text) === wordsOf(earlier?.text);
  return isSame && (await hasFailed(found, context));
}

function before(log: ServiceLog, startMs: number): ServiceLog {
  const count = log.times.findLastIndex((at) => Date.parse(at ?? '') < startMs) + 1;
  return { ...log, text: log.text.split('\n').slice(0, count).join('\n'), times: log.times.slice(0, count) };
}

/** A worker may exit with 0 after each job. While it runs, only the engine's events show how the last run ended. */
async function hasFailed({ engine, container: { entry } }: FoundContainer, context: ProbeContext): Promise<boolean> {
  try {
    const exitCode = await lastExitCode(engine.address, entry.id, signalWithin(eventsMs, context.signal));
    return exitCode !== null && !exitedCleanly({ exitCode, oomKilled: false });
  } catch (error) {
    if (!(error instanceof EngineUnavailable)) throw error;
    return false;
  }
}
