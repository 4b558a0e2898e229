import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { callsIn } from './calls.ts';
import { appFolder, lines, observed } from './observe.fixture.ts';
import { runsTestsOnce } from './test-run.ts';
import { haveTestsStalled, usualTimes } from './when-to-stop.ts';

const scripts = { test: 'node app.js', ci: 'jest && echo ok', start: 'jest && node app.js', tdd: 'jest --watch' };
const files = {
  'package.json': JSON.stringify({ scripts }),
  Makefile: lines('RUN := uv run', 'serve: unit', '\t$(RUN) app.py', 'ci: unit ci', 'unit:', '\t@$(RUN) \\', 'pytest'),
  'dot.mk': lines('.PHONY: ci', 'ci:', '\tpytest', '.env:', '\tcp .env.example .env'),
  'ci.sh': 'pytest',
  'app.js': 'setTimeout(() => {}, 500);',
};

test.each([
  ['.venv/bin/pytest -q', true],
  ['python3 -u -m pytest', true],
  ['uv run --with redis python -m unittest', true],
  ['poetry run coverage run -m pytest', true],
  ['python manage.py test', true],
  ['bundle exec rspec', true],
  ['bin/rails test:system', true],
  ['go test ./...', true],
  ['node --test', true],
  ['pnpm --filter api exec vitest', true],
  ['npm run ci', true],
  ['make -j 2 ci', true],
  ['make -f dot.mk', true],
  ['bash -euo pipefail ci.sh', true],
  ['sh -e ci.sh', true],
  ['time -p pytest', true],
  ['dotenv -c test -- jest', true],
  ['npm t', true],
  ['npm -w api test', true],
  ['pnpm --filter api test', true],
  ['yarn workspace api test', true],
  ['php vendor/bin/phpunit', true],
  ['./gradlew :api:test', true],
  ['node --import ./setup.js --test', true],
  ['npm run ci -w api', false],
  ['pnpm --filter api ci', false],
  ['make', false],
  ['npm start', false],
  ['npm run tdd', false],
  ['npm test -- --watch', false],
  ['rails server -e test', false],
  ['uv run --with pytest app.py', false],
])('%s is a test run: %s', async (line, expected) => {
  await using world = new World();
  expect(runsTestsOnce(callsIn(line.split(' '), appFolder(world, files)))).toBe(expected);
});

test('a test run that never exits is stopped', async () => {
  await using world = new World();
  const request = { command: ['node', '--test', 'app.js'], times: { limitMs: 1, stalledMs: 200 } };
  const { fact } = await observed(appFolder(world, { 'app.js': 'setInterval(() => {}, 500);' }), request);
  expect(fact.run).toMatchObject({ isTestRun: true, endedBy: 'time' });
});

test.each([
  [{ failingSinceMs: 1000, printedAtMs: 2000 }, 32_000],
  [{ failingSinceMs: 1000, printedAtMs: 2000, busyAtMs: 40_000 }, 70_000],
  [{ failingSinceMs: 1000, printedAtMs: 120_000 }, 121_000],
  [{ failingSinceMs: 1000, workingSinceMs: 500, printedAtMs: 200_000 }, 320_000],
  [{ busyAtMs: 200_000 }, 320_000],
])('with %j, tests have stalled after %i ms', (given, atMs) => {
  const state = { failingSinceMs: null, workingSinceMs: null, printedAtMs: 0, busyAtMs: null, ...given };
  expect([atMs - 1, atMs].map((nowMs) => haveTestsStalled(state, nowMs, usualTimes, state))).toEqual([false, true]);
});

test('a test run is watched until it exits', async () => {
  await using world = new World();
  const request = { command: ['node', '--test', 'app.js'], times: { limitMs: 1 } };
  const { fact } = await observed(appFolder(world, files), request);
  expect(fact.run).toMatchObject({ isTestRun: true, endedBy: 'exit', status: 0 });
});
