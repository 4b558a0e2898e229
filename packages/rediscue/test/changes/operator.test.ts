import { expect, test } from 'vitest';
import type { App } from './app.ts';
import { Operator } from './operator.ts';
import { Outcome } from './outcome.ts';
import type { Stage } from './stage.ts';
import type { Answer, Terminal } from './terminal.ts';
import type { Trial } from './trial.ts';

const done = { status: 0, text: '' };
const refusal = { status: 3, text: 'Give both the same password first, or add --set break-clients=yes' };
const lastStep = { status: 0, text: 'To keep it after a restart: rediscue run recreate-container' };

function operatorOf(answers: Answer[], app: App, trustsExitCode = false): Operator {
  const next = async () => answers.shift();
  const terminal = { rediscue: next, paste: next, canPaste: () => true } as unknown as Terminal;
  const stage = { options: {}, evictions: { read: async () => {} } } as unknown as Stage;
  const [scene, course] = [{ command: 'config apply hz=20' }, { interruption: null, trustsExitCode }];
  const trial: Trial = { scene, course, topology: 'server', binary: '', seed: 1, traits: [] };
  return new Operator(trial, stage, app, terminal, new Outcome());
}

test.each([
  ['the change', [done, refusal, done], true],
  ['its last step', [done, lastStep, refusal, done], false],
])('whether a waiver for %s excuses a lockout', async (_, answers: Answer[], isExcused) => {
  const app = { mayBeRefused: false } as App;
  await operatorOf(answers, app).change();
  expect(answers).toEqual([]);
  expect(app.mayBeRefused).toBe(isExcused);
});

const unfinished = { status: 1, text: `A restart gives redis \`appendonly no\` again.\n${lastStep.text}` };

test.each([
  ['follows the last step of an unfinished change', [done, unfinished, done], { status: 0, isKept: true }],
  ['leaves it out after exit code 0', [done, lastStep], { status: 0, isLeftOpen: true }],
])('who trusts the exit code %s', async (_, answers: Answer[], change) => {
  expect(await operatorOf(answers, { mayBeRefused: false } as App, true).change()).toMatchObject(change);
  expect(answers).toEqual([]);
});
