import { keyPattern } from '../../redis/index.ts';
import type { Rights } from './rights.ts';
import { bytesOf, type CommandTable, entryOf, readsAnyKey, type Use } from './use.ts';

/** What a user may not do. `object`: the command, key or channel that is refused, or `db=3`. */
export interface Refusal {
  what: 'command' | 'key' | 'channel';
  object: string;
}

/**
 * Whether these rights forbid something, as the server would decide it. For servers before 7.0, which have no ACL
 * DRYRUN, and users that may not send it.
 */
export function refusalBy({ rules }: Pick<Rights, 'rules'>, use: Use, table: CommandTable): Refusal | null {
  const own = rules.filter((rule) => !rule.startsWith('('));
  const selectors = rules.filter((rule) => rule.startsWith('(')).map((rule) => rule.slice(1, -1).split(' '));
  const refusals = [own, ...selectors].map((each) => refusalOf(each, use, table));
  // One selector has to allow all of it.
  return refusals.includes(null) ? null : (refusals[0] ?? null);
}

function refusalOf(rules: readonly string[], use: Use, table: CommandTable): Refusal | null {
  if (!allowsCommand(rules, use, table)) return { what: 'command', object: use.name };
  const databases = rules.findLast((rule) => /^(db=|resetdbs)/.test(rule))?.split(/[=,]/);
  const database = use.name === 'select' ? use.words[1] : use.database?.toString();
  if (database !== undefined && databases?.includes(database) === false)
    return { what: 'command', object: `db=${database}` };
  const specs = entryOf(use.name, table)?.keyFlags;
  // A source and a destination need different rights. One of them is the first key.
  const [first, rest] = [0, -1].map((at) => patternsOf(rules, signFor(use, specs?.at(at))));
  const key = use.keys.find((each, at) => !(at === 0 ? first : rest)?.some(({ matches }) => matches(bytesOf(each))));
  if (key !== undefined) return { what: 'key', object: key };
  if (readsAnyKey(use) && !rules.some((rule) => /^(%R)?~\*$/.test(rule))) return { what: 'key', object: '*' };
  // To subscribe to a pattern, the same pattern has to be allowed.
  const isPattern = use.name === 'psubscribe';
  const channels = patternsOf(rules, /^&/);
  const channel = use.channels.find(
    (each) =>
      !rules.includes('&*') &&
      !(isPattern ? rules.includes(`&${each}`) : channels.some(({ matches }) => matches(bytesOf(each)))),
  );
  return channel === undefined ? null : { what: 'channel', object: channel };
}

/** INCR both reads and writes its key, and EXISTS does neither. */
function signFor({ name, words }: Use, flags: readonly string[] = ['access', 'update']): RegExp {
  const reads = name === 'set' ? words.includes('GET', 3) : flags.includes('access');
  const writes = flags.some((flag) => /insert|update|delete/.test(flag));
  return new RegExp(`^(?:%${reads ? 'R' : 'R?'}${writes ? 'W' : 'W?'})?~`);
}

const patternsOf = (rules: readonly string[], sign: RegExp) =>
  rules.filter((rule) => sign.test(rule)).map((rule) => keyPattern(rule.replace(sign, '')));

/** The last rule that is about a command decides. */
function allowsCommand(rules: readonly string[], { name, words }: Use, table: CommandTable): boolean {
  const entry = entryOf(name, table);
  // Nobody could log in without them.
  if (entry?.flags.includes('no_auth')) return true;
  const [container = ''] = name.split('|', 1);
  const names = [name, container, `${container}|${words[1]?.toLowerCase()}`];
  const isAbout = (rule: string) =>
    rule.startsWith('@') ? rule === '@all' || entry?.categories.includes(rule) : names.includes(rule);
  return rules.findLast((rule) => /^[+-]/.test(rule) && isAbout(rule.slice(1).toLowerCase()))?.startsWith('+') ?? false;
}
