import { detailOf, isRediscueError } from '../../common/errors/errors.ts';
import { retry } from '../../common/time/wait.ts';
import { probeErrors } from '../../diagnose/sources/probes/errors.ts';
import { openServer } from '../../diagnose/sources/probes/open-server.ts';
import type { Target } from '../../redis/target/index.ts';
import { newCredentials } from '../servers/credentials.ts';
import { isOfServer } from '../servers/reading.ts';
import { endpointNamed, RunServer } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';

const backMs = 60_000;

export const isRefusedLogin = (error: unknown): boolean =>
  detailOf(error, probeErrors.table.unusable)?.needsCredentials === true;

/** A connection of its own. Null if the server refuses these credentials. */
export async function logIn(name: string, credentials: Target['credentials'], tools: Tools): Promise<RunServer | null> {
  const { target, project, signal } = tools;
  try {
    const endpoint = await endpointNamed(name, target, project, signal);
    const { connection } = await openServer(endpoint, { ...target, credentials, admin: null }, signal);
    return new RunServer(name, connection, signal, target.fact.database ?? 0);
  } catch (error) {
    if (isRefusedLogin(error)) return null;
    throw error;
  }
}

export async function takesCredentials(
  name: string,
  credentials: Target['credentials'],
  tools: Tools,
): Promise<boolean> {
  const at = await logIn(name, credentials, tools);
  using _ = { [Symbol.dispose]: () => at?.connection.close() };
  const { username, password } = credentials;
  if (at === null || password === null || (username ?? 'default') === 'default') return at !== null;
  // A server without any password lets us in after it has rejected the user. An app gives up there.
  return String((await at.all([['ACL', 'WHOAMI']]))[0]) !== 'default';
}

/** Whether the server takes the app's own credentials. Null: that isn't known. */
export async function takesApp(name: string, tools: Tools): Promise<boolean | null> {
  // This run has given the app other ones.
  if (newCredentials(tools.folder).length > 0) return null;
  try {
    return await takesCredentials(name, tools.target.credentials, tools);
  } catch (error) {
    if (tools.signal.aborted || !isOfServer(error)) throw error;
    return null;
  }
}

/** Waits for a server that was started. Null if it answers, and refuses us. */
export async function whenBack(name: string, tools: Tools): Promise<RunServer | null> {
  const open = async () => {
    const at = await tools.server(name);
    // The connection may be that to the old process.
    await at.all([['PING']]);
    return at;
  };
  const mayRetry = (error: unknown) => isOfServer(error) && !isRefusedLogin(error);
  return retry(open, backMs, { signal: tools.signal, mayRetry }).catch((error: unknown) => {
    if (isRediscueError(error) && isRefusedLogin(error)) return null;
    throw error;
  });
}
