import { errors } from '../common/errors/errors.ts';
import { endNow, outliveReaders, writeAll, writeNow } from '../common/os/exit.ts';
import { capitalizePathVariable } from '../common/os/windows.ts';
import { hideSecrets } from '../common/secrets/known-secrets.ts';
import { answer, failed } from './answer.ts';
import type { Command, World } from './command.ts';
import { listenForInterrupts } from './interrupt.ts';
import { clearProgress, startProgress } from './progress.ts';
import { loadAll } from './registry.ts';
import { sentences } from './sentences.ts';
import { terminalOf } from './terminal.ts';

/**
 * Runs the command line: the one place that writes to stdout and sets the exit status. Whatever a person or another
 * program gets from here has no part of a secret in it.
 */
export async function main(argv: readonly string[]): Promise<never> {
  outliveReaders();
  capitalizePathVariable();
  const noColour = argv.includes('--no-color');
  const stderr = terminalOf(process.stderr, process.env, noColour);
  const stdout = terminalOf(process.stdout, process.env, noColour);
  const atOnce = () => {
    writeNow(2, '\n');
    endNow(130);
  };
  const interrupts = listenForInterrupts(atOnce);
  const { signal, asked, onInterrupt, catchInterrupts, leaveToCommand, outliveTerminal, stopListening } = interrupts;
  const world: World = {
    environment: process.env,
    folder: process.cwd(),
    signal,
    stdin: () => (process.stdin.isTTY ? null : process.stdin),
    stdout,
    stderr,
    print: (text) => {
      clearProgress();
      process.stdout.write(hideSecrets(text));
    },
    note: (text) => {
      clearProgress();
      process.stderr.write(sentences(hideSecrets(text), stderr));
    },
    progress: (text, options) => startProgress(process.stderr, stderr, () => hideSecrets(text()), options),
    ask: async (question, options) => {
      if (interrupts.isTerminalClosed()) return null;
      const { ask } = await import('./ask.ts');
      // The answers behind it need room, too.
      const room = { ...stderr, width: stderr.width - ' [y/N] '.length };
      return ask(sentences(hideSecrets(question), room), signal, options);
    },
    choose: async (question, count) => {
      if (interrupts.isTerminalClosed()) return null;
      clearProgress();
      return (await import('./ask.ts')).askNumber(sentences(hideSecrets(question), stderr), count, signal);
    },
    askSecret: async (question) =>
      interrupts.isTerminalClosed() ? null : (await import('./ask.ts')).askSecret(question, signal),
    onInterrupt,
    catchInterrupts,
    outliveTerminal,
    passOn: (stream, text) => void process[stream].write(hideSecrets(text)),
    commands: loadAll,
  };
  let tidiesUp = false;
  const onCommand = (command: Command) => {
    tidiesUp = command.tidiesUp === true && !signal.aborted;
    if (tidiesUp) leaveToCommand();
    if (command.runsProgram) stopListening();
  };
  const isInterrupted = () => signal.aborted && !tidiesUp;
  const interrupted = () => failed(errors.interrupted({}), argv, world);
  // What says itself that it was interrupted knows best how it left things.
  const work = answer(argv, world, onCommand).then((result) =>
    isInterrupted() && result.status !== 130 ? interrupted() : result,
  );
  // Node.js would exit with 13, and say nothing.
  const stalled = new Promise((resolve) => process.once('beforeExit', resolve)).then(() =>
    failed(errors.bug({ what: 'the command waits for something that has ended' }), argv, world),
  );
  const result = await Promise.race([work, asked.then(interrupted), stalled]);
  if (stderr.isTerminal && signal.aborted) writeNow(2, '\r\x1b[K');
  await Promise.race([
    Promise.all([writeAll(process.stdout, result.stdout), writeAll(process.stderr, result.stderr)]),
    asked,
  ]);
  // The request whose answer led here still counts as open, and `endNow` would skip what is done at an exit.
  await new Promise((resolve) => setImmediate(resolve));
  return endNow(result.status);
}
