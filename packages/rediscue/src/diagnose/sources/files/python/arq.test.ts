import { expect, test } from 'vitest';
import { read } from './uses.fixture.ts';

const worker = (fields: string, head = 'class WorkerSettings:') =>
  `from arq import cron, run_worker\nfrom arq.connections import RedisSettings\n${head}\n    functions = [send]\n    ${fields}\n`;

test.each([
  ['max_jobs = 3', ['redis://localhost:6379']],
  ['redis_url = os.environ["REDIS_URL"]', ['REDIS_URL', 'redis://localhost:6379 not redis_url']],
  ['redis_config = RedisSettings(host="q")', ['q', 'redis://localhost:6379 not redis_config']],
  ['redis_settings = RedisSettings(host="q")', ['q']],
  ['redis_settings = settings_of("queue")', []],
  ['redis_pool = pool', []],
  ['max_jobs = 3\nrun_worker(WorkerSettings, redis_settings=own())', []],
  ['max_jobs = 3\nWorkerSettings.redis_settings = own()', []],
])("arq's worker with %s", (fields, expected) => {
  const { uses = [] } = read({ 'app/worker.py': worker(fields) });
  const all = uses.map(
    ({ variable, fallback, ignored }) => `${variable ?? fallback}${ignored ? ` not ${ignored.name}` : ''}`,
  );
  expect(all.toSorted()).toEqual(expected.toSorted());
});

test('what a worker derives from may say where Redis is', () => {
  const { uses } = read({
    'app/worker.py': worker('max_jobs = 3', 'class WorkerSettings(shared.Base):'),
    'app/other.py': `${worker('redis_settings = own()', 'class Base:')}\nclass JobWorkerSettings(Base):\n    cron_jobs = []\n`,
  });
  expect(uses).toEqual([]);
});
