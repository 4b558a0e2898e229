// Runs commands one after another, as its parent process asks: each after the first takes a tenth of the time.
// The parent sends a `Request`, and gets a `Reply` with its number.

import { unattendedContext } from '../common/command/context.ts';
import { shareProcess } from '../common/os/shared-process.ts';
import { knownPasswords } from '../common/secrets/known-passwords.ts';
import { forgetSecrets } from '../common/secrets/known-secrets.ts';
import { countingCommands } from '../redis/sent-commands.ts';
import { failed, readProject } from '../watch/agent/read-project.ts';
import type { CommandEnvironment, Question, Request, Result } from '../watch/agent/session-messages.ts';
import { answerCall } from './calls.ts';
import { letHeapGrowAtExit } from './small-heap.ts';

shareProcess();

async function reply(question: Question): Promise<Result> {
  forgetSecrets();
  enter(question);
  try {
    const { folder, environment } = question;
    const own = { folder, environment, signal: new AbortController().signal };
    if ('diagnose' in question) {
      const context = unattendedContext(own);
      const [diagnosis, sent] = await countingCommands(() => answerCall('diagnose', question.diagnose, context));
      return { diagnosis, sent };
    }
    if ('argv' in question)
      return { answer: await (await import('./answer-unattended.ts')).answerUnattended(question.argv, own) };
    return await readProject(question);
  } finally {
    // The folder can be removed.
    process.chdir('/');
  }
}

/** Programs that a command starts, and Node.js itself, read their surroundings from the process. */
function enter({ folder, environment }: CommandEnvironment): void {
  process.chdir(folder);
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
}

/** Most of a diagnosis is garbage afterwards. Until the next one, this process keeps only what it needs. */
function tidySoon(): void {
  clearTimeout(tidying);
  tidying = setTimeout(() => globalThis.gc?.(), 1000).unref();
}
let tidying: NodeJS.Timeout | undefined;

let last: Promise<unknown> = Promise.resolve();
process.on('message', ({ id, ...question }: Request) => {
  last = last.then(async () => {
    const outcome = await reply(question as Question).catch(failed);
    tidySoon();
    // The parent may have ended meanwhile.
    if (process.connected)
      process.send?.({ id, ...outcome, passwords: knownPasswords() }, undefined, undefined, () => undefined);
  });
});
// The agent starts this process with a small heap.
letHeapGrowAtExit();
process.on('disconnect', () => process.exit(0));
