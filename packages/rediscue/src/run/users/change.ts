import { similarWords } from '../../common/text/nearest-word.ts';
import { quoted } from '../../common/text/quoted.ts';
import { namedFields, text } from '../../redis/index.ts';
import type { Group, GroupServer } from '../acl/group.ts';
import {
  aclErrors,
  checkRules,
  type Effect,
  effectOf,
  type Observation,
  type Rights,
  refuseLockout,
  rightsOf,
  rightsText,
  tryRights,
} from '../acl/index.ts';
import { type Storage, storageOf } from '../acl/storage.ts';
import { requireEveryNode } from '../harms/every-node.ts';
import { killClientsStep } from '../operations/kill-clients.ts';
import { saveUsers } from '../operations/save-users.ts';
import { setRights } from '../operations/set-rights.ts';
import { watchRefusals } from '../operations/watch-refusals.ts';
import type { Operation } from '../plan/operation.ts';
import { replacedAhead } from '../saving/users.ts';
import { anyClient } from '../servers/clients.ts';
import { primaryOf } from '../servers/role.ts';
import { hasQuote } from '../servers/server.ts';

/** What a change of rights means on one server. */
export interface ServerChange {
  server: string;
  isReplica: boolean;
  /** Null: there is no such user yet. */
  now: Rights | null;
  storage: Storage;
  seen: Observation;
  effect: Effect;
  /** Its replicas that log in as this user and have no link. */
  lockedOut: string[];
  /** Warnings about what saving overwrites. */
  replaced: string[];
}

export interface UserChange {
  user: string;
  rules: readonly string[];
  servers: ServerChange[];
  absent: readonly string[];
}

/**
 * What would happen if these rules were set. Nothing is changed. Throws `acl/bad-rule`, `acl/bad-user` and
 * `acl/lockout`.
 */
export async function planChange(
  { servers, absent }: Group,
  user: string,
  rules: readonly string[],
  observe: () => Promise<Observation[]>,
): Promise<UserChange> {
  checkRules(user, rules);
  const before = await Promise.all(servers.map(({ at }) => rightsOf(at, user)));
  const storages = await Promise.all(servers.map((server) => storageOf(server, user)));
  if (before.every((rights) => rights === null)) await refuseUnknown(servers, user, rules);
  // A mistake is reported at once, and not after clients were watched.
  for (const [index, server] of servers.entries())
    await refuseWrong(server, user, before[index] ?? null, rules, storages[index] as Storage);
  await requireEveryNode(servers.map(({ at }) => at));
  const seen = await observe();
  const changes = servers.map(async (server, index): Promise<ServerChange> => {
    const now = before[index] ?? null;
    const { at, table, isReplica } = server;
    const [observed, storage] = [seen[index] as Observation, storages[index] as Storage];
    const effect = await effectOf(at, user, now, rules, observed, table);
    const lockedOut = await lockedOutOf(at.name, user, servers);
    const replaced = (await replacedAhead(at, [user])).map(({ why }) => `${why}.`);
    return { server: at.name, isReplica, now, storage, seen: observed, effect, lockedOut, replaced };
  });
  return { user, rules, servers: await Promise.all(changes), absent };
}

async function lockedOutOf(primary: string, user: string, servers: readonly GroupServer[]): Promise<string[]> {
  const found: string[] = [];
  for (const { at, info } of servers) {
    if (info.get('master_link_status') !== 'down' || (await primaryOf(at)) !== primary) continue;
    const [reply = null] = await at.all([['CONFIG', 'GET', 'masteruser']]);
    const own = text(namedFields(reply)?.get('masteruser'));
    // If it doesn't say, it may be any user.
    if (own == null || (own || 'default') === user) found.push(at.name);
  }
  return found;
}

/** A name that is nearly that of a user is a typing error, unless the new user is switched on. */
async function refuseUnknown(servers: readonly GroupServer[], user: string, rules: readonly string[]): Promise<void> {
  const known = (await servers[0]?.at.list('ACL', 'USERS')) ?? [];
  const [near] = similarWords(user, known);
  if (near === undefined || rules.includes('on')) return;
  throw aclErrors.badUser({
    why: `there is no user ${quoted(user)}`,
    right: `Did you mean ${quoted(near)}? To create a new user, add the rule on.`,
  });
}

/** Throws `acl/bad-rule`, `acl/bad-user` and `acl/lockout`. */
export async function refuseWrong(
  { at, table }: GroupServer,
  user: string,
  now: Rights | null,
  rules: readonly string[],
  storage: Storage,
): Promise<void> {
  if (/[\s\0]/.test(user) || user === '')
    throw aclErrors.badUser({ why: 'the name of a user can have no spaces', right: null });
  const { rights } = await tryRights(at, now, rules, [], table);
  if (storage.by === 'CONFIG REWRITE') {
    refuseQuotes(user, rights, at.name);
    await at.refuseQuotes(user);
  }
  const saving = storage.by === null ? [] : ['config|get', storage.by.toLowerCase().replace(' ', '|')];
  await refuseLockout(at, user, rights, saving, table);
}

/** A server that finds a quotation mark of a user in redis.conf doesn't start. */
function refuseQuotes(user: string, { rules }: Rights, server: string): void {
  const why = `${server} saves its users in its configuration file, where a quotation mark would keep it from starting`;
  if (hasQuote(user)) throw aclErrors.badUser({ why, right: 'Choose a name without one.' });
  const rule = rules.find(hasQuote);
  if (rule === undefined) return;
  const right = `? stands for any character: ${quoted(rule.replace(/["']/g, '?'))}`;
  throw aclErrors.badRule({ rule: quoted(rule), why, right });
}

interface Choices {
  /** Closes the connections of the user, so that they log in again. */
  disconnect: boolean;
  watchSeconds: number;
}

/** The steps of a run, replicas first. The file of a server is written once its clients go on working. */
export function stepsFor({ user, rules, servers }: UserChange, { disconnect, watchSeconds }: Choices): Operation[] {
  const changed = servers.filter(isChanged);
  // They may have been left open by an earlier change.
  const isToDisconnect = (change: ServerChange) =>
    (disconnect || isSwitchedOff(change, rules)) &&
    (isChanged(change) || change.seen.clients.some((client) => client.user === user));
  const watched = changed.flatMap(({ server, now }) => (now === null ? [] : [{ server, from: now }]));
  return [
    ...changed.map(({ server, now, effect, lockedOut }) =>
      setRights({ server, user, from: now, to: effect.to, ...(lockedOut.length > 0 && { lockedOut }) }),
    ),
    ...servers.filter(isToDisconnect).map(({ server }) =>
      killClientsStep({
        server,
        title: `Close the connections of ${user} to ${server}`,
        clients: { ...anyClient, user },
        withinMs: 0,
      }),
    ),
    ...(watched.length > 0 && watchSeconds > 0
      ? [watchRefusals({ user, seconds: watchSeconds, servers: watched })]
      : []),
    ...servers
      .filter(isUnsaved)
      .flatMap(({ server, storage: { by, text } }) =>
        by === null ? [] : [saveUsers({ server, file: text, by, user })],
      ),
  ];
}

/** Redis only keeps such a user from logging in again. */
export const isSwitchedOff = ({ now, effect }: ServerChange, rules: readonly string[]): boolean =>
  now !== null && !effect.to.isOn && (now.isOn || rules.some((rule) => rule.toLowerCase() === 'off'));

const isUnsaved = (change: ServerChange): boolean => {
  const { storage, effect } = change;
  return isChanged(change) || (storage.saved !== undefined && storage.saved?.rights !== rightsText(effect.to));
};

const isChanged = ({ now, effect }: ServerChange): boolean => now === null || rightsText(now) !== rightsText(effect.to);
