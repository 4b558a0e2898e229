import type { Fact, Facts } from '../facts/index.ts';
import type { Queues } from '../facts/queues.ts';
import { factWithoutTokens } from '../facts/without-tokens.ts';
import type { Target } from '../redis/target/index.ts';
import type { Cause, Severity } from './causes/define.ts';
import busyCommand from './causes/latency/busy-command.ts';
import cpuSaturated from './causes/latency/cpu-saturated.ts';
import largeReplies from './causes/latency/large-replies.ts';
import slowCommand from './causes/latency/slow-command.ts';
import backlog from './causes/queue/backlog.ts';
import jobsPileUp from './causes/queue/jobs-pile-up.ts';
import noWorker from './causes/queue/no-worker.ts';
import unacknowledged from './causes/queue/unacknowledged.ts';
import { judge } from './judge.ts';
import type { ServerMeasurement } from './traffic/server-meter.ts';

/** A finding of `diagnose` about one window of traffic. */
export interface Harm {
  code: string;
  severity: Severity;
  server: string;
  summary: string;
  /** Its first fix, in words. */
  advice: string | null;
}

export type JudgedWindow = ServerMeasurement & { queues?: Queues | null };

/** The causes that are about what clients do, and need no more than one window. */
const causes = [
  busyCommand,
  cpuSaturated,
  largeReplies,
  slowCommand,
  noWorker,
  backlog,
  unacknowledged,
  jobsPileUp,
] as Cause[];

/** Judges the windows of a target's servers by the rules of `diagnose`. Pure, but for the time. */
export function harmIn({ fact: target }: Target, windows: ReadonlyMap<string, JudgedWindow>): Harm[] {
  const at = new Date().toISOString();
  const facts = [...windows].flatMap(([subject, { facts: own, queues }]) =>
    Object.entries({ target, ...own, ...(queues && { queues: { state: 'ok', value: queues } }) }).map(
      ([probe, data]) => {
        const fact = { id: `${subject} ${probe}`, probe, subject, target: target.name, at, durationMs: 0 };
        return { ...fact, data: factWithoutTokens(probe, data) } as Fact;
      },
    ),
  );
  const bundle: Facts = { schema: 1, tool: '', takenAt: at, budgetMs: 0, look: 'live', facts, notChecked: [] };
  return judge(bundle, causes).roots.map(({ finding, severity }) => ({
    code: finding.cause.code,
    severity,
    server: [...finding.subjects][0] ?? target.name,
    summary: finding.found.summary,
    advice: finding.found.remedies?.[0]?.title ?? null,
  }));
}
