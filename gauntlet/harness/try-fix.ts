import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Report } from '../../packages/rediscue/src/diagnose/report/contract.ts';
import type { World } from '../../testbed/index.ts';
import { type Compared, DataInUse } from './data-in-use.ts';
import { environmentOf, type Run, runDiagnose, runProgram } from './diagnose.ts';
import { isSerious } from './judge-run.ts';
import { type PrintedFix, printedFix } from './printed-fix.ts';
import type { Arranged } from './scenario.ts';

type Remedy = Report['rootCauses'][number]['remedies'][number];

/** The result of the first printed fix. `left-out`: only a person, a cluster or a provider can do it. */
export type Fixed =
  | { state: 'healed'; compared: Compared | null }
  | { state: 'left-out'; why: string }
  | { state: 'failed'; complaints: string[] };

/** Folder of the `rediscue` command. */
const binaries = fileURLToPath(new URL('../../node_modules/.bin', import.meta.url));

/**
 * How long a fix may take to work. A replica first copies its data, and a Sentinel that was stopped does nothing for 30
 * s, on a busy machine several times.
 */
const patienceMs = 120_000;

/**
 * Pastes the first fix from the screen into bash, with only the credentials that it asks for, while an app writes. Then
 * it diagnoses again in the same shell: the cause has to be gone, without new faults, and without a loss of data that
 * the screen didn't announce.
 */
export async function tryFix(run: Run, arranged: Arranged, world: World): Promise<Fixed> {
  const root = run.report?.rootCauses[0];
  const remedy = root?.remedies[0];
  if (run.report == null || root === undefined || remedy === undefined)
    return { state: 'failed', complaints: ['there is no fix'] };
  if (arranged.byHand !== undefined) return { state: 'left-out', why: arranged.byHand };
  const why = leftOut(remedy);
  if (why !== null) return { state: 'left-out', why };
  if (!remedy.changes) return { state: 'failed', complaints: [`the first fix changes nothing: ${remedy.title}`] };
  const printed = remedy.edits?.length ? null : printedFix(run.screen, run.report);
  if (printed?.commands.length === 0)
    return { state: 'failed', complaints: [`the screen has no commands for "${remedy.title}":\n${run.screen}`] };
  return applyFix(printed, run.report, root, arranged, world);
}

/** Pastes the commands, and waits until the cause is gone. Without commands, it uses `--fix`. */
export async function applyFix(
  printed: PrintedFix | null,
  { findings }: Report,
  root: Report['rootCauses'][number],
  arranged: Arranged,
  world: World,
): Promise<Fixed> {
  const { folder } = world;
  const before = new Set([...findings.filter(isSerious).map(({ code }) => code), ...(arranged.traces ?? [])]);
  const data = printed && (await DataInUse.begin(world));
  const pasted = await (printed === null ? edit(arranged, folder) : pasteAndAccept(printed, arranged, folder));
  // A run may end with the command that makes its change last.
  const lasting = /after a restart: (rediscue config apply .*)/.exec(pasted.output)?.[1];
  if (printed && lasting) await paste({ ...printed, commands: [`${lasting} --yes`] }, arranged, folder);
  await data?.stopWriting();
  const failed = (wrong: string[]): Fixed => ({
    state: 'failed',
    complaints: [
      ...wrong,
      `what was pasted: ${printed?.commands.join(' ⏎ ') ?? '--fix'}`,
      `what it printed: ${pasted.output.slice(0, 600)}`,
    ],
  });
  // Exit code 1 is for a run that has worked, but leaves something to do.
  if (printed?.isRunbook && pasted.status !== 0 && pasted.status !== 1) return failed([`exit code ${pasted.status}`]);
  const app = withNewPassword(arranged, pasted.output, world);
  const until = performance.now() + patienceMs;
  for (let tries = 1; ; tries += 1) {
    const env = Object.fromEntries(
      Object.entries({ ...app.env, ...pasted.exported }).flatMap(([name, value]) =>
        value === undefined ? [] : [[name, value]],
      ),
    );
    const { report, stderr } = await runDiagnose({ ...app, env }, folder);
    const wrong = report === null ? [`no report: ${stderr.slice(0, 300)}`] : remaining(report, root, before);
    if (wrong.length === 0) {
      const compared = (await data?.compare(world.secrets)) ?? null;
      const lost = compared && printed && unannounced(compared, printed);
      return lost ? failed([lost]) : { state: 'healed', compared };
    }
    // On a busy machine, one diagnosis may take all of that time.
    if (performance.now() > until && tries >= 3) return failed(wrong);
    await sleep(Math.min(500 * tries, 3000));
  }
}

/** A runbook can't change a typed URL or a variable of the shell. A person copies the password from its file. */
function withNewPassword(arranged: Arranged, output: string, world: World): Arranged {
  const file = /The new one is in (\S*\/\S+)/.exec(output)?.[1];
  if (file === undefined) return arranged;
  const { targets = [], env = {}, project = world.folder } = arranged;
  const password = readFileSync(resolve(project, file), 'utf8').trim();
  world.secrets.push(password);
  return {
    ...arranged,
    targets: targets.map((url) => Object.assign(new URL(url), { password }).href),
    env: { ...env, ...(env.REDIS_PASSWORD !== undefined && { REDIS_PASSWORD: password }) },
  };
}

const lossWords = 'acknowledged writes are gone, unannounced';
/** No second try makes up for this complaint. */
export const isLoss = (complaint: string): boolean => complaint.includes(lossWords);

function unannounced({ keys, writes, missing }: Compared, { text }: PrintedFix): string | null {
  if (missing.keys + missing.writes === 0 || /can\s+delete\s+data|\b(are|is|be)\s+lost|\bloses?\b/.test(text))
    return null;
  return `${missing.keys} of ${keys} keys and ${missing.writes} of ${writes} ${lossWords}`;
}

function remaining(report: Report, root: Report['rootCauses'][number], before: ReadonlySet<string>): string[] {
  const still = report.findings.filter(
    ({ code, severity }) => code === root.code && (isSerious({ severity }) || !isSerious(root)),
  );
  const fresh = report.findings.filter((finding) => isSerious(finding) && !before.has(finding.code));
  return [
    ...still.map(({ summary }) => `still found: ${summary}`),
    ...fresh.map(({ code, summary }) => `newly broken: ${code}: ${summary}`),
  ];
}

/** Why a machine cannot do it; null when it can. */
function leftOut({ needs, edits = [] }: Remedy): string | null {
  if (edits.length > 0) return null;
  return needs.find((need) => need === 'editor' || need === 'cluster' || need === 'cloud') ?? null;
}

interface Pasted {
  output: string;
  /** Of the last command. */
  status: number | null;
  /** Variables that the fix changed in the shell; undefined: it removed them. */
  exported: Record<string, string | undefined>;
}

/** Changes files with `--fix`. */
async function edit(arranged: Arranged, home: string): Promise<Pasted> {
  const { command = 'diagnose', env = {}, through = [], project = home, targets = [], options = [] } = arranged;
  const where = command === 'audit' ? [] : ['--project', project];
  const argv = [
    command,
    ...targets,
    ...where,
    ...options,
    '--fix',
    '--yes',
    ...(arranged.app ? ['--', ...arranged.app] : []),
  ];
  const printed = await runProgram(argv, { folder: project, home, env, through });
  return { output: `${printed?.stdout}${printed?.stderr}`, status: printed?.status ?? null, exported: {} };
}

/** A repair says what the damage has destroyed, and `--yes` doesn't accept that. A person does. */
async function pasteAndAccept(printed: PrintedFix, arranged: Arranged, folder: string): Promise<Pasted> {
  const pasted = await paste(printed, arranged, folder);
  // The writing app is connected. A person who has prepared it leaves out the check, as the screen says.
  // Here each check still has to list clients, so that one that can never pass fails the fix.
  if (pasted.output.includes('Stopped: others may be connected')) {
    const commands = printed.commands.map((line) => line.replaceAll('exit n != 1', 'exit n < 1'));
    return paste({ ...printed, commands }, arranged, folder);
  }
  const accepting = /^If you accept that: ((?:sudo .*)?rediscue run repair-.*)/m.exec(pasted.output)?.[1];
  return accepting === undefined ? pasted : paste({ ...printed, commands: [accepting] }, arranged, folder);
}

export async function paste({ commands, text }: PrintedFix, arranged: Arranged, folder: string): Promise<Pasted> {
  const { env = {}, through = [], project = folder, targets = [] } = arranged;
  const application = arranged.passwords?.application ?? passwordIn([...targets, ...Object.values(env)]);
  let password: string | undefined;
  if (text.includes("Set REDISCLI_AUTH to the application's password")) password = application;
  if (text.includes("Set REDISCLI_AUTH to an administrator's password")) password = arranged.passwords?.admin;
  const lines = commands.flatMap((command) => {
    if (command.includes('read -rs ')) return [command, arranged.passwords?.asked ?? application ?? ''];
    // A person answers its question.
    const asks = /(^|&& )(sudo .*)?rediscue (run|config apply|acl apply) (?!.*--yes)/.test(command);
    return asks ? `${command} --yes` : command;
  });
  const marker = `exported-${Date.now()}`;
  const shell = [...(arranged.onServer ?? through), 'bash', '--noprofile', '--norc'];
  const child = spawn(shell[0] as string, shell.slice(1), {
    cwd: project,
    env: {
      ...environmentOf(env, folder),
      PATH: `${env.PATH ?? process.env.PATH}:${binaries}`,
      ...(password !== undefined && { REDISCLI_AUTH: password }),
    },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output += chunk;
    });
  const cutOff = AbortSignal.timeout(60_000);
  cutOff.addEventListener('abort', () => child.kill('SIGKILL'));
  child.stdin.on('error', () => {});
  // The users of scenarios may not use sudo: a command has the rights that its scenario gives it.
  child.stdin.write('sudo() { case $1 in --preserve-env*) shift ;; esac; "$@"; }\n');
  child.stdin.end(`${lines.join('\n')}\nexport PASTED_STATUS=$?; echo ${marker}; env -0\n`);
  // A server that the fix started in the background may keep the streams open.
  await new Promise((resolve) => child.on('exit', resolve));
  await sleep(20);
  const [printed = '', variables = ''] = output.split(`${marker}\n`);
  const names = commands.flatMap((command) => /^(?:export|unset) (\w+)/.exec(command)?.[1] ?? []);
  const all = new Map(
    variables.split('\0').map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );
  return {
    output: printed,
    status: all.has('PASTED_STATUS') ? Number(all.get('PASTED_STATUS')) : null,
    exported: Object.fromEntries(names.map((name) => [name, all.get(name)])),
  };
}

/** The application's password, from its URLs or variables. */
function passwordIn(texts: readonly string[]): string | undefined {
  const found = texts.map((text) => /^[a-z]+:\/\/[^:@/]*:([^@/]+)@/.exec(text)?.[1]).find((text) => text !== undefined);
  return found === undefined ? undefined : decodeURIComponent(found);
}
