import { createInterface, type Interface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import type { QuestionOptions } from '../common/command/consent.ts';
import { errors } from '../common/errors/errors.ts';

/**
 * Asks a person for yes or no on the terminal; null where there is none to ask. Anything but `y` or `yes` is no.
 * Ctrl-C, Ctrl-D, a closed terminal and a request to end throw `cli/cancelled`, which says what was `changed` before
 * the question.
 */
export async function ask(
  question: string,
  signal: AbortSignal,
  { changed = 'Nothing was changed.', withdrawn, expected, enterAgrees }: QuestionOptions = {},
): Promise<boolean | null> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return null;
  const prompt = createInterface({ input: process.stdin, output: process.stderr });
  const closed = whenClosed(prompt);
  // It rejects when the terminal is closed or the signal aborts: both mean that the person wants to stop.
  const ending = withdrawn === undefined ? signal : AbortSignal.any([signal, withdrawn]);
  const choices = enterAgrees ? ' [Y/n]' : ' [y/N]';
  const asked = prompt
    .question(`${question}${expected === undefined ? choices : ''} `, { signal: ending })
    .catch(() => null);
  const answer = await Promise.race([asked, closed]);
  prompt.close();
  if (answer !== null && expected !== undefined) return answer.trim() === expected;
  if (enterAgrees && answer?.trim() === '') return true;
  if (answer !== null) return /^y(es)?$/i.test(answer.trim());
  process.stderr.write('\n');
  if (withdrawn?.aborted && !signal.aborted) return null;
  throw errors.cancelled({ changed });
}

/** Asks for a number from 1 to `count`; null where there is no terminal. No answer throws `cli/cancelled`. */
export async function askNumber(question: string, count: number, signal: AbortSignal): Promise<number | null> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return null;
  const prompt = createInterface({ input: process.stdin, output: process.stderr });
  const closed = whenClosed(prompt);
  try {
    for (let asked = `${question} [1-${count}] `; ; asked = `Type a number from 1 to ${count}, or Enter to cancel: `) {
      const answer = await Promise.race([prompt.question(asked, { signal }).catch(() => null), closed]);
      if (answer === null) process.stderr.write('\n');
      if (!answer?.trim()) throw errors.cancelled({ changed: 'Nothing was changed.' });
      const number = Number(answer);
      if (Number.isInteger(number) && number >= 1 && number <= count) return number;
    }
  } finally {
    prompt.close();
  }
}

/** Asks for a secret, and shows nothing of what is typed; null where there is no terminal. Throws `cli/cancelled`. */
export async function askSecret(question: string, signal: AbortSignal): Promise<string | null> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return null;
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const prompt = createInterface({ input: process.stdin, output: nowhere, terminal: true });
  // From here on, the terminal itself shows nothing either.
  process.stderr.write(`${question} `);
  const closed = whenClosed(prompt);
  const answer = await Promise.race([prompt.question('', { signal }).catch(() => null), closed]);
  prompt.close();
  process.stderr.write('\n');
  if (answer === null) throw errors.cancelled({ changed: 'Nothing was changed.' });
  return answer;
}

/** A terminal that is gone also fails when the prompt resets it. */
const whenClosed = (prompt: Interface): Promise<null> =>
  new Promise((resolve) => {
    for (const event of ['close', 'error']) prompt.on(event, () => resolve(null));
  });
