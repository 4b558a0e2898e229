import { expect, test } from 'vitest';
import { firstFix } from '../../../report/same-cause.ts';
import { decideExitCode } from '../../../report/verdict/exit-code.ts';
import { verdictOf } from '../../../report/verdict/index.ts';
import { readAppLog } from '../../../sources/probes/app/log/index.ts';
import { verdictOn } from '../../../verdict.ts';
import { type ExampleFacts, exampleFacts } from '../example-facts.ts';

const trace = (caller: string) => [
  'Traceback (most recent call last):',
  '  File "/app/.heroku/python/lib/python3.11/site-packages/quart/app.py", line 1766, in process_response',
  `  File "${caller}", line 256, in set`,
  '  File "/app/.heroku/python/lib/python3.11/site-packages/redis/asyncio/client.py", line 484, in execute_command',
  'redis.exceptions.ConnectionError: Error 111 connecting to localhost:6379. Connection refused.',
];
const inLibrary = trace('/app/.heroku/python/lib/python3.11/site-packages/quart_session/sessions.py');
const ofWeb = (lines: readonly string[]) => lines.map((line) => `app[web.1]: ${line}`);
const deploy = [
  'app[api]: Release v8 created by user dev@example.org',
  'heroku[web.1]: Starting process with command `hypercorn app:app`',
  'heroku[web.1]: State changed from starting to up',
  'heroku[router]: at=info method=GET path="/" dyno=web.1 status=200',
];

/** `hasRedis`: a Redis elsewhere was checked, and works. */
function reportOn(lines: readonly string[], { file = '-', hasRedis = false, looked = [] as object[] } = {}) {
  const text = lines.map((line) => `2026-03-01T10:00:00.677020+00:00 ${line}`).join('\n');
  const log = readAppLog(file, { text, skippedBytes: 0, skippedLines: 0 }, { from: 'argument' });
  const platform = { name: 'Heroku', variable: { name: 'REDIS_URL', place: { file: 'app.py', line: 8 } } };
  const machine = { appLog: { ...log, platform }, loggedAddresses: { addresses: looked } };
  const all = exampleFacts({ machine } as ExampleFacts);
  const report = verdictOn(hasRedis ? all : { ...all, facts: all.facts.filter(({ probe }) => probe in machine) }, 0);
  return { ...report, ...verdictOf(report), exit: decideExitCode(report) };
}

test.each([
  [false, 3],
  [true, 0],
])('an error from before a deploy gets neither a cross nor a tick (with a Redis: %s)', (hasRedis, exit) => {
  const report = reportOn([...ofWeb(inLibrary), ...deploy], { hasRedis });
  expect(report).toMatchObject({ mark: 'unknown', exit, app: 'not-seen' });
  expect(report.links).toContainEqual(expect.objectContaining({ witness: 'app', state: 'unknown' }));
  expect(report.rootCauses).toContainEqual(
    expect.objectContaining({ severity: 'warning', summary: expect.stringContaining('before the deploy in line 6') }),
  );
});

test('an unknown error is shown only if it may be of the new version', () => {
  const strange = 'app[web.1]: Error: the Redis listener has died';
  const unchecked = (lines: string[]) => JSON.stringify(reportOn([...ofWeb(inLibrary), ...lines]).notChecked);
  expect(unchecked([strange, ...deploy])).not.toContain('has died');
  expect(unchecked([...deploy, strange])).toContain('has died');
});

test("another error of the new version, or another dyno's, fails", () => {
  for (const line of ['app[web.1]: NOAUTH Authentication required.', `app[web.2]: ${inLibrary.at(-1)}`])
    expect(reportOn([...ofWeb(inLibrary), ...deploy, line])).toMatchObject({ mark: 'fails', exit: 1 });
});

test("localhost at a platform says who called, and doesn't claim that the variable is missing or arrives", () => {
  const [root] = reportOn(ofWeb(inLibrary)).rootCauses;
  expect(root?.summary).toContain('The failing call came from the library quart_session. app.py:8 reads REDIS_URL.');
  expect(root?.remedies).toMatchObject([
    {
      title: expect.stringMatching(/^Check whether your app has REDIS_URL at Heroku\. If not, .* If it has, /),
      commands: ["heroku config | grep -o '^[A-Z0-9_]*:'"],
      changes: false,
    },
  ]);
  expect(reportOn(ofWeb(trace('/app/cache.py'))).rootCauses[0]?.summary).toContain('came from /app/cache.py:256.');
});

test('the step for an address in the code needs no other step before it', () => {
  const lines = [{ place: { file: 'cache.py', line: 3 }, namesRedis: true }];
  const report = reportOn(ofWeb(inLibrary), { looked: [{ address: 'localhost:6379', lines }] });
  expect(report.rootCauses.map((root) => firstFix(root)?.title)).toEqual([
    'Read the address from REDIS_URL here, and check that it is set at Heroku',
  ]);
});

test.each(['-', 'heroku.log'])("a fix is checked with the platform's new log, in %s", (file) => {
  const { rootCauses } = reportOn(['app[web.1]: NOAUTH Authentication required.'], { file });
  expect(rootCauses[0]?.remedies[0]?.verify).toContain(`rediscue diagnose --log ${file}`);
});
