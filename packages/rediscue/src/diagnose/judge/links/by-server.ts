// What a server shows of an app: its list of clients, its counters and its ACL LOG.
import { clientHost } from '../../../common/network/address.ts';
import { isLoopback } from '../../../common/network/own-machine.ts';
import { isSetUpCommand } from '../../../facts/apps/connection-state.ts';
import type { Difference, RunningApp } from '../../../facts/apps/running-apps.ts';
import type { SurveyedApp } from '../../../facts/apps/surveyed-app.ts';
import {
  type Client,
  clientsAt,
  clientsOfProxy,
  hasRun,
  isLoggedIn,
  isPastGreeting,
  wasEverRefused,
} from '../causes/app/app-clients.ts';
import { harmAt } from '../causes/harm/account.ts';
import { callsOf, proxyAt } from '../causes/live/index.ts';
import type { EndpointView, TargetView } from '../causes/view.ts';
import type { LinkedApp } from './apps.ts';
import type { Sighting } from './sighting.ts';

const recentSeconds = 10;

/** Redis refused the login of one of its connections. Or it keeps refusing this machine, and the app has none. */
export function isLoginRefused(
  { connections, startedAtMs }: RunningApp,
  { part }: Difference,
  at: EndpointView,
): boolean {
  const log = at.get('acl')?.log;
  if (part !== 'password' && part !== 'user') return false;
  if (log?.state !== 'ok' || at.get('auth')?.outcome === 'rejected') return false;
  const windowMs = at.machine.get('runningApps')?.windowMs ?? 0;
  const user = at.target.declared?.username ?? 'default';
  const isLocal = (client: string) =>
    isLoopback(clientHost(client)) || connections.some(({ from }) => clientHost(from) === clientHost(client));
  return log.value.some(({ reason, client, count, ageSeconds, username }) => {
    if (reason !== 'auth' || (username === user) !== (part === 'password')) return false;
    if (connections.some(({ from }) => from === client)) return true;
    if (startedAtMs === null || at.nowMs - ageSeconds * 1000 < startedAtMs) return false;
    // With --pid, the user does what fails at any time in the window, and maybe only once.
    const isCurrent = ageSeconds < recentSeconds + windowMs / 1000 && (count > 1 || windowMs > 0);
    return isCurrent && isLocal(client) && !connections.some(({ isSteady }) => isSteady);
  });
}

/** With these, a server also refuses the commands of a client that is logged in. */
const otherRefusals =
  'OOM READONLY MISCONF NOREPLICAS NOPERM LOADING BUSY MASTERDOWN CLUSTERDOWN MOVED ASK CROSSSLOT'.split(' ');

const countIn = (text: string | undefined, part: string): number =>
  Number(new RegExp(`(?:^|,)${part}=(\\d+)`).exec(text ?? '')?.[1] ?? 0);

/** The refusals of a command that are left if all with another code were its own. */
const withoutOthers = (refused: number, countOf: (code: string) => number): number =>
  otherRefusals.reduce((rest, code) => rest - countOf(code), refused);

/**
 * A client that sends no password gets NOAUTH, which ACL LOG doesn't record. The counters of its last command do: that
 * was refused during the check, or has never been run.
 */
export function isLockedOut(client: Client, own: readonly Client[], at: EndpointView): boolean {
  const command = client.command.toLowerCase();
  // Health checks and Rediscue send PING without a login, too.
  if (at.info('errorstat_NOAUTH') === undefined || isLoggedIn(client) || command === 'ping') return false;
  const ever = countIn(at.info(`cmdstat_${command}`), 'rejected_calls');
  const everOf = (code: string) => countIn(at.info(`errorstat_${code}`), 'count');
  if (callsOf(at, command) === 0 && withoutOthers(ever, everOf) > 0) return true;
  const { errors, windowMs = 0 } = at.value('rates') ?? {};
  const counted = errors?.commands.find((each) => each.command.toLowerCase().replace(' ', '|') === command);
  if (!errors || !counted) return false;
  const refused = withoutOthers(counted.refused, (code) => errors.codes[code] ?? 0);
  // The counters are those of all clients. Each new connection may be a health check, and get one refusal.
  if (Math.min(refused, errors.codes.NOAUTH ?? 0) <= errors.connections) return false;
  // Whatever another client has sent last, it may have sent this command before.
  const senders = (at.value('clients')?.entries ?? []).filter(
    (each) => !isLoggedIn(each) && each.idleSeconds * 1000 <= windowMs + 1000,
  );
  return senders.includes(client) && (counted.calls === 0 || senders.every((each) => own.includes(each)));
}

/** Fewer refusals during one check may be those of a health check. */
const manyRefusals = 3;
/** Older ones may be of an earlier check. */
const justNowSeconds = 2;

/** Redis keeps refusing a client, and nothing shows whether that is this app. */
function mayBeRefused({ network }: SurveyedApp, own: readonly Client[], at: EndpointView): boolean {
  const isOfApp = (host: string) =>
    (network.length === 0 ? isLoopback(host) : network.includes(host)) || proxyAt(at)?.hosts.includes(host);
  return harmAt(at).some(
    ({ kind, reason = '', isOngoing, severity, ageSeconds = Number.NaN, clients = [], commands = [] }) => {
      const hasGotIn = own.some((each) => isPastGreeting(each) && each.ageSeconds <= ageSeconds + 1);
      if (kind === 'logins-refused') return ageSeconds < justNowSeconds && clients.some(isOfApp) && !hasGotIn;
      // Only a replica sends these.
      if (commands.length > 0 && commands.every((command) => /^(?:P?SYNC|REPLCONF)$/i.test(command))) return false;
      const inWindow = at.value('rates')?.errors?.codes[reason] ?? 0;
      return kind === 'commands-refused' && isOngoing && severity === undefined && inWindow >= manyRefusals;
    },
  );
}

/** Behind a proxy, any connection may be the app's. This one sends commands, and hasn't logged in. */
const isLockedOutBehindProxy = (at: EndpointView): boolean =>
  at.info('errorstat_NOAUTH') !== undefined &&
  clientsOfProxy(at).some(
    (each) => isPastGreeting(each) && !isLoggedIn(each) && wasEverRefused(each.command.toLowerCase(), at),
  );

/** Redis keeps refusing logins from the app's own address, and has no connection of it that works. */
function refusedLogin(app: SurveyedApp, clients: readonly Client[], at: EndpointView): string | undefined {
  const log = at.get('acl')?.log;
  if (log?.state !== 'ok' || clients.some((each) => isLoggedIn(each) || isPastGreeting(each))) return undefined;
  // Whoever started it anew may have repaired it. A restart after a crash changes nothing.
  const runSeconds = (app.restarts === 0 && (at.nowMs - Date.parse(app.startedAt ?? '')) / 1000) || recentSeconds;
  return log.value.find(
    ({ reason, client, count, ageSeconds }) =>
      reason === 'auth' &&
      count > 2 &&
      ageSeconds < Math.min(recentSeconds, runSeconds) &&
      app.network.includes(clientHost(client)),
  )?.client;
}

/** `mayAccuse`: a refusal of this app counts. */
export function byServer({ seen, process, targets }: LinkedApp, target: TargetView, mayAccuse: boolean): Sighting[] {
  const differences = process?.differences.filter((each) => each.target === target.name) ?? [];
  return target.endpoints.flatMap((at): Sighting | [] => {
    const clients = clientsAt(seen, at);
    const refusal = { witness: 'server', state: 'fails', stage: 'login', target } as const;
    const locked = clients.find((each) => isPastGreeting(each) && isLockedOut(each, clients, at));
    const refused = refusedLogin(seen, clients, at);
    if (locked) return mayAccuse ? { ...refusal, client: locked.address, quote: 'NOAUTH' } : [];
    if (refused) return mayAccuse ? { ...refusal, client: refused, quote: 'WRONGPASS' } : [];
    if (process && differences.some((each) => isLoginRefused(process, each, at)))
      return { ...refusal, client: process.connections[0]?.from ?? seen.name, quote: 'WRONGPASS' };
    if (mayAccuse && targets.includes(target) && (mayBeRefused(seen, clients, at) || isLockedOutBehindProxy(at)))
      return { witness: 'server', state: 'unknown', stage: 'login', reason: 'refusals', target };
    const served = clients
      .filter((each) => isPastGreeting(each) && hasRun(each, at))
      .toSorted((a, b) => a.idleSeconds - b.idleSeconds);
    const working = served.find(({ command }) => !isSetUpCommand(command)) ?? served[0];
    if (working === undefined) return [];
    const last = {
      command: working.command.toUpperCase().replace('|', ' '),
      commandAt: new Date(at.nowMs - working.idleSeconds * 1000).toISOString(),
    };
    return { witness: 'server', state: 'works', stage: 'none', target, client: working.address, ...last };
  });
}
