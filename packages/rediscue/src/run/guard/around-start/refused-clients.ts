import { join } from 'node:path';
import { clientHost } from '../../../common/network/address.ts';
import { plural } from '../../../common/text/plural.ts';
import { until } from '../../../common/time/wait.ts';
import { listed } from '../../../diagnose/judge/causes/declared/server.ts';
import { isApplication } from '../../../diagnose/sources/probes/server/own-traces.ts';
import type { ClientLine } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { Verdict } from '../../harms/verdict.ts';
import { readableRuns, runsOf } from '../../journal/records.ts';
import type { PlannedStart } from '../../plan/start.ts';
import { EngineClient } from '../../runners/containers/engine-client.ts';
import { startLogin } from '../../servers/credentials.ts';
import type { RunServer } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';
import { connectionsOf, readMark } from '../../servers/user-connections.ts';
import { loginsIn, rise, type Sample, sampleOf } from '../logins/connections.ts';

// A connection stays logged in when its password changes. So an outdated one shows only when a restart closes it.

/** ioredis waits up to 5.2 seconds between two tries. Other usual clients reconnect sooner. */
const returnMs = 5500;
/** Refusals are over when none was counted for this long. */
const quietMs = 2500;
/** Health checks, client libraries and Rediscue itself send these before a login, or without one. */
const greetings = ['ping', 'hello', 'client', 'command', 'quit'];

/** A monitor sends these. But without a password, ioredis gets no further than INFO or HELLO either. */
const ofMonitors = ['info', 'hello', 'config', 'slowlog', 'latency', 'memory', 'dbsize', 'role'];

const commandOf = (field: string): string => field.replace(/^cmdstat_/, '').split('|')[0] ?? '';

/** What a client without a password has sent before the stop. More refusals of that say nothing about the restart. */
export function refusedEarlierIn(info: ReadonlyMap<string, string>): string[] {
  if (!info.has('errorstat_NOAUTH')) return [];
  const refused = [...info].filter(
    ([field, value]) =>
      /rejected_calls=[1-9]/.test(value) || (field === 'cmdstat_hello' && /failed_calls=[1-9]/.test(value)),
  );
  return ofMonitors.filter((command) => refused.some(([field]) => commandOf(field) === command));
}

/** For each connection of an app, its host. */
export const appHostsIn = (clients: readonly ClientLine[]): string[] =>
  clients.flatMap((client) => (isApplication(client) && client.command !== 'ping' ? clientHost(client.address) : []));

/** For a plan: warns of connections that were there before a run changed the server's password. */
export async function olderLogins(at: RunServer, project: string, target: Target): Promise<string[]> {
  const run = (await at.info()).get('run_id');
  for (const { id, operations, outcome } of readableRuns(project)) {
    const mark = outcome === 'undone' ? null : readMark(join(runsOf(project), id), at.name);
    // With `own`, the server got the password that the app had already.
    const isNew = !operations.some(({ input }) => (input as { source?: unknown }).source === 'own');
    if (mark === null || mark.run !== run || !isNew) continue;
    const all = await connectionsOf(at, [target.credentials.username ?? 'default']);
    const hosts = appHostsIn(all.filter((each) => each.id <= mark.id));
    if (hosts.length === 0) return [];
    return [
      `${plural(hosts.length, 'connection')} from ${listed([...new Set(hosts)])} ` +
        `${hosts.length === 1 ? 'is' : 'are'} older than the password from ${id}. ` +
        'The restart may lock that app out, so restart the app first.',
    ];
  }
  return [];
}

/**
 * Waits for the apps of a started server, and reports refused logins that go on. `hosts` and `earlier`: from
 * `appHostsIn` and `refusedEarlierIn`, before the stop. Only the time after our own logins counts.
 */
export async function refusedClients(
  start: PlannedStart,
  { hosts, earlier }: { hosts: readonly string[]; earlier: readonly string[] },
  at: RunServer,
  tools: Tools,
): Promise<Pick<Verdict, 'harms' | 'notes'>> {
  const first = await sampleOf(at);
  if (first === null) return { harms: [], notes: [] };
  const check = [...(await healthCheckOf(start, tools)), ...earlier];
  const samples = [first];
  const logins = () => loginsIn(samples, null);
  const awaited = tools.target.credentials.password === null ? 0 : hosts.length;
  // The start of a dead server has chosen it. Apps that we don't know may need another one.
  const hasOtherPassword = Boolean(startLogin(tools.folder)?.password);
  const areBack = () => logins().filter(({ is }) => is === 'accepted').length >= awaited;
  const times: number[] = [];
  const goOn = () => (times.at(-1) ?? 0) - (times[0] ?? 0) >= 1000;
  const refusedAtStart = refusalsIn(undefined, first, check) > 0 ? first.at : Number.NEGATIVE_INFINITY;
  const isSettled = async () => {
    const [last, now] = [samples.at(-1), await sampleOf(at)];
    if (now === null) return true;
    samples.push(now);
    if (refusalsIn(last, now, check) > 0) times.push(now.at);
    const hasWaited = (areBack() && !hasOtherPassword) || now.at - first.at > returnMs;
    return goOn() || (hasWaited && now.at - (times.at(-1) ?? refusedAtStart) > quietMs);
  };
  tools.progress('Waiting for your app to log in again');
  await until(isSettled, returnMs + 2 * quietMs, { everyMs: 100, maxEveryMs: 250, signal: tools.signal });
  // Without a password, ioredis gets no further than its first command, and tries again only after seconds.
  const since = (field: string, part: string) => rise(undefined, samples.at(-1) ?? first, field, part) > 0;
  const stoppedAt = [
    ...(!areBack() && since('cmdstat_hello', 'failed_calls') ? ['hello'] : []),
    ...(!areBack() && since('cmdstat_info', 'rejected_calls') ? ['info'] : []),
  ];
  if (!goOn() && !(stoppedAt.includes('hello') && !earlier.includes('hello'))) {
    const doubt =
      `Not all connections to ${at.name} have logged in again, and it has refused a client without a password. ` +
      'That may be a monitor, or your app: check that your app works.';
    return { harms: [], notes: stoppedAt.length > 0 ? [doubt] : [] };
  }
  const withState = (state: string) => logins().flatMap(({ host, is }) => (is === state ? host : []));
  const missing = hosts.filter((host) => !withState('accepted').includes(host));
  const refused = [...new Set(withState('refused').filter((host) => hosts.includes(host)))];
  const who = refused.length > 0 ? refused : [...new Set(missing)];
  const usualAdvice =
    awaited > 0 && areBack()
      ? 'As many connections as before have logged in again, so it may be another client. See ACL LOG.'
      : 'Restart your app, so that it reads the current password.';
  const advice = hasOtherPassword
    ? "Run `rediscue undo`, add that client's URL to .env as OTHER_REDIS_URL, and start the server again."
    : usualAdvice;
  const summary =
    `${at.name} keeps refusing ${who.length === 0 ? 'a client' : `clients from ${listed(who)}`} since its start, ` +
    `for a missing or wrong password. ${advice}`;
  return { harms: [{ key: 'run/new-errors', summary }], notes: [] };
}

/** The words of its container's health check, in lower case. */
async function healthCheckOf({ container }: PlannedStart, { signal }: Tools): Promise<string[]> {
  if (container === undefined) return [];
  const inspected = await (await EngineClient.open(container.engine, signal)).inspect(container.name ?? container.id);
  const { Test = [] } = (inspected?.Config.Healthcheck ?? {}) as { Test?: string[] | null };
  return (Test ?? []).flatMap((part) => part.toLowerCase().split(/[\s'"]+/));
}

/** Requests that were refused for a missing or wrong password, without greetings and the words in `check`. */
function refusalsIn(from: Sample | undefined, to: Sample, check: readonly string[]): number {
  const rejected = (isMeant: (command: string) => boolean) =>
    [...to.info.keys()]
      .filter((field) => field.startsWith('cmdstat_') && isMeant(commandOf(field)))
      .reduce((sum, field) => sum + rise(from, to, field, 'rejected_calls'), 0);
  const errors = (code: string) => rise(from, to, `errorstat_${code}`, 'count');
  const ofApps = rejected((command) => !greetings.includes(command) && !check.includes(command));
  // A health check with a wrong password can't be told from an app, but the app's next command is refused too.
  const wrong = check.some((word) => /^(-a|--pass)$|cli_auth=/.test(word)) ? 0 : errors('WRONGPASS');
  return wrong + Math.min(errors('NOAUTH'), ofApps);
}
