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
      const lead = `${clean(server.state)}. If you mean that Redis${locked ? ', set REDIS_PASSWORD, and run' : ''}:`;
      return { server, locked, lead };
    }),
  );
  const lines = shown.flatMap(({ server, lead }, at) => [
    ...(lead === shown[at - 1]?.lead ? [] : [lead]),
    `  ${commandStart(server, world)}${lineFor(clean(server.conf ?? server.url))}`,
  ]);
  return {
    lines: [...lines, ...(servers.length > maxShown ? [`  … and ${servers.length - maxShown} more`] : [])],
    needsRoot: shown.some(({ server: { surveyed }, locked }) => locked && surveyed && hasClosedConf(surveyed.server)),
  };
}
