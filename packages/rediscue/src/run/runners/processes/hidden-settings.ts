import { relative } from 'node:path';
import { z } from 'zod';
import { RedisError } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Result, State } from '../../plan/operation.ts';
import { runs } from '../../servers/answers.ts';
import { keepStartPassword, makePassword, startLogin } from '../../servers/credentials.ts';
import type { Tools } from '../../servers/tools.ts';
import { untilLogged } from '../../servers/until-logged.ts';
import { callManager } from './call-manager.ts';
import { addOtherUsers, isDefaultUser, projectLogins, rulesFor } from './other-logins.ts';

const flag = z.literal(true).exactOptional();
/** See `HiddenStart`. Passwords are never part of a journal. */
export const HiddenSettings = z.object({
  password: flag,
  masterauth: flag,
  user: flag,
  log: flag,
  /** How to make it last. */
  warning: z.string().exactOptional(),
});
export type HiddenSettings = z.infer<typeof HiddenSettings>;

/** Any bytes, as one word of a configuration. */
const escaped = (text: string): string => `"${Buffer.from(text).toString('hex').replace(/../g, '\\x$&')}"`;

/** Starts a server. The credentials that its file lacks go through its standard input. */
export async function startWith(
  server: string,
  command: readonly string[],
  hidden: HiddenSettings | undefined,
  tools: Tools,
): Promise<void> {
  const argv = hidden?.log ? [...command, '--appendonly', 'no'] : command;
  if (!hidden?.password && !hidden?.user) return callManager(argv, tools);
  const { credentials, admin } = tools.target;
  const { username, password } = credentials;
  if (hidden.user && !password)
    throw runErrors.notPossible({
      why: "this start needs your app's password, and the target has none now",
      instead: 'Plan it again: rediscue run restart-redis',
    });
  const others = (await projectLogins(server, tools)).filter(isDefaultUser);
  // Another app of the project may log in without a password.
  const needsNew = hidden.password && others.length === 0;
  // Never the password of the app's own user, which would get all rights with it.
  const known =
    [credentials, admin, ...others].find((each) => each?.password && isDefaultUser(each))?.password ??
    admin?.password ??
    (needsNew ? makePassword() : '');
  const isKnown = [credentials, admin].some((each) => each?.password === known);
  // An attempt that was interrupted may have started it with another one.
  const own = isKnown ? known : keepStartPassword(tools.folder, known);
  const lines = [
    hidden.password && `requirepass ${escaped(own)}`,
    hidden.masterauth && `masterauth ${escaped(own)}`,
    hidden.user && `user ${escaped(username ?? '')} ${rulesFor(password ?? '').join(' ')}`,
  ];
  await callManager([...argv, '-'], tools, `\n${lines.filter(Boolean).join('\n')}\n`);
}

/**
 * Turns the append-only file on after a start from a newer snapshot: the server's usual command would load the old one.
 * If that fails, the server keeps running.
 */
export async function finishStart(
  name: string,
  hidden: HiddenSettings | undefined,
  tools: Tools,
): Promise<Omit<Result, 'text'>> {
  const made = hidden?.password ? startLogin(tools.folder) : null;
  const place = made?.password && `The password of the user default is in ${relative(tools.project, made.file)}.`;
  const warning = [hidden?.warning, place].filter(Boolean).join(' ') || null;
  const lacking = hidden?.password || hidden?.user ? await addOtherUsers(name, tools) : [];
  if (lacking.length > 0) return { warning, failure: `${name} lacks the user ${lacking.join(', ')} of your project` };
  if (!hidden?.log) return { warning };
  const server = await tools.server(name);
  const [reply] = await server.all([['CONFIG', 'SET', 'appendonly', 'yes']]);
  const failure = reply instanceof RedisError ? 'CONFIG is refused' : await untilLogged(server, tools);
  if (failure === null) return { warning };
  const unsaved = `The append-only file of ${name} is out of date (${failure}). Turn \`appendonly\` on while it runs.`;
  return { warning, unsaved, failure: unsaved };
}

/** A server that runs may still need `finishStart`. */
export async function stateOfStart(name: string, hidden: HiddenSettings | undefined, tools: Tools): Promise<State> {
  if (!(await runs(name, tools))) return { is: 'before' };
  const lacksLog = hidden?.log && (await (await tools.server(name)).info()).get('aof_enabled') === '0';
  return { is: lacksLog ? 'unknown' : 'after' };
}
