import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sinceStart } from '../systemd/journal.ts';
import { errorsInFiles } from './found-logs.ts';

const error = 'Redis::CommandError (NOAUTH Authentication required.): Zq81LxWz\n';

test.each([
  ['an error at the end', 'log/development.log', error, 5, 1],
  ["Laravel's log", 'storage/logs/laravel.log', `${error}#0 /app/a.php(3): get()\n`, 5, 1],
  ['an old file', 'log/development.log', error, 3600, 0],
  ['a copy of an old log', 'logs/app.log', `2020-01-01T00:00:00Z ${error}`, 5, 0],
  ['an earlier error without a time', 'logs/app.log', `${error}Completed 200 OK\n`, 5, 0],
  ["the tests' log", 'log/test.log', error, 5, 0],
  ["Redis's log", 'logs/redis-server.log', error, 5, 0],
  ['saved output', 'saved.log', error, 5, 0],
  ['another service', 'logs/app.log', 'Error: connect ECONNREFUSED 127.0.0.1:5432\n', 5, 0],
])('log files: %s', async (_, file, text, ageSeconds, count) => {
  const project = mkdtempSync(join(tmpdir(), 'logs-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const [path, written] = [join(project, file), Date.now() / 1000 - ageSeconds];
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  utimesSync(path, written, written);
  const logs = await errorsInFiles({
    project,
    sinceMs: Date.now() - 60_000,
    secrets: ['Zq81LxWz'],
    redisAddresses: [],
  });
  expect(logs).toHaveLength(count);
  expect(JSON.stringify(logs)).not.toContain('Zq81LxWz');
});

test('a run that ended in the second of the start is left out', () => {
  const before = { atMs: 5100, text: error, isManagers: false };
  const after = { ...before, atMs: 5600, isMains: true as const };
  expect(sinceStart([before, after], 5000)).toEqual([after]);
});
