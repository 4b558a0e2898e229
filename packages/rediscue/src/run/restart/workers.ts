import { isBlockingPop } from '../../common/blocking-commands.ts';
import { duration } from '../../common/duration.ts';
import { plural } from '../../common/plural.ts';
import { until } from '../../common/wait.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { type ClientLine, parseClientList } from '../../redis/index.ts';
import type { RunServer } from '../server.ts';
import type { Tools } from '../tools.ts';
import { allInfo } from './keys.ts';

/** Usual clients reconnect sooner after a short outage. */
const patienceMs = 10_000;

/** For each client that waits for a job, its command. */
export const waitingIn = (clients: readonly ClientLine[]): string[] =>
  clients.flatMap(({ flags, command }) => {
    const name = command.toUpperCase();
    return flags.includes('b') && (isBlockingPop(name) || name === 'XREADGROUP') ? name : [];
  });

/**
 * Waits until workers ask for jobs again, and returns a warning if they don't. Some, such as Celery's, can reconnect
 * after a restart without ever taking another job. `waiting`: from `waitingIn`, before the stop.
 */
export async function missingWorkers(waiting: readonly string[], at: RunServer, tools: Tools): Promise<string[]> {
  let missing = waiting;
  const areBack = async () => {
    const info = await allInfo(at);
    const [clients = null] = await at.all([['CLIENT', 'LIST']]);
    // A server may count a command only once it has returned.
    const now = waitingIn(parseClientList(clients) ?? []);
    missing = missing.filter((name) => !now.includes(name) && !info.has(`cmdstat_${name.toLowerCase()}`));
    return missing.length === 0;
  };
  if (missing.length === 0 || (await areBack())) return [];
  tools.progress('Waiting for your workers to ask for jobs again');
  if (await until(areBack, patienceMs, { everyMs: 100, maxEveryMs: 500, signal: tools.signal })) return [];
  return [
    `${plural(missing.length, 'client')} waited for jobs on ${at.name} before the restart ` +
      `(${listed([...new Set(missing)])}), and none did within ${duration(patienceMs)} after it. ` +
      'If jobs pile up, restart your workers.',
  ];
}
