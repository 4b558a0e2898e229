import { isRoot, usesSudo } from '../../common/os/root.ts';
import { clean } from '../../common/text/layout.ts';
import { hasClosedConf, type LocalServer } from '../../diagnose/targets/found/offers.ts';
import type { World } from '../command.ts';
import { commandStart } from './found-call.ts';
import { needsLogin } from './guessed-login.ts';

const maxShown = 5;

export interface ServerLines {
  lines: string[];
  /** One of the servers needs a password that only root can read. */
  needsRoot: boolean;
}

/** No printed command finds its password. `mayConnect`: the server may be asked whether it has one. */
async function isLocked(server: LocalServer, mayConnect: boolean, signal: AbortSignal): Promise<boolean> {
  const { url, conf, passwordFile, surveyed } = server;
  if (conf !== undefined || passwordFile !== undefined || surveyed?.server.url !== url) return false;
  return mayConnect ? needsLogin(url, signal) : surveyed.server.fact.passwordSetAt !== null;
}

/** The command for each of these servers. `lineFor` makes it from a target. */
export async function serverLines(
  servers: readonly LocalServer[],
  { lineFor, mayConnect }: { lineFor: (target: string) => string | null; mayConnect: boolean },
  world: World,
): Promise<ServerLines> {
  const shown = await Promise.all(
    servers.slice(0, maxShown).map(async (server) => {
      const locked = await isLocked(server, mayConnect, world.signal);
      const needsRoot = locked && server.surveyed !== undefined && hasClosedConf(server.surveyed.server);
      const set = needsRoot ? 'If you know it, set' : 'Set';
      const give = `, and Rediscue needs its password. ${set} REDIS_PASSWORD, and run`;
      const lead = `${clean(server.state)}${locked ? give : '. If you mean that Redis'}:`;
      // With the password, root also sees which service Redis refuses.
      const start = locked && isRoot() && usesSudo() ? 'sudo ' : commandStart(server, world);
      return { needsRoot, lead, line: `  ${start}${lineFor(clean(server.conf ?? server.url))}` };
    }),
  );
  const lines = shown.flatMap(({ lead, line }, at) => (lead === shown[at - 1]?.lead ? [line] : [lead, line]));
  return {
    lines: [...lines, ...(servers.length > maxShown ? [`  … and ${servers.length - maxShown} more`] : [])],
    needsRoot: shown.some(({ needsRoot }) => needsRoot),
  };
}
