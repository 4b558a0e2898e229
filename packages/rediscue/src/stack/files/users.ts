import { createHash } from 'node:crypto';
import type { Topology } from '../stack.ts';
import type { DirectiveEdit } from './directives.ts';
import { type Secrets, type UserName, userNames } from './secrets.ts';
import { isSince } from './server-program.ts';

type Rules = (version: readonly number[], topology: Topology) => string;

/** Sentinels believe what is published here: who else is a Sentinel, and which server is the primary. */
const sentinelsChannel = '__sentinel__:hello';

/**
 * A rule can only allow channels. So these patterns are all other names: those that differ at one of its characters,
 * the longer ones, and the shorter ones, which lack its last letter or are empty.
 */
const otherChannels = [
  ...[...sentinelsChannel].map((letter, at) => `${sentinelsChannel.slice(0, at)}[^${letter}]*`),
  `${sentinelsChannel}?*`,
  `*[^${sentinelsChannel.at(-1)}]`,
  '',
];

/** PSUBSCRIBE needs `&*` for any pattern, so only PUBLISH gets the narrower channels. Selectors came with 7.0. */
const limitedPublish = `-publish (${otherChannels.map((pattern) => `&${pattern}`).join(' ')} +publish)`;

/**
 * The rights that applications need. They cannot see other connections, change the server or delete all data. Clients
 * ask for INFO, ROLE and the cluster's map when they connect. Redis counts SORT as dangerous only because it may take
 * long.
 */
const app: Rules = (version) =>
  [
    '~* &* +@all -@admin -@dangerous +info +role +sort +client|list',
    // Since 7.0 subcommands have their own categories. Before, all of CLIENT and CLUSTER belonged to administration.
    isSince(version, '7.0')
      ? `+cluster|slots +cluster|shards +cluster|nodes +cluster|info +cluster|myid ${limitedPublish}`
      : '+client|setinfo +client|maint_notifications +client|id +client|getname +client|setname +client|reply ' +
        '+client|info +client|tracking +client|trackinginfo +client|caching +client|getredir +client|unblock ' +
        '+cluster|slots +cluster|nodes +cluster|info +cluster|myid +cluster|keyslot',
  ].join(' ');

/**
 * Before 7.0 any subcommand was accepted. Newer servers don't start with one that they don't know. A user who has both
 * forms has the rights that we gave there.
 */
const goneWith7 = ['+client|setinfo', '+client|maint_notifications'];

/**
 * Source: the manuals of Redis and Valkey Sentinel, "Access Control List authentication". Only Valkey has versions from
 * 9.0 on, and only its Sentinels send FAILOVER.
 */
const sentinel: Rules = (version) =>
  'resetkeys &* -@all +multi +slaveof +replicaof +ping +exec +subscribe +config|rewrite +role +publish +info +client|' +
  `setname +client|kill +script|kill${isSince(version, '9.0') ? ' +failover +client|pause +client|unpause' : ''}`;

/**
 * `CLUSTER MIGRATESLOTS` of Valkey 9 logs in as the replication user, and sends the keys and writes of the slots as
 * plain commands.
 */
const replication: Rules = (version, topology) =>
  topology === 'cluster' && isSince(version, '9.0')
    ? '~* resetchannels -@all +psync +replconf +ping +cluster|syncslots +select +@read +@write'
    : 'resetkeys resetchannels -@all +psync +replconf +ping';

const everything: Rules = () => '~* &* +@all';

const onNodes: Readonly<Record<UserName, Rules>> = {
  app,
  replication,
  sentinel,
  // Without CONFIG GET, which shows the replication password. redis_exporter may use everything else that it needs: a
  // refusal would look like an attack.
  metrics: (version) =>
    'resetkeys resetchannels -@all +ping +info +role +dbsize +lastsave +slowlog|get +slowlog|len +latency|latest ' +
    '+latency|history +memory|stats +client|list +client|setname +cluster|info ' +
    `+cluster|nodes${isSince(version, '7.0') ? ' +latency|histogram' : ''}`,
  admin: everything,
  supervisor: everything,
};

const onSentinels: Readonly<Record<UserName, Rules | null>> = {
  // Clients ask for the primary, and subscribe to its changes.
  app: () =>
    `resetkeys &* -@all +ping +hello +info +role +subscribe +psubscribe +unsubscribe +punsubscribe +client|setname \
+client|getname +client|id ${[
      'get-master-addr-by-name',
      'master',
      'masters',
      'replicas',
      'slaves',
      'sentinels',
      'myid',
      'ckquorum',
    ]
      .map((each) => `+sentinel|${each}`)
      .join(' ')}`,
  replication: null,
  // For the other Sentinels: they ask for votes and exchange what they know.
  sentinel: () =>
    'resetkeys resetchannels &__sentinel__:hello -@all +ping +publish +client|setname +sentinel|is-master-down-by-addr',
  metrics: () =>
    'resetkeys resetchannels -@all +ping +info +role +client|setname +sentinel|masters +sentinel|replicas ' +
    '+sentinel|slaves +sentinel|sentinels +sentinel|ckquorum',
  admin: everything,
  supervisor: everything,
};

/** The ACL rules of each user on a node or a Sentinel. Users that a member doesn't need are left out. */
export function rightsOf(
  member: 'node' | 'sentinel',
  version: readonly number[],
  topology: Topology,
): [user: UserName, rights: string][] {
  const rules = member === 'node' ? onNodes : onSentinels;
  return userNames.flatMap((name) => {
    const allowed = rules[name]?.(version, topology);
    return allowed === undefined ? [] : [[name, allowed]];
  });
}

/**
 * An ACL file, which can have no comments. The default user cannot log in but keeps its rights: the server replays its
 * log of writes as that user, and without them it would silently drop every transaction and script.
 */
export const defaultUserOff = 'user default off ~* &* +@all';

export function usersFile(
  member: 'node' | 'sentinel',
  secrets: Secrets,
  version: readonly number[],
  topology: Topology,
): string {
  const users = rightsOf(member, version, topology).map(
    ([name, rights]) => `user ${name} on #${createHash('sha256').update(secrets[name]).digest('hex')} ${rights}`,
  );
  return `${[defaultUserOff, ...users].join('\n')}\n`;
}

/** The commands, keys and channels of a rule, also as a server lists them. */
const grantedIn = (words: readonly string[]): string =>
  words
    .filter((word) => /^[+~&]/.test(word))
    .toSorted()
    .join(' ');

/** Rights that are insufficient on Valkey 9. Stacks of earlier versions granted them there, too. */
const before9 = new Set([replication, sentinel].map((rules) => grantedIn(rules([8, 0], 'replicated').split(' '))));

/** An edit that takes nothing from an app, so a script that runs `up` after an upgrade isn't asked about it. */
export const channelLimit = { from: 'all channels', to: `no PUBLISH on ${sentinelsChannel}` } as const;

/** As in the stacks of earlier versions. Somebody who has set rules for PUBLISH has decided about that. */
const mayPublishAnywhere = (words: readonly string[]): boolean =>
  words.includes('+@all') &&
  words.some((word) => word === '&*' || word === 'allchannels') &&
  !words.some((word) => /^\(|^[+-]publish$|^-@(all|pubsub|fast)$/.test(word));

/**
 * Sets these users and passwords in an ACL file, and disables the default user. Rights and users that a person has
 * changed or added stay.
 */
export function withUsers(text: string, wanted: string): { text: string; edits: DirectiveEdit[] } {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const edits: DirectiveEdit[] = [];
  for (const line of wanted.trimEnd().split('\n')) {
    const [, name, state, password] = line.split(' ');
    const at = lines.findIndex((each) => each.split(/\s+/)[1] === name);
    const words = lines[at]?.split(/\s+/).slice(2) ?? [];
    const isLimited = line.includes(limitedPublish);
    const isRefused =
      goneWith7.every((word) => words.includes(word) && !line.includes(word)) ||
      (name === 'app' && !isLimited && words.includes(`&${sentinelsChannel}?*`));
    const had = grantedIn(words);
    const isTooLittle = before9.has(had) && had !== grantedIn(line.split(' '));
    const isValid =
      !isRefused &&
      !isTooLittle &&
      words.includes(state as string) &&
      (state === 'off' || (words.includes(password as string) && !words.includes('nopass')));
    if (isValid && !(isLimited && mayPublishAnywhere(words))) continue;
    edits.push({ what: `user ${name}`, ...(isValid ? channelLimit : { from: null, to: null }) });
    if (at < 0) lines.push(line);
    else lines[at] = isValid ? `${lines[at]?.trimEnd()} ${limitedPublish}` : line;
  }
  return { text: `${lines.join('\n')}\n`, edits };
}
