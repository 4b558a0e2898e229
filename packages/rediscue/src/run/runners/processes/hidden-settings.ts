import { relative } from 'node:path';
import { z } from 'zod';
import { listed } from '../../../diagnose/judge/causes/declared/server.ts';
import type { DeclaredTarget } from '../../../diagnose/sources/files/project/index.ts';
import { hasNoPassword, isDefaultUser } from '../../../diagnose/targets/apps-of-server.ts';
import { RedisError } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Result, State } from '../../plan/operation.ts';
import { runs } from '../../servers/answers.ts';
import { hashOf, keepStartPassword, makePassword, startLogin } from '../../servers/credentials.ts';
import type { Tools } from '../../servers/tools.ts';
import { untilLogged } from '../../servers/until-logged.ts';
import { callManager } from './call-manager.ts';
import { type Logins, readLogins } from './project-logins.ts';

const flag = z.literal(true).exactOptional();
/** See `HiddenStart`. Passwords are never part of a journal. */
export const HiddenSettings = z.object({
  password: flag,
  masterauth: flag,
  user: flag,
  log: flag,
  /** Its configuration, if that may lack credentials. */
  file: z.string().exactOptional(),
  /** How to make it last. */
  warning: z.string().exactOptional(),
});
export type HiddenSettings = z.infer<typeof HiddenSettings>;

/** Any bytes, as one word of a configuration. */
const escaped = (text: string): string => `"${Buffer.from(text).toString('hex').replace(/../g, '\\x$&')}"`;

/** Its old rights are unknown. These are what apps usually get. Many clients need INFO to connect. */
const appRights = '~* &* +@all -@admin -@dangerous +info';

/** Starts a server. The credentials that its file lacks go through its standard input. */
export async function startWith(
  command: readonly string[],
  hidden: HiddenSettings | undefined,
  tools: Tools,
): Promise<void> {
  const argv = hidden?.log ? [...command, '--appendonly', 'no'] : command;
  if (hidden === undefined) return callManager(argv, tools);
  if (hidden.user && !tools.target.credentials.password)
    throw runErrors.notPossible({
      why: "this start needs your app's password, and the target has none now",
      instead: 'Plan it again: rediscue run restart-redis',
    });
  const logins = await readLogins(hidden.file, tools);
  const users = findLackingUsers(hidden, logins, tools);
  if (!hidden.password && users.size === 0) return callManager(argv, tools);
  const own = hidden.password ? chooseDefaultPassword(logins.apps, tools) : '';
  const lines = [
    hidden.password && `requirepass ${escaped(own)}`,
    hidden.masterauth && `masterauth ${escaped(own)}`,
    ...Array.from(users, ([name, password]) => `user ${escaped(name)} on #${hashOf(password)} ${appRights}`),
  ];
  await callManager([...argv, '-'], tools, `\n${lines.filter(Boolean).join('\n')}\n`);
}

/** The users of the project's apps that the file lacks, with their passwords. */
function findLackingUsers(hidden: HiddenSettings, { apps, inFile }: Logins, { target }: Tools): Map<string, string> {
  // From a file that has users, somebody may have removed one on purpose.
  const mayBeRemoved = !hidden.password && !hidden.user && inFile.some((name) => name !== 'default');
  const others = mayBeRemoved ? [] : apps.map((each) => each.target.credentials);
  const lacking = [...others, ...(hidden.user ? [target.credentials] : [])].filter(
    (each) => each.password && !isDefaultUser(each) && !inFile.includes(each.username ?? ''),
  );
  return new Map(lacking.map(({ username, password }) => [username ?? '', password ?? '']));
}

/** Never the password of an app's own user, which would get all rights with it. Empty: an app needs it to stay open. */
function chooseDefaultPassword(
  apps: readonly DeclaredTarget[],
  { target: { credentials, admin }, folder }: Tools,
): string {
  const logins = [credentials, admin, ...apps.map(({ target }) => target.credentials)];
  const known =
    logins.find((each) => each?.password && isDefaultUser(each))?.password ??
    admin?.password ??
    (apps.some(hasNoPassword) ? '' : makePassword());
  // An attempt that was interrupted may have started it with another one.
  return [credentials, admin].some((each) => each?.password === known) ? known : keepStartPassword(folder, known);
}

/** If a part of this fails, the server keeps running. */
export async function finishStart(
  name: string,
  hidden: HiddenSettings | undefined,
  tools: Tools,
): Promise<Omit<Result, 'text'>> {
  const made = hidden?.password ? startLogin(tools.folder) : null;
  const place = made?.password && `The password of the user default is in ${relative(tools.project, made.file)}.`;
  const users = hidden ? [...findLackingUsers(hidden, await readLogins(hidden.file, tools), tools).keys()] : [];
  const others = users.filter((user) => !hidden?.user || user !== tools.target.credentials.username);
  const created =
    others.length > 0 && `Until Redis restarts, your project's users have the rights ${appRights}: ${listed(others)}.`;
  const warning = [hidden?.warning, created, place].filter(Boolean).join(' ') || null;
  const unsaved = hidden?.log ? await turnLogOn(name, tools) : null;
  return { warning, unsaved, failure: unsaved };
}

/** After a start from a newer snapshot, the server's usual command would load the old log. Says what didn't work. */
async function turnLogOn(name: string, tools: Tools): Promise<string | null> {
  const server = await tools.server(name);
  const [reply] = await server.all([['CONFIG', 'SET', 'appendonly', 'yes']]);
  const why = reply instanceof RedisError ? 'CONFIG is refused' : await untilLogged(server, tools);
  return why && `The append-only file of ${name} is out of date (${why}). Turn \`appendonly\` on while it runs.`;
}

/** A server that runs may still need `finishStart`. */
export async function stateOfStart(name: string, hidden: HiddenSettings | undefined, tools: Tools): Promise<State> {
  if (!(await runs(name, tools))) return { is: 'before' };
  const lacksLog = hidden?.log && (await (await tools.server(name)).info()).get('aof_enabled') === '0';
  return { is: lacksLog ? 'unknown' : 'after' };
}
