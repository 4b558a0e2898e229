// Backups, restores and their undo, with other things going on: `npm run changes -- --area data`.
import { serverBinaries } from '../../../../../testbed/index.ts';
import { checkedProgram, positionals, refuse, values } from '../options.ts';
import { versionOf } from '../report.ts';
import { checkData, type DataResult } from './check.ts';
import { drawDataTrial } from './draw.ts';
import { dataScenes } from './scenes/index.ts';
import { exitCodeOfData, summarizeData } from './summary.ts';
import { describeTraits } from './trial.ts';

function describeResult({ trial, findings, transcript, error }: DataResult, seconds: number): string {
  const hasFailed = findings.problems.length > 0 || error !== undefined;
  const verdict = error !== undefined && findings.problems.length === 0 ? 'not run' : findings.verdict;
  const events = findings.events.map((name) => `, ${name} during the ${trial.event?.during}`).join('');
  const where = `${describeTraits(trial)}${events}, ${versionOf(trial.binary)}, ${seconds} s`;
  return [
    `seed ${trial.seed}: ${hasFailed ? verdict.toUpperCase() : verdict}: ${trial.scene.name} (${where})`,
    ...findings.refusals.map((reason) => `refused: ${reason}`),
    ...findings.problems.map(({ fault, text }) => `${fault}: ${text}`),
    ...(error === undefined ? [] : [`not run: ${error}`]),
    ...(hasFailed || values.verbose ? transcript.split('\n').map((line) => `| ${line}`) : []),
  ].join('\n    ');
}

/** Returns the exit code. */
export async function runDataArea(): Promise<number> {
  const program = checkedProgram();
  if (values.on || values.traits || values.runner) refuse('--area data has no --on, --traits or --runner.');
  const scenes = dataScenes.filter(
    ({ name }) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
  );
  if (scenes.length === 0) refuse(`No scene fits. Scenes:\n${dataScenes.map(({ name }) => name).join('\n')}`);
  const seeds = Array.from({ length: Number(values.runs ?? 100) }, (_, index) => Number(values.seed) + index).values();
  const results: DataResult[] = [];
  const work = async () => {
    for (const seed of seeds) {
      const since = performance.now();
      const result = await checkData(drawDataTrial(seed, scenes, serverBinaries), program);
      results.push(result);
      console.log(describeResult(result, Math.round((performance.now() - since) / 1000)));
    }
  };
  await Promise.all(Array.from({ length: Number(values.jobs) }, work));
  console.log(`\n${summarizeData(results).join('\n')}`);
  return exitCodeOfData(results);
}
