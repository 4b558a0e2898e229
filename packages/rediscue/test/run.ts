import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { runFolders, type World } from '../../../testbed/index.ts';
import { Session } from '../src/watch/agent/session.ts';
import type { Answer } from '../src/watch/agent/session-messages.ts';

/**
 * What `npm run build` made. In a checkout, `bin/rediscue.js` first looks for newer sources, which takes as long as
 * Node.js itself. RUN_PROGRAM names another Node.js and another installation: `/path/to/node /path/to/rediscue.js`.
 */
export const program = process.env.RUN_PROGRAM?.split(' ') ?? [
  process.execPath,
  join(import.meta.dirname, '../dist/rediscue.mjs'),
];

export interface Run {
  status: number | null;
  stdout: string;
  stderr: string;
  ms: number;
}

export interface RunOptions {
  /** Another Node.js, or another installation. */
  program?: readonly string[];
  environment?: Record<string, string>;
  folder?: string;
  input?: string;
  /** Prefix that runs the program elsewhere, such as `apart`. */
  through?: readonly string[];
  /** It leads a process group, as a job of a shell does. */
  isJob?: boolean;
  /** Called with the process once it runs. */
  during?: (pid: number) => Promise<void>;
  /** Called with what it prints, as it comes. */
  onStdout?: (text: string) => void;
}

/** A network and processes of its own: the program can reach no other server, whatever its arguments. */
export const apart = [
  'unshare',
  '--net',
  '--pid',
  '--fork',
  '--kill-child',
  '--mount-proc',
  'sh',
  '-c',
  'ip link set lo up && exec "$@"',
  'sh',
];

/** Nothing of ours that could change what it says. */
const surroundings = (world: World): Record<string, string> => ({
  PATH: process.env.PATH ?? '',
  HOME: world.folder,
  LANG: 'C.UTF-8',
  ...runFolders,
});

/** Runs the program as a person does. */
export async function rediscue(
  world: World,
  args: readonly string[],
  {
    program: started = program,
    environment = {},
    folder = world.folder,
    input,
    through = [],
    isJob = false,
    during,
    onStdout,
  }: RunOptions = {},
): Promise<Run> {
  const since = performance.now();
  const [command, ...words] = [...through, ...started, ...args] as [string, ...string[]];
  const child = spawn(command, words, {
    cwd: folder,
    env: { ...surroundings(world), ...environment },
    stdio: ['pipe', 'pipe', 'pipe'],
    detached: isJob,
  });
  world.defer(() => child.kill('SIGKILL'));
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (chunk: Buffer) => {
    stdout += chunk.toString();
    onStdout?.(chunk.toString());
  });
  child.stderr.on('data', (chunk: Buffer) => {
    stderr += chunk.toString();
  });
  // It may have ended before it read anything.
  child.stdin.on('error', () => undefined);
  child.stdin.end(input ?? '');
  const status = new Promise<number | null>((resolve) => child.once('close', resolve));
  if (during !== undefined && child.pid !== undefined) await during(child.pid);
  return { status: await status, stdout, stderr, ms: performance.now() - since };
}

const hangsMs = 120_000;
/** By the prefix that runs them elsewhere. */
const sessions = new Map<string, Session>();

function sessionOf(world: World, through: readonly string[]): Session {
  const key = through.join(' ');
  const known = sessions.get(key);
  if (known !== undefined) return known;
  const session = new Session({ program: join(import.meta.dirname, '../dist/session.mjs'), through, execArgv: [] });
  sessions.set(key, session);
  // What it runs in is gone after the test.
  if (through.length > 0)
    world.defer(() => {
      session.close();
      sessions.delete(key);
    });
  return session;
}

/** Runs one command, where its process doesn't matter: in one that has run others, which takes a tenth of the time. */
export async function runCommand(
  world: World,
  argv: readonly string[],
  {
    environment = {},
    folder = world.folder,
    through = [],
  }: Pick<RunOptions, 'environment' | 'folder' | 'through'> = {},
): Promise<Answer> {
  if (process.env.RUN_PROGRAM) {
    const { stdout, stderr, status } = await rediscue(world, argv, { environment, folder, through });
    return { stdout, stderr, status: status ?? Number.NaN };
  }
  const question = { argv, folder, environment: { ...surroundings(world), ...environment } };
  const reply = await sessionOf(world, through).ask(question, hangsMs);
  if (reply === null || !('answer' in reply)) throw new Error(`${argv.join(' ')}: ${JSON.stringify(reply)}`);
  return reply.answer;
}

/** The words of a call in a group, such as `config`. `undo` and `history` serve all groups, and belong to none. */
export const callInGroup = (group: string, words: readonly string[]): string[] =>
  ['undo', 'history'].includes(words[0] ?? '') ? [...words] : [group, ...words];
