import { listed } from '../../../diagnose/judge/causes/declared/server.ts';
import { hasNoPassword } from '../../../diagnose/targets/apps-of-server.ts';
import type { Verdict } from '../../harms/verdict.ts';
import type { PlannedStart } from '../../plan/start.ts';
import { takesCredentials } from '../../restart/login.ts';
import { readLogins } from '../../runners/processes/project-logins.ts';
import { startLogin } from '../../servers/credentials.ts';
import type { Tools } from '../../servers/tools.ts';

/** Tries the credentials of all the project's apps on a server whose arguments were lost. */
export async function findRefusedApps({ server, loginFile }: PlannedStart, tools: Tools): Promise<Verdict> {
  const { apps } = await readLogins(loginFile, tools);
  const given = startLogin(tools.folder)?.password;
  const isMadeUp = Boolean(given) && !apps.some(({ target }) => target.credentials.password === given);
  const [refused, untried]: [string[], string[]] = [[], []];
  for (const app of apps.filter(({ consumers }) => consumers.some(({ doubt }) => !doubt))) {
    const { credentials, fact } = app.target;
    const name = fact.sources[0]?.name ?? fact.name;
    // A password that we can't read may be right, unless this start has made one up.
    if (credentials.password === null && !hasNoPassword(app) && !isMadeUp) untried.push(name);
    else if (!(await takesCredentials(server, credentials, tools))) refused.push(name);
  }
  const notes =
    untried.length === 0 ? [] : [`Not checked: whether ${listed(untried)} can log in. The password isn't in a file.`];
  const summary = `${server} refuses the credentials in ${listed(refused)}. Correct them, or add them to ${loginFile}.`;
  return { harms: refused.length === 0 ? [] : [{ key: 'run/new-errors', summary }], notes };
}
