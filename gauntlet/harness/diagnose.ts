import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Report } from '../../packages/rediscue/src/diagnose/report/contract.ts';
import { runFolders } from '../../testbed/index.ts';
import type { Arranged } from './scenario.ts';
import { runInSession } from './sessions.ts';

/** The program that was built here, or another installation of it. */
export const program =
  process.env.GAUNTLET_PROGRAM ?? fileURLToPath(new URL('../../packages/rediscue/dist/rediscue.mjs', import.meta.url));

/** Environment of every run, unless its scenario changes it. */
export const everywhere: Record<string, string> = {};

export interface Run {
  report: Report | null;
  exit: number | null;
  wallMs: number;
  stdout: string;
  stderr: string;
  /** The report as text, if that was asked for. */
  screen: string;
  /** The facts that it would have saved with `--facts`. */
  facts: string;
}

/** Environment of a scenario's programs. */
export const environmentOf = (env: Record<string, string>, home: string): Record<string, string> => ({
  PATH: process.env.PATH ?? '',
  HOME: home,
  ...runFolders,
  ...everywhere,
  ...env,
});

const limitMs = 30_000;

/** Runs the built program as a user would, and reads its output. `withScreen`: as text, too. */
export async function runDiagnose(
  { command: name = 'diagnose', targets = [], env = {}, project, options = [], app, through = [] }: Partial<Arranged>,
  cwd: string,
  withScreen = false,
): Promise<Run> {
  const where = project && name === 'diagnose' ? ['--project', project] : [];
  const file = join(tmpdir(), `rediscue-facts-${randomUUID()}.json`);
  const saved = name === 'diagnose' ? ['--save-facts', file] : [];
  // One diagnosis gives both: with the JSON in a file, the screen has the text.
  const reportFile = join(tmpdir(), `rediscue-report-${randomUUID()}.json`);
  const format = withScreen ? ['--format', 'json', '--output', reportFile] : ['--json'];
  const argv = [name, ...targets, ...where, ...format, ...saved, ...options, ...(app ? ['--', ...app] : [])];
  const folder = project ?? cwd;
  const started = performance.now();
  const reply = await runProgram(argv, { folder, home: cwd, env, through });
  const wallMs = performance.now() - started;
  const [facts, written] = [taken(file), taken(reportFile)];
  const { status = null, stdout: printed = '', stderr = '' } = reply ?? {};
  // A failure is printed as JSON.
  const [stdout, screen] = written === '' || printed.startsWith('{') ? [printed, ''] : [written, printed];
  return { report: parseReport(stdout), exit: status, wallMs, stdout, stderr, screen, facts };
}

function taken(file: string): string {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  rmSync(file, { force: true });
  return text;
}

interface Surroundings extends Pick<Arranged, 'env' | 'through'> {
  folder: string;
  home: string;
}

/** Runs a command of the built program, if possible in a process that has run others. Null: it hung. */
export function runProgram(
  argv: readonly string[],
  { folder, home, env = {}, through = [] }: Surroundings,
): Promise<Printed | null> {
  const environment = environmentOf(env, home);
  // Only a person may start an app, and a session is none.
  const isPlain = !argv.includes('--') && !Object.keys(env).some((each) => readByNode.test(each));
  return isPlain && process.env.GAUNTLET_PROGRAM === undefined
    ? runInSession({ argv, folder, environment }, limitMs, through)
    : runAlone([...through, process.execPath, program, ...argv], folder, environment);
}

/** These variables only take effect at the start of a process: such scenarios run the program as a user starts it. */
const readByNode = /^(NODE_|SSL_|TZ$|LANG$|LC_)/;

interface Printed {
  stdout: string;
  stderr: string;
  status: number | null;
}

function runAlone([command = '', ...args]: string[], cwd: string, env: NodeJS.ProcessEnv): Promise<Printed> {
  const child = spawn(command, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (chunk) => {
    stdout += chunk;
  });
  child.stderr.on('data', (chunk) => {
    stderr += chunk;
  });
  const cutOff = setTimeout(() => child.kill('SIGKILL'), limitMs);
  return new Promise((resolve) => {
    child.on('close', (status) => {
      clearTimeout(cutOff);
      resolve({ stdout, stderr, status });
    });
  });
}

export function parseReport(text: string): Report | null {
  try {
    const document = JSON.parse(text) as Report;
    return Array.isArray(document.rootCauses) ? document : null;
  } catch {
    return null;
  }
}
