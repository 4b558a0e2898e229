// Makes real faults with real servers and judges what `rediscue diagnose` says of them.
// usage: npm run gauntlet -- [PART-OF-ID …] [--jobs N] [--only alone|together] [--watched] [--offers] [--verbose]

import { readdirSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { writeResult } from '../scripts/check/result.ts';
import { type Mode, type Outcome, runScenario } from './harness/run-scenario.ts';
import type { Scenario } from './harness/scenario.ts';
import { endSessions } from './harness/sessions.ts';
import { Strangers } from './harness/strangers.ts';
import { isLoss } from './harness/try-fix.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  // `alone`: only the scenarios that must run alone; `together`: all others. So other checks can run in parallel with
  // the latter.
  options: {
    jobs: { type: 'string', default: '4' },
    only: { type: 'string' },
    watched: { type: 'boolean', default: false },
    offers: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
  },
});
const folder = new URL('./scenarios/', import.meta.url);
const all = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => file.slice(0, -3))
  .toSorted();
// A complete ID selects only this scenario, even if others begin with it.
const ids = all.filter(
  (id) =>
    positionals.length === 0 || positionals.some((part) => (all.includes(part) ? id === part : id.includes(part))),
);

const scenarios = await Promise.all(
  ids.map(async (id) => ({
    id,
    scenario: ((await import(new URL(`${id}.ts`, folder).href)) as { default: Scenario }).default,
  })),
);
const mode: Mode = (values.offers && 'offer') || (values.watched ? 'watched' : 'by-hand');
const outcomes: Outcome[] = [];
const strangers = await Strangers.start();

/** The result of the first fix, for the last column. */
const fixes = { healed: 'healed', failed: 'not healed', 'left-out': 'by hand', none: '' } as const;

function tell(outcome: Outcome): void {
  outcomes.push(outcome);
  const mark = { passed: 'ok  ', failed: 'FAIL', skipped: 'skip' }[outcome.state];
  const root = outcome.run?.report?.rootCauses[0]?.code ?? '–';
  const time = outcome.run ? `${Math.round(outcome.run.wallMs)} ms` : '–';
  const { offer, fix } = outcome;
  const result = [fixes[fix?.state ?? 'none'], offer && `${offer.runbook}: ${offer.state}`].filter(Boolean).join(', ');
  console.log(`${mark} ${outcome.id.padEnd(52)} ${root.padEnd(40)} ${time.padStart(8)}  ${result}`);
  for (const complaint of outcome.complaints) console.log(`       ${complaint}`);
  if (values.verbose && outcome.state === 'failed' && outcome.run?.report)
    console.log(JSON.stringify({ ...outcome.run.report, evidence: outcome.run.report.evidence }, null, 1));
}

/** A fix that has a runbook is tried twice, each time on a new fault. */
async function runBothWays(id: string, scenario: Scenario): Promise<Outcome> {
  const first = await runScenario(id, scenario, mode);
  const report = first.run?.report;
  const hasRunbook = report?.look === 'live' && !first.isHealthySystem && report.rootCauses[0]?.remedies[0]?.runbook;
  if (mode !== 'by-hand' || first.state !== 'passed' || !hasRunbook) return first;
  const second = await runScenario(id, scenario, 'offer');
  return second.state === 'skipped' ? first : { ...second, fix: first.fix ?? null };
}

async function inParallel(queue: typeof scenarios, jobs: number): Promise<void> {
  const waiting = [...queue];
  await Promise.all(
    Array.from({ length: jobs }, async () => {
      for (let one = waiting.shift(); one; one = waiting.shift())
        tell(await strangers.beside(one.id, () => runBothWays(one.id, one.scenario)));
    }),
  );
}

const [together, alone] = [
  scenarios.filter(({ scenario }) => !scenario.alone),
  scenarios.filter(({ scenario }) => scenario.alone),
];
if (values.only !== 'alone') await inParallel(together, Number(values.jobs));
if (values.only !== 'together') await inParallel(alone, 1);

endSessions();
await strangers[Symbol.asyncDispose]();

const run = outcomes.filter((outcome) => outcome.state !== 'skipped');
const share = (of: Outcome[]) => `${of.filter((outcome) => outcome.state === 'passed').length} of ${of.length}`;
const times = run.flatMap((outcome) => (outcome.run ? [outcome.run.wallMs] : [])).toSorted((a, b) => a - b);
console.log(
  `\nfaults named right: ${share(run.filter((outcome) => !outcome.isHealthySystem))}; healthy systems without a ` +
    `false alarm: ${share(run.filter((outcome) => outcome.isHealthySystem))}`,
);
console.log(
  `time to a verdict: median ${Math.round(times[times.length >> 1] ?? 0)} ms, slowest ` +
    `${Math.round(times.at(-1) ?? 0)} ms`,
);
const byFix = Map.groupBy(
  run.flatMap(({ fix }) => (fix == null ? [] : [fix])),
  (fix) => (fix.state === 'left-out' ? fix.why : fix.state),
);
const [healed, broken] = [byFix.get('healed')?.length ?? 0, byFix.get('failed')?.length ?? 0];
const others = [...byFix]
  .filter(([why]) => why !== 'healed' && why !== 'failed')
  .map(([why, list]) => `${why} ${list.length}`);
console.log(
  `first fixes executed: ${healed + broken}, of which ${healed} healed; left to a person, a cluster or a ` +
    `provider: ${others.join(', ') || 'none'}`,
);
const compared = run.flatMap(({ fix }) => (fix?.state === 'healed' && fix.compared ? [fix.compared] : []));
console.log(
  `data compared after ${compared.length} of them, ${compared.filter(({ writes }) => writes > 0).length} with a ` +
    `writer; announced losses: ${compared.filter(({ missing }) => missing.keys + missing.writes > 0).length}`,
);
const offers = run.flatMap(({ offer }) => offer ?? []);
const offerCounts = [...Map.groupBy(offers, ({ state }) => state)].map(([state, { length }]) => `${state} ${length}`);
if (offers.length > 0) console.log(`runbooks of first fixes: ${offers.length}; ${offerCounts.join(', ')}`);
const failed = outcomes.filter((outcome) => outcome.state === 'failed');
const skipped = outcomes.length - run.length;
console.log(
  `${run.length - failed.length} passed, ${failed.length} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
);
writeResult({
  passed: run.length - failed.length,
  skipped,
  failures: failed.map(({ id, complaints }) => ({
    name: id,
    output: complaints.join('\n'),
    ...(all.includes(id) && !complaints.some(isLoss) ? { alone: [...process.argv, id] } : {}),
  })),
});
process.exitCode = failed.length > 0 || run.length === 0 ? 1 : 0;
