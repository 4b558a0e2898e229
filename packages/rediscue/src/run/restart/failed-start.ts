import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { isRediscueError } from '../../common/errors/errors.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import { probeErrors } from '../../diagnose/sources/probes/errors.ts';
import { readTail } from '../../diagnose/sources/probes/host/log/tail.ts';
import { getLogs } from '../../diagnose/sources/probes/runtime/engine-api.ts';
import { runErrors } from '../contract/errors.ts';
import type { PlannedStart } from '../plan/start.ts';
import { EngineClient } from '../runners/containers/engine-client.ts';
import type { Live } from '../runners/processes/live-settings.ts';
import { outputOfUnit, reasonIn } from '../runners/processes/start-reason.ts';
import { isListening } from '../servers/answers.ts';
import type { Tools } from '../servers/tools.ts';
import type { Before } from './before.ts';

const maxBytes = 64 * 1024;
const maxLines = 60;

const bytesIn = async (file: string): Promise<number> => (await stat(file).catch(() => null))?.size ?? 0;

/** Where the server's log ends now. Older lines may be about another failure. */
export async function logBefore({ log, container }: PlannedStart, live: Live | null): Promise<Before['log']> {
  const { dir = '/', logfile } = live?.settings ?? {};
  const file = logfile ? resolve(dir, logfile) : log;
  return file === undefined || container ? undefined : { file, bytes: await bytesIn(file) };
}

/** If the work fails and the server is down, the error quotes what the server said last. */
export async function withServersReason<Result>(
  start: PlannedStart,
  log: Before['log'],
  tools: Tools,
  work: () => Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (tools.signal.aborted || !isRediscueError(error)) throw error;
    const isSilent = error.code === probeErrors.table.unusable.code;
    // If the engine or compose has failed, the container's output is from an earlier start.
    const hasExited = error.code === runErrors.table.failed.code && !start.container;
    if (!(isSilent || hasExited) || (await isListening(start.server, tools))) throw error;
    // The first error is worth more than one about its log.
    const ofLog = reasonIn(await newLines(log).catch(() => []));
    const reason = ofLog || (isSilent ? reasonIn(await outputOf(start, tools).catch(() => [])) : '');
    if (reason === '' || showsValue(error.message, reason)) throw error;
    const why = `${reason}. See what helps: rediscue diagnose`;
    throw runErrors.failed({ program: `the start of ${start.server}`, why }, { cause: error });
  }
}

async function newLines(log: Before['log']): Promise<string[]> {
  const added = log === undefined ? 0 : (await bytesIn(log.file)) - log.bytes;
  // With the line break before them, the first of them counts as complete.
  const tail = log && added > 0 ? await readTail(log.file, Math.min(added + 1, maxBytes)) : null;
  return tail?.text.split('\n') ?? [];
}

async function outputOf({ container, unit }: PlannedStart, { signal }: Tools): Promise<string[]> {
  if (container === undefined) return unit ? outputOfUnit(unit, signal) : [];
  // A new container has only the name of the old one.
  const { address, id } = (await EngineClient.open(container.engine, signal)).container(container.name ?? container.id);
  const lines = (await getLogs(address, id, maxLines, signal)).trimEnd().split('\n');
  // Then it runs, and only can't be reached.
  return /ready to accept/i.test(lines.at(-1) ?? '') ? [] : lines;
}
