import { pastable } from '../../../common/text/quoted.ts';
import type { Filters, Secret, ServerAddress, Step } from './action.ts';
import { effectOf } from './risk.ts';

/**
 * Writes steps as lines for a POSIX shell, with everything quoted. Places to edit are left out: they are no commands.
 * A step that destroys something is joined to the steps before it, and runs only if they worked, such as a copy.
 * With `losesData`, that holds for all steps.
 */
export function shellLines(steps: readonly Step[], losesData = false, lineOf = shellLine): string[] {
  const lines: string[] = [];
  const asked = new Set<string>();
  let isJoined = false;
  for (const step of steps) {
    const line = lineOf(step);
    if (line === null) continue;
    const secret = step.do === 'command' ? step.secret?.name : undefined;
    const isNew = secret !== undefined && !asked.has(secret);
    if (isNew) asked.add(secret);
    // bash and zsh have different options for a prompt. An empty secret would open the server to everybody.
    const full = isNew ? `printf '${secret}: ' && read -rs ${secret} && [ "$${secret}" ] && ${line}` : line;
    if (losesData || effectOf(step) === 'destructive') lines.push([...lines.splice(0), full].join(' && '));
    // A line that was pasted after `read` would be taken for the secret. After a copy, the original is overwritten.
    else if (isJoined) lines.push(`${lines.pop()} && ${full}`);
    else lines.push(full);
    isJoined ||= isNew || step.do === 'keep' || 'isNeeded' in step;
  }
  return lines;
}

/** One step without the question for its secret; null for what is no command. */
export function shellLine(step: Step): string | null {
  switch (step.do) {
    case 'command': {
      const { container } = step.server;
      if (container && step.words[0] === '--rdb') return snapshotOut(step.server, container, step.words[1] ?? '');
      const client = `${clientOf(step.server, step.secret !== undefined)} ${step.words.map(pastable).join(' ')}`;
      return `${step.secret === undefined ? '' : `${printSecret(step.secret)} | `}${client}${piped(step.into)}`;
    }
    case 'run': {
      const line = `${waitingFor(step)}${callOf(step.argv)}${piped(step.into)}`;
      return step.viaFile === undefined ? line : viaFileLine(line, step.viaFile);
    }
    case 'request':
      return requestLine(step);
    case 'write':
      return `${printLines(step.text)} > ${pastable(step.file)}`;
    case 'keep':
      return keepLine(step, false);
    case 'export': {
      const { variable, change } = step;
      if ('copyOf' in change) return `export ${variable}="$${change.copyOf}"`;
      if ('printedBy' in change) return `export ${variable}="$(${change.printedBy.map(pastable).join(' ')})"`;
      if ('value' in change) return `export ${variable}=${pastable(change.value)}`;
      return `export ${variable}="\${${variable}/${pattern(change.find)}/${pattern(change.replace)}}"`;
    }
    case 'unset':
      return `unset ${step.variable}`;
    case 'wait':
      return `until ${clientOf(step.server)} PING | grep -q PONG; do sleep 1; done`;
    case 'edit':
      return null;
  }
}

const callOf = (argv: readonly string[]): string => argv.map(pastable).join(' ');

/** `wait` succeeds whatever the exit code that it prints. Older versions of Compose have no `compose wait`. */
const waitingFor = ({ argv: [engine = ''], afterJobs = [] }: Extract<Step, { do: 'run' }>): string =>
  afterJobs.map((name) => `${callOf([engine, 'wait', name])} | grep -qx 0 && `).join('');

export const printLines = (text: string): string => `printf '%s\\n' ${callOf(text.split('\n'))}`;

/** The name keeps its ending: Redis's image doesn't take over a folder that has unknown files. */
const keepInside = `[ ! -e "$0" ] || cp -pR "$0" "\${0%/*}/before-$(date +%s)-\${0##*/}"`;

/** In a closed folder, only root sees whether the file exists. */
export function keepLine({ file: path, copy, container }: Extract<Step, { do: 'keep' }>, withSudo: boolean): string {
  const [file, sudo] = [pastable(path), withSudo ? 'sudo ' : ''];
  if (container) return sudo + callOf([container.engine, 'exec', container.name, 'sh', '-c', keepInside, path]);
  if (copy && 'label' in copy) return `${sudo}cp -an ${file} ${file}.${copy.label}-$(date +%s)`;
  if (copy) return `(${sudo}test -e ${pastable(copy.name)} || ${sudo}cp -p ${file} ${pastable(copy.name)})`;
  return `{ ${sudo}[ ! -e ${file} ] || ${sudo}cp -pR ${file} ${file}.$(date +%s); }`;
}

/** The file may hold secrets: only its owner can read it, and it is removed after a failure too. */
const viaFileLine = (source: string, [reader = [], ...later]: Filters): string =>
  `(${[
    'file=$(mktemp)',
    `trap 'rm -f "$file"' EXIT`,
    `${source} >> "$file"`,
    `${callOf(reader)} "file://$file"`,
    ...later.map(callOf),
  ].join(' && ')})`;

/** curl reads the login from its input: no argument list holds it. */
function requestLine({ method, url, login, body }: Extract<Step, { do: 'request' }>): string {
  const format = pastable(login.map((line) => `${line.format}\\n`).join(''));
  const values = login.flatMap(({ variables }) => variables).map((name) => `"$${name}"`);
  const text = body?.map((part) => (typeof part === 'string' ? pastable(part) : `"$${part.variable}"`)).join('');
  const sent = text === undefined ? [] : ['-H', pastable('content-type: application/json'), '-d', text];
  const verb = method === 'GET' ? [] : ['-X', method];
  return ['printf', format, ...values, '|', 'curl', '-sS', '-K', '-', ...verb, ...sent, pastable(url)].join(' ');
}

const piped = (filters: Filters = []): string => filters.map((argv) => ` | ${callOf(argv)}`).join('');

/** `printf` is part of the shell: the secret is in no argument list. */
const printSecret = ({ name, prefix = '' }: Secret): string => `printf ${pastable(`${prefix}%s`)} "$${name}"`;

/** Characters that mean something in bash's `${name/find/replace}` inside quotation marks. */
const pattern = (text: string): string => text.replace(/[\\/$`"*?[\]&#%]/g, (mark) => `\\${mark}`);

/** `redis-cli` with everything that leads to this server, ready for a command. */
function clientOf({ host, port, path, tls, user, password, pod, container }: ServerAddress, takesLast = false): string {
  const words = pod === null ? ['redis-cli'] : inPod(pod, password !== 'none', takesLast);
  // Without need, `-i` would swallow the lines that are pasted after it. The same holds for a pod.
  const passed = [...(takesLast ? ['-i'] : []), ...(password === 'none' ? [] : ['-e', 'REDISCLI_AUTH'])];
  if (container) words.unshift(container.engine, 'exec', ...passed, container.name);
  if (path !== null) words.push('-s', path);
  else words.push('-h', pod === null ? host : '127.0.0.1', '-p', String(port));
  if (tls !== null)
    words.push(
      '--tls',
      ...(tls.authority === null ? [] : ['--cacert', tls.authority]),
      ...(tls.serverName === null ? [] : ['--sni', tls.serverName]),
      ...(tls.options ?? []),
    );
  if (user !== null) words.push('--user', user);
  // The environment does not reach into a pod.
  if (pod !== null && password !== 'none') words.push('--askpass');
  if (takesLast) words.push('-x');
  const login = typeof password === 'object' ? `REDISCLI_AUTH="$${password.secret}" ` : '';
  return `${login}${words.map(pastable).join(' ')}`;
}

function inPod(own: NonNullable<ServerAddress['pod']>, asks: boolean, takesLast: boolean): string[] {
  const { context, namespace, pod, container, passwordIn } = own;
  const input = asks || takesLast ? [asks ? '-it' : '-i'] : [];
  const value = passwordIn?.endsWith('_FILE') ? `$(cat "$${passwordIn}")` : `$${passwordIn}`;
  const isPassed = passwordIn !== undefined && passwordIn !== 'REDISCLI_AUTH' && !asks;
  const login = isPassed ? ['sh', '-c', `REDISCLI_AUTH="${value}" "$0" "$@"`] : [];
  const exec = ['exec', ...input, pod, '-c', container, '--', ...login];
  return ['kubectl', '--context', context, '-n', namespace, ...exec, 'redis-cli'];
}

/** A client in a container writes the snapshot there. On standard output, it would end with a marker. */
function snapshotOut(server: ServerAddress, { engine, name }: { engine: string; name: string }, file: string): string {
  const draft = '/tmp/copy.rdb';
  return [
    `${clientOf(server)} --rdb ${draft}`,
    `${engine} cp ${pastable(`${name}:${draft}`)} ${pastable(file)}`,
    `${engine} exec ${pastable(name)} rm ${draft}`,
  ].join(' && ');
}
