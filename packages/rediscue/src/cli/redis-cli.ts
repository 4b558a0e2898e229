import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { findProgram } from '../common/find-program.ts';
import { stackCommandErrors } from '../stack/commands/errors.ts';
import type { Outcome, World } from './command.ts';
import { runProgram } from './run-program.ts';

interface RedisCliCall {
  program: string;
  /** The options that choose the server and the user. */
  args: readonly string[];
  /** What the person typed for redis-cli. */
  words: readonly string[];
  password: string | null;
}

export async function runRedisCli({ program, args, words, password }: RedisCliCall, world: World): Promise<Outcome> {
  // Without it, the status is 0 even if Redis refuses the command.
  const errorStatus = words.length > 0 && hasErrorStatus(program) ? ['-e'] : [];
  // redis-cli reads the password from here, and valkey-cli prefers its own variable. Arguments are visible to all users
  // of the machine.
  const auth = password ?? undefined;
  const environment = { ...world.environment, REDISCLI_AUTH: auth, VALKEYCLI_AUTH: auth };
  const status = await runProgram([program, ...args, ...errorStatus, ...words], { folder: world.folder, environment });
  return { status, stdout: '' };
}

/** Throws `stack/other-server`. */
export function refuseOtherServer(words: readonly string[]): void {
  const option = optionsIn(words).find((word) => choosesServer.test(word));
  if (option !== undefined) throw stackCommandErrors.otherServer({ option });
}

/** Options of redis-cli that would send the password to another server, or log in as somebody else. */
const choosesServer = /^(-[hpsua]|--(user|pass|askpass|cluster))$/;

/** Everything before the Redis command. An option may have one value, so the command begins after two plain words. */
function optionsIn(words: readonly string[]): readonly string[] {
  const isPlain = (word: string | undefined) => word?.startsWith('-') !== true;
  const command = words.findIndex((word, index) => isPlain(word) && (index === 0 || isPlain(words[index - 1])));
  return command === -1 ? words : words.slice(0, command);
}

/** The one beside the stack's server, or the first that is installed. Throws `stack/no-redis-cli`. */
export async function findCli(server: string | null, path: string | undefined): Promise<string> {
  const names = ['redis-cli', 'valkey-cli'];
  const beside = server?.includes('/') ? names.map((name) => join(dirname(server), name)) : [];
  for (const name of [...beside, ...names]) {
    const found = await findProgram(name, path);
    if (found !== null) return found;
  }
  throw stackCommandErrors.noCli({});
}

/** Since 7.0, redis-cli can exit with 1 if the server refuses a command. */
function hasErrorStatus(program: string): boolean {
  const { stdout, stderr } = spawnSync(program, ['--help'], { encoding: 'utf8' });
  return /^\s+-e\s/m.test(`${stdout}${stderr}`);
}
