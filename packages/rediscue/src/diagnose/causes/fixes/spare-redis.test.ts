import { expect, test } from 'vitest';
import { filesOf } from '../../files/files.fixture.ts';
import { factsOfFiles } from '../../project.ts';
import { verdictOn } from '../../verdict.ts';

const compose =
  'services:\n  redis: { image: "redis:8" }\n' +
  '  app: { image: shop, depends_on: [redis], environment: [REDIS_URL=redis://localhost:6379] }\n';

test.each([
  ['leaves a running Redis alone', 1, ['--no-deps']],
  ['starts a stopped Redis without replacing it', 0, ['--no-recreate', '--no-deps']],
])("an app's `compose up` %s", async (_, activeContainers, options) => {
  const facts = await factsOfFiles(filesOf({ 'compose.yml': compose }));
  for (const { probe, data } of facts.facts)
    if (probe === 'program') Object.assign(data, { createdIn: 'docker', activeContainers });
  const { rootCauses } = verdictOn({ ...facts, look: 'live' }, 0);
  expect(rootCauses.find(({ code }) => code === 'config/localhost-in-container')?.remedies[0]?.commands).toEqual(
    options.map((option) => `docker compose up -d ${option} app`),
  );
});
