import { shownName } from '../../common/names/shown-name.ts';
import { withoutTokens } from '../../common/redis/key-tokens.ts';
import { plural } from '../../common/text/plural.ts';
import { duration } from '../../common/time/duration.ts';
import type { AclPlanDocument } from '../acl/contract.ts';
import { type Loss, rightsText } from '../acl/index.ts';
import { isSwitchedOff, type ServerChange, type UserChange } from './change.ts';

/** The plan for programs; the text for people is made from it, too. */
export function changeDocument(
  change: UserChange,
  target: string,
  outcome: AclPlanDocument['outcome'],
): AclPlanDocument {
  const { user, rules, servers, absent } = change;
  const all = servers.map(({ effect }) => effect);
  // A replica doesn't see what clients send to the primary.
  const used = new Set(servers.flatMap(({ seen }) => seen.uses.flatMap((use) => (use.user === user ? use.name : []))));
  return {
    schema: 1,
    outcome,
    target,
    user,
    rules: [...rules],
    servers: servers.map(({ server, isReplica, now, storage, seen, effect }) => ({
      server,
      role: isReplica ? 'replica' : 'primary',
      now: now === null ? null : rightsText(now),
      wanted: rightsText(effect.to),
      file: storage.by === null ? null : storage.text,
      inFile: storage.saved?.rights ?? null,
      observedMs: seen.ms,
      commands: seen.commands,
    })),
    absent: [...absent],
    checked: all.reduce((sum, { checked }) => sum + checked, 0),
    losses: all.flatMap(({ losses }) => losses).map(lossOf),
    clients: clientsIn(all.flatMap(({ losses }) => losses)),
    perhaps: all.flatMap(({ perhaps }) => perhaps).map(lossOf),
    unseen: [...new Set(all.flatMap(({ unseen }) => unseen))].filter((name) => !used.has(name)),
    notes: notesOn(change),
  };
}

const lossOf = ({ server, client, command, what, object, times }: Loss): AclPlanDocument['losses'][number] => ({
  server,
  client,
  command,
  what,
  object: withoutTokens(shownName(Buffer.from(object, 'latin1'))),
  times,
});

/** The clients with the most connections first. */
const clientsIn = (losses: readonly Loss[]): AclPlanDocument['clients'] =>
  [...Map.groupBy(losses, ({ client }) => client)]
    .map(([client, own]) => ({
      client,
      connections: new Set(own.flatMap(({ server, addresses }) => addresses.map((each) => `${server} ${each}`))).size,
    }))
    .toSorted((one, other) => other.connections - one.connections || one.client.localeCompare(other.client));

/** What a person should know before saying yes. */
function notesOn({ user, rules, servers, absent }: UserChange): string[] {
  const among = (is: (change: ServerChange) => boolean) => listed(servers.filter(is).map(({ server }) => server));
  const unsaved = servers.filter(({ storage }) => storage.by === null);
  const isOff = servers.some((change) => isSwitchedOff(change, rules));
  const silent = among(({ seen }) => seen.refusal !== null);
  const compared = among(({ effect }) => !effect.isByServer);
  const unclear = [...new Set(servers.flatMap(({ seen }) => seen.unclear))];
  const drifted = among(
    ({ now, storage }) => now !== null && storage.saved != null && storage.saved.rights !== rightsText(now),
  );
  const isBlinded = servers.some(
    ({ seen, effect }) => seen.agents.includes(user) && (!effect.to.isOn || effect.unseen.includes('info')),
  );
  const subscribers = servers.flatMap((change) =>
    losesChannels(change)
      ? change.seen.clients.filter((client) => client.user === user && client.flags.includes('P'))
      : [],
  );
  return [
    ...servers.flatMap(({ replaced }) => replaced),
    silent && `${silent} refused MONITOR. Only the last command of each client was checked there.`,
    unclear.length > 0 && `Nobody could tell which keys or channels these commands use: ${unclear.join(', ')}.`,
    compared && `ACL DRYRUN isn't available on ${compared}, so Rediscue compared the rules.`,
    subscribers.length > 0 &&
      `Redis disconnects ${plural(subscribers.length, 'subscriber')} of ${user} if ` +
        'their channels are no longer allowed.',
    servers.every(({ now }) => now === null) && `${user} has no password yet, so nobody can log in as ${user}.`,
    isBlinded && `rediscue watch logs in as ${user}, and would see less. Give it a REDIS_ADMIN_URL.`,
    isOff && `Open connections of ${user} are closed.`,
    drifted && `The file of ${drifted} has other rights for ${user} now. They are replaced.`,
    unsaved.length > 0 &&
      `A restart ${unsaved[0]?.storage.isUnknown ? 'may undo' : 'undoes'} this on ` +
        `${among(({ storage }) => storage.by === null)}: ${unsaved[0]?.storage.text}.`,
    absent.length > 0 && `${listed(absent)} can't be reached, and keeps the old rights. Run this again later.`,
  ].flatMap((note) => note || []);
}

const losesChannels = ({ now, effect }: ServerChange): boolean => {
  const channels = (rules: readonly string[] = []) => rules.filter((rule) => rule.startsWith('&')).join(' ');
  return channels(now?.rules) !== channels(effect.to.rules) && !effect.to.rules.includes('&*');
};

const listed = (names: readonly string[]): string =>
  names.length > 3 ? `${names.length} servers` : names.join(' and ');

/** `5 s, 1,204 commands`. */
export function observedText(servers: readonly { observedMs: number; commands: number }[]): string {
  const ms = Math.max(0, ...servers.map(({ observedMs }) => observedMs));
  const commands = servers.reduce((sum, server) => sum + server.commands, 0);
  return `${duration(ms)}, ${plural(commands, 'command')}`;
}
