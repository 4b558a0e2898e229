// Makes changes on servers that are in use, and checks that nothing is lost: `npm run changes`.
import { runFolders, serverBinaries, World } from '../../../../testbed/index.ts';
import { runDataArea } from './data/run.ts';
import { chosenTrials, commandOf, refuse, values } from './options.ts';
import { type Report, reportOf, versionOf } from './report.ts';
import { runOnHosts, type Work } from './runners/host.ts';
import { nameOf } from './scene.ts';
import { exitCodeOf, type Row, summaryLines } from './summary.ts';
import { runnerOf, type Trial } from './trial.ts';

for (const binary of serverBinaries) if (!versionOf(binary)) refuse(`${binary} is no server. Set RUN_SERVERS.`);
// Each trial has a new home folder, where the program would be compiled again.
const shared = new World();
runFolders.NODE_COMPILE_CACHE ??= shared.folder;
const rows: Row[] = [];

function linesOf(trial: Trial, report: Report): string[] {
  const { scene, topology, seed } = trial;
  if ('notRun' in report) return [`NOT RUN: ${nameOf(scene)} (${runnerOf(trial)}, seed ${seed}): ${report.notRun}`];
  const { verdict, problems, events, transcript, version, seconds, traits, leftOut, needs } = report;
  const where = `${topology}, ${traits ? `${runnerOf(trial)}, ` : ''}${version}, seed ${seed}, ${seconds} s`;
  const hasFailed = problems.length > 0;
  const lines = [`${hasFailed ? verdict.toUpperCase() : verdict}: ${nameOf(scene)}: ${events.join(', ')} (${where})`];
  if (traits) lines.push(`traits: ${traits}`);
  if (leftOut) lines.push(`left out, because the set-up fails by itself: ${leftOut}`);
  lines.push(...problems);
  if (needs) lines.push(`needs: ${needs}`);
  if (hasFailed) lines.push(commandOf(trial, needs ?? traits));
  if (values.verbose || hasFailed) lines.push(...transcript.split('\n').map((line) => `| ${line}`));
  return lines;
}

function onReport(trial: Trial, report: Report): void {
  rows.push({ ...report, trial });
  console.log(linesOf(trial, report).join('\n    '));
}

async function runHere({ trials, jobs, reduces }: Work): Promise<void> {
  const waiting = trials.values();
  const work = async () => {
    for (const trial of waiting) onReport(trial, await reportOf(trial, reduces));
  };
  await Promise.all(Array.from({ length: jobs }, work));
}

/** Returns the exit code. */
async function runOtherAreas(): Promise<number> {
  for (const [runner, trials] of Map.groupBy(chosenTrials(), runnerOf)) {
    const work = { trials, jobs: Number(values.jobs), reduces: !values['no-reduce'], onReport };
    if (runner === 'process') await runHere(work);
    else if (process.platform === 'linux' && process.getuid?.() === 0) await runOnHosts(runner, work);
    else for (const trial of trials) onReport(trial, { notRun: 'its host needs root on Linux. Use --runner process.' });
  }
  console.log(summaryLines(rows).join('\n'));
  return exitCodeOf(rows);
}

const exitCode = await (values.area === 'data' ? runDataArea() : runOtherAreas());
await shared.end();
// A check that has run out of time may still be waiting for something.
process.stdout.write('', () => process.exit(exitCode));
