import { isOfApplication, isScript } from '../../diagnose/judge/causes/latency/slow-command.ts';
import { thresholds } from '../../diagnose/judge/causes/thresholds.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';
import type { Diagnosis } from './root-cause.ts';

/** An entry that is older says nothing about now. */
const recentSeconds = 10;

/** The slow commands that a finding cites, the newest first. */
const entriesOf = ({ evidence: cited }: RootCause, { report }: Diagnosis) =>
  report.evidence
    .flatMap(({ id, at, probe, data }) => {
      const fact = probe === 'slowlog' && cited.includes(id) ? (data as FactData<'slowlog'>) : null;
      const entries = fact?.state === 'ok' ? fact.value.entries.filter(isOfApplication) : [];
      return entries.map((entry) => ({ ...entry, endedAt: Date.parse(at) - 1000 * entry.ageSeconds }));
    })
    .toSorted((one, other) => one.ageSeconds - other.ageSeconds);

/** How long the slowest command of the last seconds took. */
export const longestRecentMs = (root: RootCause, diagnosis: Diagnosis): number =>
  Math.max(0, ...entriesOf(root, diagnosis).map((each) => (each.ageSeconds <= recentSeconds ? each.micros / 1000 : 0)));

/** The slow log has whole seconds, and a probe notices a silence late. */
const slackMs = 3_000;

/** When the slowest command of a finding began, and how long it took. Null for other causes. */
export function slowestOf(root: RootCause, diagnosis: Diagnosis): { from: number; ms: number } | null {
  if (root.code !== 'latency/slow-command') return null;
  const [slowest] = entriesOf(root, diagnosis).toSorted((one, other) => other.micros - one.micros);
  if (slowest === undefined) return null;
  const ms = Math.round(slowest.micros / 1000);
  return { from: slowest.endedAt - ms, ms };
}

/** Whether the slowest command of a finding ran when a silence began, and for at least half of it. */
export function explainsSilence(root: RootCause, diagnosis: Diagnosis, from: number, silentMs: number): boolean {
  const { from: began = 0, ms = 0 } = slowestOf(root, diagnosis) ?? {};
  return ms >= Math.max(1_000, silentMs / 2) && began - slackMs <= from && from <= began + ms + slackMs;
}

/** Probes that are on time report a silence of this length. */
const outageMs = 5_000;

/** When a command began that was long enough to be an outage; null if none did after `after`. */
export function stallSince(root: RootCause, diagnosis: Diagnosis, after: number): number | null {
  const slowest = slowestOf(root, diagnosis);
  return slowest !== null && slowest.ms >= outageMs && slowest.from > after ? slowest.from : null;
}

/** Durations that people notice. On a busy machine, the short scripts of a job queue sometimes take 100 ms. */
const noticeableMs = { command: thresholds.stallMs, script: 250, inFiveSeconds: 500 };

/**
 * Whether one command is noticeably slow again and again, and still is. A diagnosis lists them for five minutes, and a
 * busy machine stalls whichever command happens to run.
 */
export const isStillSlow = (root: RootCause, diagnosis: Diagnosis): boolean =>
  [...Map.groupBy(entriesOf(root, diagnosis), ({ command }) => command).values()].some(goesOn);

function goesOn(entries: ReturnType<typeof entriesOf>): boolean {
  const blockedMsAround = (age: number) =>
    entries.reduce((sum, each) => sum + (Math.abs(each.ageSeconds - age) <= 2 ? each.micros / 1000 : 0), 0);
  const ages = entries
    .filter(
      (each) =>
        each.micros / 1000 >= noticeableMs[isScript(each) ? 'script' : 'command'] ||
        blockedMsAround(each.ageSeconds) >= noticeableMs.inFiveSeconds,
    )
    .map(({ ageSeconds }) => ageSeconds);
  const pauses = ages.map((age, index) => age - (ages[index - 1] ?? age)).filter((pause) => pause > recentSeconds);
  // Two bursts may be chance.
  const quietSeconds = pauses.length >= 2 ? 3 * Math.max(...pauses) : recentSeconds;
  return ages.length >= thresholds.repeats && Math.min(...ages) <= quietSeconds;
}
