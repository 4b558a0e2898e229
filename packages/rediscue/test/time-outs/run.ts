// Makes time-outs on a random side, and checks which side `rediscue diagnose` names. Lost packets need root.
// usage: npm run time-outs -- [--seed FIRST] [--runs 60] [--healthy] [--verbose]

import { parseArgs } from 'node:util';
import { World } from '../../../../testbed/index.ts';
import { draw, sides } from './draw.ts';
import { type Outcome, trial } from './trial.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: `${Date.now() % 1_000_000}` },
    runs: { type: 'string', default: '60' },
    healthy: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
  },
});

function markOf({ report, exit, named, appError }: Outcome, side: string | null): string {
  if ((appError === undefined) !== (side === null)) return 'not made';
  if (side === null) return exit === 0 && named.length === 0 ? 'right' : 'FALSE ALARM';
  if (exit === 0) return 'TICK';
  if (named.length === 0) return 'undecided';
  if (String(named) !== side) return 'WRONG SIDE';
  return report.rootCauses[0]?.chain.some(({ code }) => code === `timeout/${side}`) ? 'right' : 'not first';
}

const marks: string[] = [];
for (let seed = Number(values.seed); marks.length < Number(values.runs); seed += 1) {
  const scene = draw(seed, values.healthy);
  await using world = new World();
  const outcome = await trial(world, scene);
  const mark = markOf(outcome, sides[scene.fault]);
  marks.push(mark);
  const { fault, client, how, hasTls, isShared, limitMs } = scene;
  const traits = [fault, client, how, hasTls && 'TLS', isShared && 'shared', `${limitMs} ms`].filter(Boolean);
  const { rootCauses, evidence } = outcome.report;
  console.log(`${mark.padEnd(12)}${seed}  ${traits.join(', ')}: ${rootCauses[0]?.code ?? 'no cause'}`);
  if (!values.verbose || mark === 'right') continue;
  console.log(`  ${outcome.appError}`);
  for (const { code, summary } of rootCauses) console.log(`  ${code}: ${summary}`);
  console.log(`  ${JSON.stringify(evidence.find(({ probe }) => probe === 'waits')?.data)}`);
}
const counts = [...Map.groupBy(marks, (mark) => mark)].map(([mark, all]) => `${all.length} ${mark}`);
console.log(counts.join(', '));
process.exitCode = marks.some((mark) => /^[A-Z]/.test(mark)) ? 1 : 0;
