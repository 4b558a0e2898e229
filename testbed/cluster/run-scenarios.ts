// Runs the scenarios whose names contain one of the arguments, or all, inside the cluster.
import { readdirSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { World } from '../world.ts';
import { Cluster } from './cluster.ts';
import type { Scenario } from './scenario.ts';

const words = process.argv.slice(2);
const folder = join(import.meta.dirname, 'scenarios');
const all = readdirSync(folder).map((file) => file.replace(/\.ts$/, ''));
const unknown = words.find((word) => !all.some((name) => name.includes(word)));
if (unknown !== undefined) {
  console.error(`No scenario matches "${unknown}". Scenarios: ${all.join(', ')}.`);
  process.exit(2);
}

for (const name of all.filter((each) => words.length === 0 || words.some((word) => each.includes(word)))) {
  const { default: scenario } = (await import(join(folder, `${name}.ts`))) as { default: Scenario };
  const since = performance.now();
  await using world = new World('rediscue-scenario-');
  const report = (text: string) => console.log(`  ${text}`);
  const conditions = () =>
    `${Math.round((performance.now() - since) / 1000)} s, load ${loadavg()[1]?.toFixed(1)} on ` +
    `${availableParallelism()} cores`;
  console.log(name);
  try {
    await scenario({ cluster: new Cluster(), world, report });
    report(`✔ passed (${conditions()})`);
  } catch (error) {
    report(`✖ failed (${conditions()}): ${error instanceof Error ? error.stack : error}`);
    process.exitCode = 1;
  }
}
