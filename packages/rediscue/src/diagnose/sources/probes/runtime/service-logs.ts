import { signalWithin } from '../../../../common/time/deadline.ts';
import type { AppLogFact } from '../../../../facts/apps/app.ts';
import { exitedCleanly, keepsRestarting } from '../../../../facts/apps/app-container-state.ts';
import { logPart } from '../../../../facts/diagnosis/not-checked.ts';
import type { AppService } from '../../files/app/index.ts';
import type { ProbeContext } from '../context.ts';
import {
  containersOfServices,
  describeContainer,
  describeMissing,
  type FoundContainer,
  isOfService,
} from './app-containers.ts';
import { EngineUnavailable, getLogs } from './engine-api.ts';
import { engineLimit, enginesFor } from './engines.ts';
import type { InspectedContainer } from './inspect.ts';

/** The last output of a service's container. For a running one, the output since its start. */
export interface ServiceLog {
  container: NonNullable<AppLogFact['container']>;
  text: string;
  /** Time of each line, from the engine. */
  times: readonly (string | null)[];
  /** The text has earlier runs, after which the engine restarted it. */
  hasRestarted?: boolean;
  /** Values of its environment that must not be shown. They stay in memory. */
  secrets: readonly string[];
}

const logMs = 1200;
const maxLines = 1000;
/** When a container was restarted this recently, its previous run explains why. */
const settledMs = 60_000;
/** The engine records a start only after the first lines, on a busy machine seconds later. */
const lateStartMs = 3000;

/** The containers of the services. Their states are recorded. */
export async function serviceContainers(
  services: readonly AppService[],
  context: ProbeContext,
): Promise<FoundContainer[]> {
  const tick = context.clock.tick();
  const signal = signalWithin(engineLimit(context, logMs), context.signal);
  const over = new Promise<null>((resolve) => signal.addEventListener('abort', () => resolve(null), { once: true }));
  const { engines = [], failed = [] } = (await Promise.race([enginesFor(context).catch(() => null), over])) ?? {};
  const names = services.map(({ service }) => service);
  const all = await containersOfServices(engines, names, signal);
  const own = (all ?? []).filter(({ container }) => services.some((service) => isOfService(container, service)));
  const runtime = (own[0]?.engine ?? engines[0])?.runtime;
  const isComplete = all !== null && failed.length === 0 && !signal.aborted;
  const containers = await Promise.all(
    services.map((service) => {
      const found = own.find(({ container }) => isOfService(container, service));
      if (found !== undefined) return describeContainer(found.container, service);
      return isComplete ? describeMissing(service, engines, signal) : null;
    }),
  );
  if (runtime !== undefined) {
    const fact = { runtime, isNamed: false, containers: containers.filter((each) => each !== null) };
    context.record('appContainers', 'this machine', null, fact, tick);
  }
  return own;
}

/** Null if it can't be read. For a stopped container, that is recorded. */
export async function logIfReadable(found: FoundContainer, context: ProbeContext): Promise<ServiceLog | null> {
  const signal = signalWithin(engineLimit(context, logMs), context.signal);
  try {
    return await containerLog(found, context.clock.now(), signal);
  } catch (error) {
    if (!(error instanceof EngineUnavailable)) throw error;
    const { state, name } = found.container.entry;
    if (state !== 'running') context.skip(logPart(`the container ${name}`), error.message);
    return null;
  }
}

/** Rejects with EngineUnavailable. */
export async function containerLog(
  { engine, container: { entry, environment } }: FoundContainer,
  nowMs: number,
  signal: AbortSignal,
): Promise<ServiceLog> {
  const ended = endOfEarlierRuns(entry, nowMs);
  const since = Number.isNaN(ended) ? 0 : secondOf(ended) / 1000;
  const whole = await getLogs(engine.address, entry.id, maxLines, signal, since);
  const lines = timedLines(whole).filter(({ at }) => at === null || !(Date.parse(at) < beginOf(Date.parse(at), ended)));
  const isClean = entry.state === 'exited' && exitedCleanly(entry) && !keepsRestarting(entry, nowMs);
  return {
    container: {
      name: entry.name,
      runtime: engine.runtime,
      state: entry.state,
      ...(isClean && { exitedCleanly: true }),
    },
    text: lines.map((line) => line.text).join('\n'),
    times: lines.map(({ at }) => at),
    hasRestarted: Number.isNaN(ended) && entry.restartCount > 0,
    secrets: secretsOf(environment),
  };
}

/** The values of variables whose names say that they are secret. */
export const secretsOf = (environment: readonly string[]): string[] =>
  environment.flatMap((line) =>
    /^[^=]*(PASS|PWD|SECRET|TOKEN|KEY|AUTH|CREDENTIAL)[^=]*=/i.test(line) ? [line.slice(line.indexOf('=') + 1)] : [],
  );

/** Output of earlier runs is outdated, unless the container keeps restarting. NaN: all of it counts. */
function endOfEarlierRuns(entry: InspectedContainer['entry'], nowMs: number): number {
  const started = Date.parse(entry.startedAt ?? '');
  if (entry.state === 'restarting' || (entry.restartCount > 0 && nowMs - started < settledMs)) return Number.NaN;
  // For a stopped container, the engine no longer knows when the run before the last one ended.
  return entry.state === 'running' ? Date.parse(entry.finishedAt ?? '') : started - lateStartMs;
}

const secondOf = (ms: number): number => Math.floor(ms / 1000) * 1000;
/** Podman takes the end from a file's time, which is slightly behind the clock. No container restarts that quickly. */
const behindMs = 10;

/**
 * The time from which lines belong to the current run. The engine records a start only after the first lines, on a busy
 * machine seconds later, so the end of the previous run is used. Podman's API cuts times to whole seconds. Lines in the
 * second of the end may be from either run. They are ignored: an old failure must not raise an alarm, and a current one
 * will be logged again.
 */
const beginOf = (at: number, ended: number): number =>
  at % 1000 === 0 ? secondOf(ended + behindMs) + 1000 : ended + behindMs;

/** The lines of an output, each with the time that the engine wrote before it. A terminal ends them with `\r\n`. */
export const timedLines = (output: string): { text: string; at: string | null }[] =>
  output.split(/\r*\n/).map((line) => {
    const timed = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\S*) (.*)$/s.exec(line);
    return { text: timed?.[2] ?? line, at: isoOf(timed?.[1]) };
  });

function isoOf(text: string | undefined): string | null {
  const ms = text === undefined ? Number.NaN : Date.parse(text);
  return Number.isNaN(ms) ? null : new Date(ms).toISOString();
}
