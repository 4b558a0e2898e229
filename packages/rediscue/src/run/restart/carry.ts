import { EngineClient } from '../engine-client.ts';
import { type Live, readLive, setUser, usersOf } from '../operations/processes/live-settings.ts';
import { primaryOf } from '../operations/replication/role.ts';
import type { RunServer } from '../server.ts';
import type { Tools } from '../tools.ts';
import { untilLogged } from '../until-logged.ts';
import type { Before } from './before.ts';
import { logIn, whenBack } from './login.ts';
import type { PlannedStart } from './start.ts';

// What a server had only in memory is set again after its start, unless the plan changes it. Each function returns the
// names of what it has set.

export const isPlanned = ({ running }: PlannedStart, name: string): boolean => running?.changes.includes(name) === true;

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
  const isEdited = isPlanned(start, 'users');
  // A restart may be meant to end a change that has locked the app out.
  const keepsRules = !isEdited && before.hasSetUsers && before.tookApp === true && !start.mayLockOut;
  const lost = [...usersOf(live)].filter(([name, line]) =>
    present.has(name)
      ? keepsRules && rulesIn(line) !== rulesIn(present.get(name) ?? '')
      : !isEdited || (before.usersInUse.includes(name) && !start.mayLockOut),
  );
  const { requirepass = '' } = live.settings;
  // The default user comes last: this connection may depend on its rights.
  for (const [name, line] of lost.toSorted(
    ([one], [other]) => Number(one === 'default') - Number(other === 'default'),
  )) {
    if (name === 'default' && requirepass !== now.settings.requirepass)
      await at.call('CONFIG', 'SET', 'requirepass', requirepass);
    await setUser(at, line, present.has(name));
  }
  return lost.map(([name]) => `user ${name}`);
}

/** Servers add these words by themselves, depending on their version and on where the user comes from. */
export const rulesIn = (line: string): string => line.replace(/ (sanitize-payload|resetchannels|alldbs)\b/g, '');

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

/** A cluster gives its nodes their roles, and Sentinels may have promoted another server meanwhile. */
export async function carryRole(start: PlannedStart, { live, isWatched }: Before, at: RunServer): Promise<string[]> {
  if (live === null || isPlanned(start, 'replicaof') || live.settings['cluster-enabled'] === 'yes') return [];
  const [source, now] = [live.settings.replicaof ?? live.settings.slaveof ?? '', await primaryOf(at)];
  const login = source === '' ? [] : await carryLost(['masteruser', 'masterauth'], start, live, at);
  if (source !== '' && now === null) await at.call('REPLICAOF', ...source.split(' '));
  else if (source === '' && now !== null && !isWatched) await at.call('REPLICAOF', 'NO', 'ONE');
  else return login;
  return [...login, 'role'];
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
