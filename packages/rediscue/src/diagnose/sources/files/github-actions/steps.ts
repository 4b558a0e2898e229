import { join } from 'node:path/posix';
import type { ObjectOf } from '../../../../facts/index.ts';
import { missingScripts, type Packages } from '../package-scripts/index.ts';
import { makeProgram } from '../program.ts';
import type { DanglingReference, DeclaredObject, Files, Program, Variable, VariableLayer } from '../reading.ts';
import { type Context, withoutExpressions } from './expression.ts';
import type { JobHead } from './job-head.ts';
import { maskScript } from './mask.ts';
import { readRun } from './run.ts';
import { plainText, rawText, variablesIn, withVariables } from './variables.ts';
import type { YamlNode } from './yaml.ts';

type StepData = ObjectOf<'pipeline-step'>['data'];

/** A step, with the variables that it sets for itself and for later steps. */
export interface Step {
  label: string;
  object: DeclaredObject;
  /** The stronger first. */
  layers: VariableLayer[];
  later: Variable[];
  servers: Program[];
  dangling: DanglingReference[];
}

export function readStep(
  node: YamlNode,
  index: number,
  head: JobHead,
  context: Context,
  packages: Packages | null,
  files: Files,
): Step {
  const name = rawText(node.get('name'));
  const uses = node.get('uses')?.scalar() ?? null;
  const run = node.get('run')?.scalar() ?? null;
  const label = name ?? rawText(node.get('id')) ?? `step ${index + 1}`;
  const env = variablesIn(node.get('env'), context);
  const shell = rawText(node.get('shell')) ?? head.shell;
  const directory = node.get('working-directory')
    ? plainText(node.get('working-directory'), context)
    : head.workingDirectory;
  const isShell = shell === null || /^(bash|sh|zsh)\b/.test(shell);
  const own = withVariables(context, env);
  const group = `${head.file}#${head.job}`;
  const read =
    run !== null && isShell ? readRun(run, own.env, group, directory ?? '.') : { own: [], later: [], servers: [] };
  const layers = [
    { origin: { kind: 'entry' as const, name: 'run', of: label }, variables: read.own },
    { origin: { kind: 'entry' as const, name: 'env', of: label }, variables: env },
  ].filter(({ variables }) => variables.length > 0);
  const dangling =
    run === null || !isShell || packages === null || directory === null || directory.startsWith('/')
      ? []
      : missingScripts(withoutExpressions(run.text), join('.', directory), packages, files).map(
          ({ name: script, at }): DanglingReference => ({
            kind: 'script',
            name: script,
            by: `${label} of ${head.job}`,
            place: run.at(at),
          }),
        );
  const data: StepData = {
    file: head.file,
    job: head.job,
    uses: uses === null || uses.text === '' ? null : actionOf(uses.text),
    run: run && { text: maskScript(run.text) },
  };
  const server = uses === null ? null : serverAction(uses.text, node, group, context);
  return {
    label,
    object: { kind: 'pipeline-step', name: label, place: uses?.place ?? run?.place ?? node.place, data },
    layers,
    later: read.later,
    servers: server === null ? read.servers : [...read.servers, server],
    dangling,
  };
}

/** The action of `owner/repository/path@ref`, of a folder, or of an image. */
function actionOf(text: string): NonNullable<StepData['uses']> {
  if (/^\.{1,2}\//.test(text)) return { action: text, kind: 'local' };
  const action = text.replace(/^docker:\/\/|@.*$/g, '');
  return { action, kind: text.startsWith('docker://') ? 'docker' : 'repository' };
}

/** Actions that start a server on the runner, with the names of their inputs. */
const serverActions: readonly { action: RegExp; ports: readonly string[]; passwords: readonly string[] }[] = [
  { action: /^supercharge\/redis-github-action(@|$)/, ports: ['redis-port'], passwords: ['redis-password'] },
  { action: /^shogo82148\/actions-setup-redis(@|$)/, ports: ['redis-port'], passwords: [] },
  { action: /^zhulik\/redis-action(@|$)/, ports: ['port'], passwords: ['password'] },
  { action: /^getong\/redis-action(@|$)/, ports: ['host port'], passwords: [] },
  { action: /^chenjuneking\/redis-setup-action(@|$)/, ports: ['hostPort'], passwords: ['redisPassword'] },
];

function serverAction(uses: string, node: YamlNode, group: string, context: Context): Program | null {
  const known = serverActions.find(({ action }) => action.test(uses));
  if (known === undefined) return null;
  const inputs = node.get('with');
  const input = (names: readonly string[]) =>
    names.map((name) => plainText(inputs?.get(name) ?? null, context)).find((value) => value !== null) ?? null;
  if (plainText(inputs?.get('auto-start') ?? null, context) === 'false') return null;
  const port = Number(input(known.ports) ?? '6379');
  const place = node.get('uses')?.scalar()?.place ?? node.place;
  const password = input(known.passwords);
  return makeProgram({
    name: 'redis',
    format: 'github-actions',
    place,
    group,
    command: {
      value: ['redis-server', '--port', String(port), ...(password === null ? [] : ['--requirepass', password])],
      place,
    },
    ports:
      Number.isInteger(port) && port > 0 && port <= 65535
        ? [{ inside: port, outside: port, address: null, place }]
        : [],
    reachedAs: ['localhost', '127.0.0.1'],
  });
}
