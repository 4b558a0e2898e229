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

test.each([
  ['the change', [done, refusal, done], true],
  ['its last step', [done, lastStep, refusal, done], false],
])('whether a waiver for %s excuses a lockout', async (_, answers: Answer[], isExcused) => {
  const next = async () => answers.shift();
  const terminal = { rediscue: next, paste: next, canPaste: () => true } as unknown as Terminal;
  const stage = { options: {}, evictions: { read: async () => {} } } as unknown as Stage;
  const app = { mayBeRefused: false } as App;
  const [scene, course] = [{ command: 'config apply hz=20' }, { interruption: null }];
  const trial: Trial = { scene, course, topology: 'server', binary: '', seed: 1, traits: [] };
  await new Operator(trial, stage, app, terminal, new Outcome()).change();
  expect(answers).toEqual([]);
  expect(app.mayBeRefused).toBe(isExcused);
});
