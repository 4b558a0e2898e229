import { replicaofIn } from '../../diagnose/judge/causes/config/server-start.ts';
import { passwordsIn } from '../acl/storage.ts';
import { isPlanned, type PlannedStart } from '../plan/start.ts';
import { EngineClient } from '../runners/containers/engine-client.ts';
import { type Live, readLive, setUser, usersOf } from '../runners/processes/live-settings.ts';
import { hashOf } from '../servers/credentials.ts';
import type { RunServer } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';
import { untilLogged } from '../servers/until-logged.ts';
import type { Before } from './before.ts';
import { allInfo } from './keys.ts';
import { logIn, whenBack } from './login.ts';
import { mayHaveSetPassword } from './set-by-hand.ts';

// What a server had only in memory is set again after its start, unless the plan changes it. Each function returns the
// names of what it has set.

/** This comes first, while the server still loads: clients may give up after a refused login. */
export async function carryUsers(start: PlannedStart, before: Before, tools: Tools): Promise<string[]> {
  const own = await whenBack(start.server, tools);
  const { live } = before;
  if (live === null) return [];
  const at = own ?? (await asDefaultUser(start, live, tools));
  if (at === null) return [];
  using _ = own === null ? { [Symbol.dispose]: () => at.connection.close() } : null;
  const now = await readLive(at);
  const present = usersOf(now);
  // The plans of earlier releases don't say whether the files were edited.
  const isEdited = isPlanned(start, 'users') || before.runId === null;
  const { username, password } = tools.target.credentials;
  const isLost = ([name, line]: [string, string]): boolean => {
    const [started, isApps] = [present.get(name), name === (username ?? 'default')];
    if (started === undefined) return !isEdited || ((isApps || before.usersInUse.includes(name)) && !start.mayLockOut);
    if (isOpenedByMistake(line, started, start, before)) return true;
    // A restart may be meant to end a change that has locked the app out.
    if (isEdited || !before.tookApp || start.mayLockOut || rulesIn(line) === rulesIn(started)) return false;
    if (passwordsIn(line.split(' ')) === passwordsIn(started.split(' '))) return before.hasSetUsers;
    // A new password may come from a place that we don't see, so an old one returns only where it is needed.
    return started.includes(' nopass') || (isApps && password !== null && !started.includes(hashOf(password)));
  };
  const lost = [...usersOf(live)].filter(isLost);
  const { requirepass = '' } = live.settings;
  // The default user comes last: this connection may depend on its rights.
  const isDefault = ([name]: [string, string]) => name === 'default';
  for (const [name, line] of [...lost.filter((user) => !isDefault(user)), ...lost.filter(isDefault)]) {
    // Redis 6.2 refuses this while it loads. The user has the password anyway.
    if (name === 'default' && requirepass !== now.settings.requirepass)
      await at.all([['CONFIG', 'SET', 'requirepass', requirepass]]);
    await setUser(at, line, present.has(name));
  }
  return lost.map(([name]) => `user ${name}`);
}

/** Anybody can log in as the user with these rules. */
export const isOpen = (line: string): boolean => ['on', 'nopass'].every((rule) => line.split(' ').includes(rule, 2));

/** CONFIG REWRITE and ACL SAVE write `nopass`, so a changed file doesn't show that somebody wants an open server. */
export function isOpenedByMistake(line: string, started: string, start: PlannedStart, before: Before): boolean {
  if (isOpen(line) || !isOpen(started) || !before.tookApp || start.mayLockOut) return false;
  return !isPlanned(start, 'users') || (before.byHand !== undefined && mayHaveSetPassword(before.byHand));
}

/**
 * Servers add these words by themselves, depending on their version and on where the user comes from. Before 7.2, each
 * process lists commands in an order of its own, which means nothing among those with the same sign.
 */
export const rulesIn = (line: string): string =>
  line
    .replace(/ (sanitize-payload|resetchannels|alldbs)\b/g, '')
    .replace(/( \+[\w|.-]+)+|( -[\w|.-]+)+/g, (rules) => rules.split(' ').toSorted().join(' '));

/** Our own user may be gone. These passwords are the server's own. */
async function asDefaultUser({ server, container }: PlannedStart, live: Live, tools: Tools): Promise<RunServer | null> {
  const inspected =
    container && (await (await EngineClient.open(container.engine, tools.signal)).inspect(container.id));
  const argument = inspected?.Config.Cmd?.findLast((_, index, words) => words[index - 1] === '--requirepass');
  for (const password of new Set([live.settings.requirepass || null, argument ?? null, null])) {
    const at = await logIn(server, { username: null, password }, tools);
    if (at !== null) return at;
  }
  return null;
}

/** `copies`: a former primary has started as a replica of this server. */
export async function carryRole(
  start: PlannedStart,
  { live, runId, isWatched }: Before,
  at: RunServer,
): Promise<{ names: string[]; copies?: string }> {
  const info = await allInfo(at);
  // A cluster, a Sentinel or a person has decided that since the start.
  const isDecided =
    info.get('cluster_enabled') === '1' ||
    ['replicaof', 'slaveof', 'failover'].some((name) => info.has(`cmdstat_${name}`));
  if (live === null || isDecided || isPlanned(start, 'replicaof')) return { names: [] };
  const [source, now] = [
    live.settings.replicaof ?? live.settings.slaveof ?? '',
    replicaofIn((field) => info.get(field)),
  ];
  const isAlone = runId !== null && !isWatched;
  if (source === '') {
    if (now !== '' && isAlone) await at.call('REPLICAOF', 'NO', 'ONE');
    return { names: [], ...(now !== '' && { copies: now.replace(' ', ':') }) };
  }
  const names = await carryLost(['masteruser', 'masterauth'], start, live, at);
  // An edited file may name another primary on purpose.
  if (now === source || (now !== '' && (!isAlone || isPlanned(start, 'users')))) return { names };
  await at.call('REPLICAOF', ...source.split(' '));
  return { names: [...names, 'replicaof'] };
}

/** Only a server that would save nothing any more gets its save points back. */
export async function carryPersistence(
  start: PlannedStart,
  live: Live,
  at: RunServer,
  tools: Tools,
): Promise<string[]> {
  const log = await carryLost(['appendonly'], start, live, at);
  if (log.length > 0 && (await untilLogged(at, tools)) !== null) {
    await at.call('CONFIG', 'SET', 'appendonly', 'no');
    return [];
  }
  return (await at.setting('appendonly')) === 'yes' ? log : carryLost(['save'], start, live, at);
}

/** The others that the plan keeps. A value that the server refuses shows in the comparison. */
export async function carrySettings({ running }: PlannedStart, live: Live, at: RunServer): Promise<string[]> {
  const carried: string[] = [];
  // A limit must not apply with another policy, even for a moment.
  for (const name of (running?.kept ?? []).toSorted((a, b) => Number(a === 'maxmemory') - Number(b === 'maxmemory'))) {
    const value = live.settings[name];
    if (value === undefined || value === (await at.setting(name))) continue;
    // A start that saves more than before does no harm.
    if (name === 'appendonly' || (name === 'save' && value === '')) continue;
    const [reply] = await at.all([['CONFIG', 'SET', name, value]]);
    if (String(reply) === 'OK') carried.push(name);
  }
  return carried;
}

async function carryLost(names: readonly string[], start: PlannedStart, live: Live, at: RunServer): Promise<string[]> {
  const isOff = (value: string | null) => !value || value === 'no';
  const carried: string[] = [];
  for (const name of names) {
    const value = live.settings[name] ?? '';
    if (isPlanned(start, name) || isOff(value) || !isOff(await at.setting(name))) continue;
    await at.call('CONFIG', 'SET', name, value);
    carried.push(name);
  }
  return carried;
}
