import { namedFields, RedisError, type Reply, text } from '../../redis/index.ts';
import { aclErrors } from './errors.ts';
import type { AclServer } from './server.ts';

/** What a user may do on one server, without passwords. */
export interface Rights {
  isOn: boolean;
  /** As ACL SETUSER takes them: `~app:*`, `&*`, `-@all`, `+get`, and selectors in parentheses. */
  rules: string[];
}

/** ACL GETUSER. Null if there is no such user; undefined if the reply is something else. */
export function parseRights(reply: Reply): Rights | null | undefined {
  if (reply === null) return null;
  const named = namedFields(reply);
  const flags = words(named?.get('flags'), '');
  if (named === undefined || flags.length === 0) return undefined;
  const selectors = named.get('selectors');
  return {
    isOn: flags.includes('on'),
    rules: [
      ...rulesOf(named),
      ...databasesOf(named),
      ...(flags.includes('skip-sanitize-payload') ? ['skip-sanitize-payload'] : []),
      ...(Array.isArray(selectors) ? selectors : []).map((each) => selectorOf(namedFields(each))),
    ],
  };
}

const databasesOf = (named: ReturnType<typeof namedFields>): string[] =>
  words(named?.get('databases'), '').map((each) => (/^\d/.test(each) ? `db=${each}` : each));

/** A selector has all databases unless it says otherwise. */
function selectorOf(named: ReturnType<typeof namedFields>): string {
  const databases = text(named?.get('databases')) === '' ? ['resetdbs'] : databasesOf(named);
  return `(${[...rulesOf(named), ...databases.filter((rule) => rule !== 'alldbs')].join(' ')})`;
}

const rulesOf = (named: ReturnType<typeof namedFields>): string[] => [
  ...words(named?.get('keys'), '~'),
  ...words(named?.get('channels'), '&'),
  ...inOrder(words(named?.get('commands'), '')),
];

/**
 * Some versions list commands in the order of a hash table, which differs between servers. It means nothing, except
 * between categories and commands.
 */
function inOrder(rules: readonly string[]): string[] {
  const sorted: string[] = [];
  let commands: string[] = [];
  const nameOf = (rule: string) => rule.slice(1);
  const flush = () => {
    // A container comes before its subcommands: `client` before `client|kill`.
    sorted.push(...commands.toSorted((one, other) => (nameOf(one) < nameOf(other) ? -1 : 1)));
    commands = [];
  };
  for (const rule of rules) {
    if (rule.startsWith('@', 1)) {
      flush();
      sorted.push(rule);
    } else commands.push(rule);
  }
  flush();
  return sorted;
}

/** 6.2 gives a list of patterns without their sign, 7.0 and later one text with it. */
function words(reply: Reply | undefined, sign: string): string[] {
  if (Array.isArray(reply)) return reply.flatMap((each) => text(each) ?? []).map((each) => `${sign}${each}`);
  return (text(reply) ?? '').split(' ').filter(Boolean);
}

/** `off ~app:* -@all +get`. */
export const rightsText = ({ isOn, rules }: Rights): string => [...(isOn ? [] : ['off']), ...rules].join(' ');

/**
 * The words after `ACL SETUSER name` that give a user exactly these rights, instead of what it may do `now`. Its
 * passwords stay. The server changes a user in one go, so no client is refused in between.
 */
export function exactRules({ isOn, rules }: Rights, now: Rights | null): string[] {
  const before = now?.rules ?? [];
  // Older servers know neither selectors nor databases, and refuse these words.
  const hasSelectors = before.some((rule) => rule.startsWith('('));
  const hasDatabases = [...before, ...rules].some((rule) => /^(alldbs|db=)/.test(rule));
  const isUnchecked = before.includes('skip-sanitize-payload') && !rules.includes('skip-sanitize-payload');
  return [
    isOn ? 'on' : 'off',
    'resetkeys',
    'resetchannels',
    ...(hasSelectors ? ['clearselectors'] : []),
    ...(hasDatabases ? ['resetdbs'] : []),
    ...(isUnchecked ? ['sanitize-payload'] : []),
    ...rules,
  ];
}

/** Null if there is no such user. Throws `acl/refused`. */
export async function rightsOf(server: AclServer, user: string): Promise<Rights | null> {
  const [reply = null] = await server.all([['ACL', 'GETUSER', user]]);
  const rights = parseRights(reply);
  if (rights !== undefined) return rights;
  const said = reply instanceof RedisError ? (reply.text.split(', with args', 1)[0] ?? '') : 'it has no such users';
  throw aclErrors.refused({ server: server.name, reply: said });
}
