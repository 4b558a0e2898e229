import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

const settings = `import os
CELERY_BROKER_URL = os.environ["CELERY_BROKER_URL"]
CELERY_RESULT_BACKEND = os.getenv("CELERY_RESULT_BACKEND")
RATELIMIT_STORAGE_URI = os.getenv("LIMITS_URI")
`;

async function targetsOf(env: string, code = settings) {
  const files = filesOf({ '.env': env, 'shop/settings.py': code });
  return projectModel(files, await readersFor(files.paths)).targets.map(({ target: { fact } }) => [
    fact.name,
    ...fact.problems.map(({ kind }) => kind),
  ]);
}

test.each([
  'CELERY_RESULT_BACKEND=django-db',
  'CELERY_RESULT_BACKEND=rpc://',
  'CELERY_RESULT_BACKEND=db+postgresql://app@db/results',
  'CELERY_BROKER_URL=amqp://guest@rabbit:5672//',
  'LIMITS_URI=memory://',
])('%s is no Redis', async (line) => {
  expect(await targetsOf(line)).toEqual([]);
});

test.each([
  ['CELERY_RESULT_BACKEND=redis', 'redis://redis:6379'],
  ['CELERY_BROKER_URL=cache.example:6379/1', 'redis://cache.example:6379/1'],
])('%s is an address that the library does not take', async (line, name) => {
  expect(await targetsOf(line)).toEqual([[name, 'invalid-url']]);
});

test('a Redis counts beside another kind of server', async () => {
  expect(await targetsOf('CELERY_BROKER_URL=amqp://rabbit\nCELERY_RESULT_BACKEND=rediss://h:6380/1')).toEqual([
    ['rediss://h:6380/1'],
  ]);
});

test("Celery's own variable counts before what the code fixes", async () => {
  const code = 'CELERY_BROKER_URL = "redis://localhost:6379/0"\n';
  expect(await targetsOf('CELERY_BROKER_URL=redis://cache:6379/0', code)).toEqual([['redis://cache:6379/0']]);
  expect(await targetsOf('', code)).toEqual([['redis://localhost:6379/0']]);
});
