import { appsOfServer } from '../../../diagnose/targets/apps-of-server.ts';
import type { Credentials } from '../../../redis/target/index.ts';
import { savedModel } from '../../passwords/files/clients.ts';
import { hashOf } from '../../servers/credentials.ts';
import { hostAndPort } from '../../servers/role.ts';
import type { Tools } from '../../servers/tools.ts';

/** Its old rights are unknown. These are what apps usually get. Many clients need INFO to connect. */
const appRights = ['~*', '&*', '+@all', '-@admin', '-@dangerous', '+info'];

export const rulesFor = (password: string): string[] => ['on', `#${hashOf(password)}`, ...appRights];

export const isDefaultUser = ({ username }: Credentials): boolean => (username ?? 'default') === 'default';

/** The credentials that the project's files have for a process of this machine. A run's target has only one app's. */
export async function projectLogins(server: string, { project }: Tools): Promise<Credentials[]> {
  const local = server.startsWith('/')
    ? { ports: [], socket: server }
    : { ports: [Number(hostAndPort(server)[1])], socket: null };
  return appsOfServer(await savedModel(project), local).map(({ credentials }) => credentials);
}

/** Creates the users of the project's other apps, which were arguments too. Returns those that it couldn't. */
export async function addOtherUsers(server: string, tools: Tools): Promise<string[]> {
  const own = tools.target.credentials.username;
  const others = (await projectLogins(server, tools)).filter((each) => !isDefaultUser(each) && each.username !== own);
  const lacking = new Set<string>();
  for (const { username, password } of others) {
    if (!password) continue;
    const [at, user] = [await tools.server(server), username ?? ''];
    const [found] = await at.all([['ACL', 'GETUSER', user]]);
    if (found !== null) continue;
    const [reply] = await at.all([['ACL', 'SETUSER', user, ...rulesFor(password)]]);
    if (String(reply) !== 'OK') lacking.add(user);
  }
  return [...lacking];
}
