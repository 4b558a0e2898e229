import { signalWithin } from '../../../common/time/deadline.ts';
import { EngineUnavailable, getJson, getLogs } from '../../../diagnose/sources/probes/runtime/engine-api.ts';
import { type EngineAddress, engineAddresses } from '../../../diagnose/sources/probes/runtime/sockets.ts';
import type { LoginApp } from '../../plan/runbook.ts';
import type { Tools } from '../../servers/tools.ts';

export interface AppContainer {
  id: string;
  engine: EngineAddress;
  createdMs: number;
  /** Empty in the host's network, and while it doesn't run. */
  hosts: string[];
}

interface Listed {
  Id: string;
  Created: number;
  Labels?: Record<string, string> | null;
  NetworkSettings?: { Networks?: Record<string, { IPAddress?: string; GlobalIPv6Address?: string }> | null };
}

const answerMs = 2000;
const maxLines = 200;
/** Some client libraries print the server's text without its code, or their own. */
const refusedLogin = /\b(NOAUTH|WRONGPASS)\b|AuthenticationError: (Authentication required|invalid username-password)/;

const unlessUnavailable = (error: unknown): null => {
  if (error instanceof EngineUnavailable) return null;
  throw error;
};

/** The containers of a compose service, also crashed ones. Empty if no engine answers. */
export async function containersOf(
  { compose }: LoginApp,
  { environment, signal }: Pick<Tools, 'environment' | 'signal'>,
): Promise<AppContainer[]> {
  if (compose === undefined) return [];
  const label = [`com.docker.compose.project=${compose.project}`, `com.docker.compose.service=${compose.service}`];
  const path = `/containers/json?all=1&filters=${encodeURIComponent(JSON.stringify({ label }))}`;
  for (const engine of (await engineAddresses(environment)).found) {
    const answer = await getJson(engine, path, signalWithin(answerMs, signal)).catch(unlessUnavailable);
    const listed: Listed[] = Array.isArray(answer?.value) ? answer.value : [];
    const own = listed.filter(({ Labels }) => Labels?.['com.docker.compose.oneoff'] !== 'True');
    if (own.length > 0)
      return own.map(({ Id: id, Created, NetworkSettings }) => ({
        id,
        engine,
        createdMs: Created * 1000,
        hosts: Object.values(NetworkSettings?.Networks ?? {}).flatMap(({ IPAddress, GlobalIPv6Address }) =>
          [IPAddress, GlobalIPv6Address].flatMap((address) => address || []),
        ),
      }));
  }
  return [];
}

export async function hasLoggedRefusal({ engine, id }: AppContainer, sinceMs: number, tools: Tools): Promise<boolean> {
  const limit = signalWithin(answerMs, tools.signal);
  const output = await getLogs(engine, id, maxLines, limit, Math.floor(sinceMs / 1000)).catch(unlessUnavailable);
  return refusedLogin.test(output ?? '');
}
