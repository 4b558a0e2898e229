// The checker inside a host. It runs one trial at a time, so that Rediscue sees no unit or container of another.
import { readFileSync } from 'node:fs';
import { traits } from '../past/traits.ts';
import { reportOf } from '../report.ts';
import { nameOf, type Scene } from '../scene.ts';
import { areas } from '../scenes/index.ts';
import type { Batch } from './host.ts';

const { trials, reduces }: Batch = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8'));
const scenes = Object.values(areas).flat();
for (const trial of trials) {
  const scene = scenes.find((each) => nameOf(each) === trial.scene) as Scene;
  const chosen = traits.filter(({ name }) => trial.traits.includes(name));
  const report = await reportOf({ ...trial, scene, traits: chosen }, reduces);
  await new Promise((resolve) => process.stdout.write(`${JSON.stringify(report)}\n`, resolve));
}
// A check that has run out of time may still be waiting for something.
process.exit(0);
