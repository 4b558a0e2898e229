import { setTimeout as sleep } from 'node:timers/promises';
import { statOf } from '../../../common/os/proc.ts';
import type { ProcessFact } from '../../../facts/index.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';
import { cgroupOf } from './cgroup.ts';
import { cpuTime, share } from './cpu.ts';
import type { MatchedProcess } from './find-server.ts';
import { describeProcess } from './process-fact.ts';

const ranShare = 0.02;
const longestWindowMs = 1_500;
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

async function overWindow(pid: number, subject: string, target: string, context: ProbeContext): Promise<void> {
  const group = cgroupOf(pid);
  const startTick = context.clock.tick();
  const before = cpuTime(pid);
  const firstPeriods = group?.throttling() ?? null;
  await sleep(context.windowFromNow(), undefined, { signal: context.signal }).catch(() => undefined);
  // On a busy machine, even a server that works all the time may get no turn in a short window.
  const isReady = () => statOf(pid)?.state === 'R';
  const hasRun = () => (share(before.mainMs, cpuTime(pid).mainMs, context.clock.tick() - startTick) ?? 1) >= ranShare;
  const hasTime = () => context.clock.tick() - startTick < longestWindowMs && context.remaining() > stepMs;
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
