import type { Cause } from '../../packages/rediscue/src/diagnose/judge/causes/define.ts';
import ongoing from '../../packages/rediscue/src/diagnose/judge/causes/harm/ongoing.ts';
import { judge } from '../../packages/rediscue/src/diagnose/judge/index.ts';
import { toReport } from '../../packages/rediscue/src/diagnose/report/build/index.ts';
import { notableHarm } from '../../packages/rediscue/src/diagnose/report/text/harm.ts';
import { parseFacts } from '../../packages/rediscue/src/facts/index.ts';
import type { Run } from './diagnose.ts';

/** Faults in which a server refuses an app's commands or connections, or loses its keys. */
const harmful = [
  /^auth\/(?:password-|user-|server-has-no-password|(?:command|key|channel)-denied)/,
  /^cluster\/(?:slots-uncovered|cross-slot)/,
  /^memory\/(?:full-noeviction|eviction-burst|repeated-flush)/,
  /^network\/(?:nothing-listening|protected-mode|connection-limit|subscriber-dropped)/,
  /^persistence\/(?:writes-blocked|flushed)/,
  /^process\/(?:not-running|unresponsive|loading|busy-script)/,
  /^replication\/(?:write-to-replica|stale-refused|not-enough-replicas|failover-stuck)/,
  /^sentinel\/(?:primary-down|asked-as-redis)/,
  /^config\/database-out-of-range/,
  /^harm\//,
];

/** Judges the facts of a run again, as if no cause were known. Such a fault must not get a bare tick even then. */
export function missedWithoutCauses({ report, facts: saved }: Run): string[] {
  const fault = report?.findings.find(
    ({ code, severity }) =>
      harmful.some((pattern) => pattern.test(code)) &&
      // Otherwise it is only a risk, or about a server that the app doesn't need.
      (severity === 'critical' ||
        (severity === 'error' && code !== 'auth/server-has-no-password') ||
        /flush|burst/.test(code)),
  );
  if (fault === undefined || saved === '') return [];
  const facts = parseFacts(JSON.parse(saved));
  const bare = toReport(judge(facts, [ongoing as Cause]), facts, 0);
  return bare.status === 'healthy' && notableHarm(bare, []).length === 0
    ? [`without causes, ${fault.code} gets a bare tick`]
    : [];
}
