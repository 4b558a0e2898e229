import { setTimeout as sleep } from 'node:timers/promises';
import { namesIn, procPath, readProc, statOf, ticksPerSecond } from '../../../../common/os/proc.ts';
import type { ProcessFact } from '../../../../facts/index.ts';
import type { Endpoint, Target } from '../../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';
import { cgroupOf } from './cgroup.ts';
import type { MatchedProcess } from './find-server.ts';
import { describeProcess } from './process-fact.ts';

const ranShare = 0.02;
const maxWindowMs = 1_500;
const stepMs = 100;

export interface ProcessProbe {
  fact: ProcessFact | null;
  /** Ends when the rates have been recorded. */
  done: Promise<void>;
}

/** Records the process at once, and its CPU and control group after the measurement. */
export async function probeProcess(
  { pid, tiedBy }: MatchedProcess,
  endpoint: Endpoint,
  target: Target,
  context: ProbeContext,
): Promise<ProcessProbe> {
  const startTick = context.clock.tick();
  const fact = describeProcess(pid, tiedBy);
  if (!fact) return { fact: null, done: Promise.resolve() };
  const name = target.fact.name;
  context.record('process', endpoint.subject, name, fact, startTick);
  if (!fact.isServer) return { fact, done: Promise.resolve() };
  if (fact.openFiles === null)
    context.skip(
      `open files and folders of process ${pid} (${endpoint.subject})`,
      "they are shown to root and to the server's own user alone",
    );
  return { fact, done: overWindow(pid, endpoint.subject, name, context) };
}

/** CPU time in milliseconds so far; null when it cannot be read. */
interface CpuTime {
  mainMs: number | null;
  /** How long the main thread was ready to run but waited for a core. */
  mainWaitMs: number | null;
  allMs: number | null;
}

/** The kernel may count exact nanoseconds. Otherwise there are clock ticks of 10 ms each. */
function threadTimes(pid: number, thread: string): { runMs: number; waitMs: number } | null {
  const exact = /^(\d+) (\d+)/.exec(readProc(procPath(pid, `task/${thread}/schedstat`)) ?? '');
  return exact && exact[1] !== '0' ? { runMs: Number(exact[1]) / 1e6, waitMs: Number(exact[2]) / 1e6 } : null;
}

/** CPU time of a process and of its main thread, which executes the commands. */
function cpuTime(pid: number): CpuTime {
  const main = threadTimes(pid, String(pid));
  const threads = namesIn(procPath(pid, 'task'));
  if (main === null || threads === null) {
    const stat = statOf(pid);
    const all = stat ? (stat.cpuTicks * 1000) / ticksPerSecond : null;
    return { mainMs: threads?.length === 1 ? all : null, mainWaitMs: null, allMs: all };
  }
  return {
    mainMs: main.runMs,
    mainWaitMs: main.waitMs,
    allMs: threads.reduce((sum, thread) => sum + (threadTimes(pid, thread)?.runMs ?? 0), 0),
  };
}

/** Share of one core over a time. */
function share(before: number | null, after: number | null, windowMs: number): number | null {
  if (before === null || after === null || windowMs <= 0 || after < before) return null;
  return Math.round(((after - before) / windowMs) * 1000) / 1000;
}

async function overWindow(pid: number, subject: string, target: string, context: ProbeContext): Promise<void> {
  const group = cgroupOf(pid);
  const startTick = context.clock.tick();
  const before = cpuTime(pid);
  const firstPeriods = group?.throttling() ?? null;
  await sleep(context.windowFromNow(), undefined, { signal: context.signal }).catch(() => undefined);
  // On a busy machine, even a server that works all the time may get no turn in a short window.
  const isReady = () => statOf(pid)?.state === 'R';
  const hasRun = () => (share(before.mainMs, cpuTime(pid).mainMs, context.clock.tick() - startTick) ?? 1) >= ranShare;
  const hasTime = () => context.clock.tick() - startTick < maxWindowMs && context.remaining() > stepMs;
  while (!context.signal.aborted && hasTime() && isReady() && !hasRun())
    await sleep(stepMs, undefined, { signal: context.signal }).catch(() => undefined);
  const after = cpuTime(pid);
  const lastPeriods = group?.throttling() ?? null;
  const windowMs = context.clock.tick() - startTick;
  context.record(
    'cpu',
    subject,
    target,
    {
      windowMs: Math.round(windowMs),
      mainThreadShare: share(before.mainMs, after.mainMs, windowMs),
      mainThreadWaitShare: share(before.mainWaitMs, after.mainWaitMs, windowMs),
      processShare: share(before.allMs, after.allMs, windowMs),
    },
    startTick,
  );
  if (group) context.record('cgroup', subject, target, group.fact(firstPeriods, lastPeriods), startTick);
}
