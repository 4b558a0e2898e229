import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serverBinary, World } from '../../../../../testbed/index.ts';
import { checkData } from './check.ts';
import { rightsFor } from './rights.ts';
import type { DataScene, PlayableTrial } from './scene.ts';
import { dataScenes } from './scenes/index.ts';

const scene = dataScenes.find(({ name }) => name === 'keys delete') as DataScene;
const trial: PlayableTrial = {
  seed: 1,
  scene,
  binary: serverBinary,
  layout: 'server',
  sentinels: 1,
  rights: rightsFor('least', scene.jobs, false, 0),
  replica: null,
  littleDisk: null,
  hasMinReplicas: false,
  hasAppendOnlyFile: false,
  hasApp: true,
  event: null,
};

// `npm run changes -- --area data` has all scenes, with traits and events by a seed.
test("keys delete with the manual's rights loses nothing, also after kill -9", async () => {
  const event = { name: 'kill', during: 'command', at: 'writes', delay: 0, next: 'undo' } as const;
  const { findings, transcript, error } = await checkData({ ...trial, event });
  expect([error, findings.problems], transcript).toEqual([undefined, []]);
});

test.each([
  ['says that it is done', '', 0, ['false success']],
  ['announces a loss', 'FLUSHALL', 0, ['false success', 'loss']],
  ['refuses', '', 3, ['refused healthy', 'way on failed']],
] as const)('a program that only %s is found out', async (_, words, status, faults) => {
  await using world = new World();
  const program = join(world.folder, 'program.mjs');
  const send = `redis-cli -p $(sed s/.*:// .env) ${words || 'PING'}`;
  writeFileSync(
    program,
    `import { execSync } from 'node:child_process';\nexecSync('${send}');\n` +
      `console.log('All keys are lost.');\nprocess.exit(${status});\n`,
  );
  const { findings, transcript } = await checkData({ ...trial, hasApp: false }, program);
  expect(
    findings.problems.map(({ fault }) => fault),
    transcript,
  ).toEqual(expect.arrayContaining([...faults]));
});
