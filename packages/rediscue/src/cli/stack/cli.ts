import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { findProgram } from '../../common/find-program.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { accessTo } from '../../stack/connect/index.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { layout } from '../../stack/layout.ts';
import { type OpenedStack, openStack } from '../../stack/open-stack.ts';
import { findMembers } from '../../stack/processes/members.ts';
import { readStatus } from '../../stack/status.ts';
import type { Call, Outcome, World } from '../command.ts';
import { runProgram } from '../run-program.ts';
import type { cliOptions } from './options.ts';

export async function runCli({ arguments: words, options }: Call<typeof cliOptions>, world: World): Promise<Outcome> {
  const opened = openStack(options.dir, world);
  const { folder, shown, stack } = opened;
  const other = optionsIn(words).find((word) => choosesServer.test(word));
  if (other !== undefined) throw stackCommandErrors.otherServer({ option: other });
  if (findMembers(layout(folder), stack).size === 0) throw stackCommandErrors.stopped({ folder: shown });
  const program = await findCli(stack.server, world.environment.PATH);
  if (program === null) throw stackCommandErrors.noCli({});
  const user = options.admin ? 'admin' : 'app';
  const args = [
    ...(await addressOf(opened, world.signal)),
    ...['--user', user],
    // Without it, the status is 0 even if Redis refuses the command.
    ...(words.length > 0 && hasErrorStatus(program) ? ['-e'] : []),
  ];
  const password = (await secretsOf(folder))[user];
  // redis-cli reads the password from here, and valkey-cli prefers its own variable. Arguments are visible to all users
  // of the machine.
  const environment = { ...world.environment, REDISCLI_AUTH: password, VALKEYCLI_AUTH: password };
  return { status: await runProgram([program, ...args, ...words], { folder: world.folder, environment }), stdout: '' };
}

/** Options of redis-cli that would send the stack's password to another server, or log in as somebody else. */
const choosesServer = /^(-[hpsua]|--(user|pass|askpass|cluster))$/;

/** Everything before the Redis command. An option may have one value, so the command begins after two plain words. */
function optionsIn(words: readonly string[]): readonly string[] {
  const isPlain = (word: string | undefined) => word?.startsWith('-') !== true;
  const command = words.findIndex((word, index) => isPlain(word) && (index === 0 || isPlain(words[index - 1])));
  return command === -1 ? words : words.slice(0, command);
}

/** The proxy follows each new primary, so a shell stays usable after a failover. */
async function addressOf({ folder, shown, stack }: OpenedStack, signal: AbortSignal): Promise<string[]> {
  const { proxy, primary } = await readStatus(folder, stack, signal);
  const at = proxy?.state === 'running' ? proxy : primary;
  if (at === null) throw stackCommandErrors.noPrimary({ folder: shown });
  return [
    ...['-h', at.host, '-p', String(at.port)],
    ...(stack.topology === 'cluster' ? ['-c'] : []),
    ...(stack.tls ? ['--tls', '--cacert', accessTo(stack, folder).authority] : []),
  ];
}

/** The one beside the stack's server, or the first that is installed. */
async function findCli(server: string, path: string | undefined): Promise<string | null> {
  const names = ['redis-cli', 'valkey-cli'];
  const beside = server.includes('/') ? names.map((name) => join(dirname(server), name)) : [];
  for (const name of [...beside, ...names]) {
    const found = await findProgram(name, path);
    if (found !== null) return found;
  }
  return null;
}

/** Since 7.0, redis-cli can exit with 1 if the server refuses a command. */
function hasErrorStatus(program: string): boolean {
  const { stdout, stderr } = spawnSync(program, ['--help'], { encoding: 'utf8' });
  return /^\s+-e\s/m.test(`${stdout}${stderr}`);
}
