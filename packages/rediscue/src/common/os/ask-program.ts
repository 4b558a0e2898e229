import { type ExecFileException, type ExecFileOptions, execFile } from 'node:child_process';

interface ProgramAnswer {
  error: ExecFileException | null;
  stdout: string;
  stderr: string;
}

/**
 * Runs a program that changes nothing, without input. It shares our terminal, so Ctrl-C ends it. So does a terminal
 * that closes, although our own work may go on: then it is run once more.
 */
export async function askProgram(
  program: string,
  words: readonly string[],
  options: ExecFileOptions,
): Promise<ProgramAnswer> {
  const run = () =>
    new Promise<ProgramAnswer>((resolve) => {
      execFile(program, words, { ...options, encoding: 'utf8' }, (error, stdout, stderr) =>
        resolve({ error, stdout, stderr }),
      )
        .stdin?.on('error', () => undefined)
        .end();
    });
  const answer = await run();
  return answer.error?.signal === 'SIGHUP' ? run() : answer;
}
