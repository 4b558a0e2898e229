import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { verdictOn } from '../../../verdict.ts';

const compose =
  'services:\n  redis: { image: "redis:8" }\n' +
  '  app: { image: shop, depends_on: [redis], environment: [REDIS_URL=redis://localhost:6379] }\n';

const [running, stopped] = [{ activeContainers: 1 }, { activeContainers: 0 }];
const created = { ...stopped, isNeverStarted: true };

test.each([
  ['leaves a running Redis alone', running, running, ['--no-deps app']],
  ['starts a stopped Redis without replacing it', stopped, running, ['--no-recreate redis', '--no-deps app']],
  ["doesn't start the app's old container", stopped, stopped, ['--no-recreate redis', '--no-deps app']],
  ['replaces all that has never run', created, created, ['--no-deps redis app']],
])("an app's `compose up` %s", async (_, redis, app, ends) => {
  const facts = await factsOfFiles(filesOf({ 'compose.yml': compose }));
  for (const { probe, subject, data } of facts.facts)
    if (probe === 'program') Object.assign(data, { createdIn: 'docker' }, subject.startsWith('app') ? app : redis);
  const { rootCauses } = verdictOn({ ...facts, look: 'live' }, 0);
  expect(rootCauses.find(({ code }) => code === 'config/localhost-in-container')?.remedies[0]?.commands).toEqual(
    ends.map((end) => `docker compose up -d ${end}`),
  );
});

const withJobs =
  'services:\n  redis: { image: "redis:8" }\n  seed: { image: shop, command: npm run seed }\n  job: { image: shop }\n' +
  '  app:\n    image: shop\n    environment: [REDIS_URL=redis://localhost:6379]\n    depends_on:\n' +
  '      seed: { condition: service_started }\n      job: { condition: service_completed_successfully }\n';
const busy = { ...running, runningContainers: ['shop-job-1'] };
const [wait, up] = ['docker wait shop-job-1 | grep -qx 0', 'docker compose up -d --no-deps'];

test.each([
  ["doesn't run a finished job again", stopped, stopped, `${up} app`],
  ['repeats an interrupted job first', { ...stopped, isUnfinished: true }, stopped, `${up} job app`],
  ['runs only after a running job has succeeded', busy, stopped, `${wait} && ${up} app`],
  ['keeps the order of the others that wait', busy, created, `${wait} && ${up} seed app`],
])("a waiting app's `compose up` %s", async (_, job, seed, command) => {
  const facts = await factsOfFiles(filesOf({ 'compose.yml': withJobs }));
  const states: Record<string, object> = { redis: running, seed, job, app: created };
  for (const { probe, subject, data } of facts.facts)
    if (probe === 'program') Object.assign(data, { createdIn: 'docker' }, states[subject.split(' ')[0] ?? '']);
  const { rootCauses } = verdictOn({ ...facts, look: 'live' }, 0);
  expect(rootCauses.find(({ code }) => code === 'config/localhost-in-container')?.remedies[0]?.commands).toEqual([
    command,
  ]);
});
