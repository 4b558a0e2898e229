import { fork } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';

/** The command line for processes that are not a person's. */
const ownProgram = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? '../../cli/scheduled.ts' : './scheduled.mjs', import.meta.url),
);

const mark = 'REDISCUE_SCHEDULED';

/** Whether `runProgram` started this process. */
export const isScheduled = (environment: Readonly<Record<string, string | undefined>>): boolean =>
  environment[mark] === 'yes';

export interface Surroundings {
  /** The project's. */
  folder: string;
  environment: NodeJS.ProcessEnv;
  timeoutMs: number;
  /** Ends it early. */
  signal: AbortSignal;
  /** The command line to start. Default: the one that belongs to this file. */
  program?: string;
  /** It needs its result soon, also on a busy machine. Default: it leaves the processor to others. */
  isUrgent?: boolean;
}

/** How a command ended. */
export interface Ended {
  /** Null: it did not end by itself. */
  status: number | null;
  /** What it printed as JSON; null where there is none. */
  document: unknown;
  /** Why it did not end by itself, or else the error of its crash, or the last line of its messages. */
  why: string;
}

/** What a command may print. A longer report is not read, but its exit status counts. */
const longestOutput = 8 * 1024 * 1024;
const longestMessages = 4 * 1024;
/** Time to stop its servers and remove its files. */
const tidyingMs = 10_000;

/** Runs a command of ours in a process of its own, which leaves the processor to others. */
export function runProgram(argv: readonly string[], surroundings: Surroundings): Promise<Ended> {
  const { folder, environment, timeoutMs, signal, program = ownProgram, isUrgent = false } = surroundings;
  return new Promise((resolve) => {
    const child = fork(program, argv, {
      cwd: folder,
      env: { ...environment, [mark]: 'yes' },
      execArgv: [],
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
    if (!isUrgent) lowerPriority(child.pid);
    const output: Buffer[] = [];
    let length = 0;
    child.stdout?.on('data', (chunk: Buffer) => {
      length += chunk.length;
      if (length <= longestOutput) output.push(chunk);
      else output.length = 0;
    });
    let messages = '';
    child.stderr?.on('data', (chunk: Buffer) => {
      messages = `${messages}${chunk}`.slice(-longestMessages);
    });

    let stopped: string | null = null;
    let kill: NodeJS.Timeout | undefined;
    const stop = (why: string) => {
      if (stopped !== null) return;
      stopped = why;
      child.kill('SIGTERM');
      kill = setTimeout(() => child.kill('SIGKILL'), tidyingMs);
    };
    const late = setTimeout(() => stop('it took too long and was stopped'), timeoutMs);
    const onAbort = () => stop('the agent was stopped');
    signal.addEventListener('abort', onAbort, { once: true });
    if (signal.aborted) onAbort();

    const end = (status: number | null, why: string) => {
      clearTimeout(late);
      clearTimeout(kill);
      signal.removeEventListener('abort', onAbort);
      // What it says of its interruption helps nobody. It may also have been done just then.
      if (stopped !== null && status !== 0) resolve({ status: null, document: null, why: stopped });
      else resolve({ status, document: parsed(output), why });
    };
    child.on('error', (error) => end(null, `it couldn't start: ${error.message}`));
    child.on('close', (status, killedBy) => {
      end(status, killedBy === null ? lastWords(messages) : `its process was killed (${killedBy})`);
    });
  });
}

/** After a crash, Node.js prints the error, its stack, and its own version. */
function lastWords(messages: string): string {
  const lines = messages.trim().split('\n');
  const last = lines.at(-1) ?? '';
  return /^Node\.js v\d/.test(last) ? (lines.findLast((line) => /^\w*Error\b/.test(line)) ?? 'it crashed') : last;
}

function lowerPriority(pid: number | undefined): void {
  try {
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // It has ended already, or the system doesn't allow it.
  }
}

function parsed(output: readonly Buffer[]): unknown {
  try {
    return JSON.parse(Buffer.concat(output).toString());
  } catch {
    return null;
  }
}
