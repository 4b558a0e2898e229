import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkHistory } from './checker/index.ts';
import { type PlanStep, planFaults } from './plan.ts';
import { describe } from './report.ts';
import { runRound } from './round.ts';

test('the library keeps its promises under every kind of fault', async () => {
  const seed = Number(process.env.SEED ?? 1);
  const library = join(import.meta.dirname, '../../src/index.ts');
  const history = await runRound({ library, seed, plan: planFaults(seed, 16), isVariant: false });
  expect(checkHistory(history).map((violation) => describe(history, violation))).toEqual([]);
  expect(history.faults).toHaveLength(16);
});

test('a library that sends a write twice is found, and the report names the call and its fault', async () => {
  const library = join(import.meta.dirname, 'app/careless-library.ts');
  const step: PlanStep = {
    server: null,
    apps: ['ioredis', 'ioredis-plain'].map((app) => ({ kind: 'lost-answer', app, ms: 200, write: 'command' })),
    calmMs: 100,
  };
  const history = await runRound({ library, seed: 1, plan: [step, step], isVariant: false });
  const report = checkHistory(history).map((violation) => describe(history, violation));
  expect(report).toContainEqual(
    expect.stringMatching(/^✖ ran-twice: command, ioredis.*FAULT lost-answer \(command\).*on counter:command: ok/s),
  );
});

test('a library that accepts an ended session for too long is found', async () => {
  const library = join(import.meta.dirname, 'app/trusting-library.ts');
  const step: PlanStep = {
    server: null,
    apps: ['node-redis', 'ioredis-plain'].map((app) => ({ kind: 'cut-off', app, ms: 1500, write: 'session' })),
    calmMs: 1500,
  };
  const history = await runRound({ library, seed: 1, plan: [step, step, step, step], isVariant: false });
  const report = checkHistory(history).map((violation) => describe(history, violation));
  expect(report).toContainEqual(
    expect.stringMatching(/^✖ ended-session-accepted.*The limit is 400 ms.*FAULT cut-off/s),
  );
});
