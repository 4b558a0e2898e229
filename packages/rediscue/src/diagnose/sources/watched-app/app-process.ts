import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, constants, openSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { isInForeground } from '../../../common/os/own-process.ts';
import { withSystemTools } from '../../../common/os/shell.ts';
import { programCall } from '../../../common/os/windows.ts';
import { maskArguments } from '../../../common/secrets/index.ts';
import { appErrors } from './errors.ts';
import type { Launch } from './mechanism.ts';

export interface AppProcess {
  stdout: Readable;
  stderr: Readable;
  /** Null until the first process has exited. Its children may live on. */
  exit: { status: number | null; signal: string | null } | null;
  /** Whether what is typed on the terminal goes to the app. */
  passInput(isOn: boolean): void;
  close(): void;
}

interface StartOptions {
  cwd: string;
  /** The private folder, if there is one. */
  folder: string | null;
  input: 'inherit' | 'none';
  /** Called at once with the ID of the app's process group. */
  onGroup(group: number): void;
}

/** Starts the app in a session of its own, so that Ctrl-C reaches only Rediscue, which then stops all of the app. */
export async function startApp({ command, environment }: Launch, options: StartOptions): Promise<AppProcess> {
  const [program = '', ...words] = command;
  // A terminal is not handed over: the app could take the answer to our question, or switch Ctrl-C off.
  const isTyped = options.input === 'inherit' && process.stdin.isTTY;
  const { file, args, shell } = programCall(program, words);
  const pipes = options.folder === null ? null : outputPipes(options.folder);
  try {
    const child = spawn(file, args, {
      shell,
      cwd: options.cwd,
      env: environment,
      // On Windows, the app's children would open windows of their own.
      detached: process.platform !== 'win32',
      stdio: [
        isTyped ? 'pipe' : ({ inherit: 'inherit', none: 'ignore' } as const)[options.input],
        pipes?.[0]?.write ?? 'pipe',
        pipes?.[1]?.write ?? 'pipe',
      ],
    });
    if (child.pid !== undefined) options.onGroup(child.pid);
    await once(child, 'spawn');
    child.stdin?.on('error', () => undefined);
    const app: AppProcess = {
      stdout: pipes?.[0]?.read ?? (child.stdout as Readable),
      stderr: pipes?.[1]?.read ?? (child.stderr as Readable),
      exit: null,
      passInput: (isOn) => {
        if (child.stdin === null) return;
        // A job in the background is stopped when it reads its terminal.
        if (isOn && isInForeground()) process.stdin.pipe(child.stdin);
        else process.stdin.unpipe(child.stdin).pause();
      },
      close: () => {
        app.passInput(false);
        for (const stream of [child.stdin, app.stdout, app.stderr]) stream?.destroy();
        child.unref();
      },
    };
    child.once('exit', (status, signal) => {
      app.exit = { status, signal };
    });
    app.passInput(true);
    return app;
  } catch (error) {
    for (const { read } of pipes ?? []) read.destroy();
    const code = (error as NodeJS.ErrnoException).code ?? 'it failed';
    throw appErrors.cannotStart({ program: maskArguments([program]).shown.join(), code });
  } finally {
    for (const { write } of pipes ?? []) closeSync(write);
  }
}

/**
 * The pipes of Node.js are really sockets. On Linux, an app can't open /dev/stdout if that is a socket, and many write
 * their log there. So it gets real pipes.
 */
function outputPipes(folder: string): { read: Socket; write: number }[] | null {
  if (process.platform !== 'linux') return null;
  const paths = ['stdout', 'stderr'].map((name) => join(folder, name));
  const { status } = spawnSync('/bin/sh', ['-c', withSystemTools('mkfifo "$0" "$1"'), ...paths], { stdio: 'ignore' });
  if (status !== 0) return null;
  return paths.map((path) => {
    const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const write = openSync(path, constants.O_WRONLY);
    return { read: new Socket({ fd, readable: true, writable: false }), write };
  });
}
