import type { Command } from './connection.ts';
import { isErrorOf } from './errors/reply.ts';
import { parseInfo, parseKeyspace } from './replies/info.ts';
import { RedisError, type Reply, text } from './resp.ts';

/** A database that holds keys. */
export interface UsedDatabase {
  database: number;
  /** Null: SCAN finds keys, but the server doesn't count them. */
  keys: number | null;
  /** Keys with a TTL. Null: the server doesn't say. */
  expires: number | null;
}

/** Sends commands on one connection, and returns their replies, errors included. */
export type Ask = (commands: readonly Command[]) => Promise<Reply[]>;

/** The default of `databases`. Higher ones are only searched if INFO has given no reason to trust it. */
const usualDatabases = 16;
const maxDatabases = 16_384;
/** No server has this database. One that accepts it ignores SELECT, as Kvrocks does. */
const impossibleDatabase = 2_147_483_646;
const maxEmptyPages = 1000;

/** An empty server has this section, too, without lines. ElastiCache Serverless doesn't have it. */
export const hasKeyspaceSection = (info: Reply): boolean => /^# Keyspace\b/im.test(text(info) ?? '');

/** Keys of all databases. Null if one of them isn't counted, or if the databases are unknown. */
export function totalKeys(databases: readonly UsedDatabase[] | null): number | null {
  if (databases === null || databases.some(({ keys }) => keys === null)) return null;
  return databases.reduce((sum, { keys }) => sum + (keys ?? 0), 0);
}

/**
 * The databases that hold keys, in their order. INFO alone can't be trusted with this: ElastiCache Serverless has no
 * keyspace section, and Kvrocks shows `keys=0` there and in DBSIZE until it is asked to count. So what INFO doesn't
 * list is checked with DBSIZE and SCAN. An empty list means that the server confirmed it; null means that it refused
 * to.
 *
 * `selected` is the database of the connection, before and afterwards.
 */
export async function findUsedDatabases(ask: Ask, selected: number): Promise<UsedDatabase[] | null> {
  const [info = null, cluster = null] = await ask([
    ['INFO', 'keyspace'],
    ['INFO', 'cluster'],
  ]);
  const lines = parseKeyspace(parseInfo(info) ?? new Map());
  const listed = lines.filter(({ keys }) => keys > 0);
  const seemsCounted = listed.length > 0 || (lines.length === 0 && hasKeyspaceSection(info));
  // The server counts each SELECT beyond its last database as an error, which looks like one of an app.
  const usual = /^cluster_enabled:1/m.test(text(cluster) ?? '') ? 1 : usualDatabases;
  const found: UsedDatabase[] = [];
  let isComplete = true;
  for (let from = 0, to = 1; ; from = to, to *= 2) {
    if (from >= usual && seemsCounted && found.length === 0) break;
    if (from >= maxDatabases) {
      isComplete = false;
      break;
    }
    const numbers = Array.from({ length: to - from }, (_, index) => from + index);
    const unlisted = numbers.filter((number) => !listed.some(({ database }) => database === number));
    const states = await inspect(ask, unlisted, selected);
    for (const [database, state] of states)
      if (typeof state !== 'string') found.push({ database, keys: state.keys, expires: null });
    const all = [...states.values()];
    if (all.includes('refused')) {
      // If this user is refused only the other databases, trust a keyspace section that has been right so far.
      isComplete = from > 0 && found.length === 0 && hasKeyspaceSection(info);
      break;
    }
    if (all.includes('absent')) break;
    const hasSecond = found.at(-1)?.database === 1;
    if (from === 1 && (hasSecond || !seemsCounted) && (await ignoresSelect(ask, selected))) {
      if (hasSecond) found.pop();
      break;
    }
  }
  const used = [...listed, ...found].sort((a, b) => a.database - b.database);
  return isComplete || (listed.length > 0 && found.length === 0) ? used : null;
}

type State = { keys: number | null } | 'empty' | 'absent' | 'refused';

async function inspect(ask: Ask, databases: readonly number[], selected: number): Promise<Map<number, State>> {
  const states = new Map<number, State>();
  const uncounted = new Set<number>();
  for (const [database, { selection, reply }] of await askEach(ask, databases, ['DBSIZE'], selected)) {
    if (selection instanceof RedisError) states.set(database, isAbsent(selection, database) ? 'absent' : 'refused');
    else if (typeof reply === 'number' && reply > 0) states.set(database, { keys: reply });
    else {
      states.set(database, 'empty');
      if (reply !== 0) uncounted.add(database);
    }
  }
  const empty = databases.filter((database) => states.get(database) === 'empty');
  for (const [database, first] of await askEach(ask, empty, scanFrom('0'), selected)) {
    let page = first.reply;
    for (let pages = 1; isEmptyPage(page) && text(page[0]) !== '0' && pages < maxEmptyPages; pages++)
      page = (await askEach(ask, [database], scanFrom(text(page[0]) ?? '0'), selected)).get(database)?.reply ?? null;
    if (!Array.isArray(page)) states.set(database, uncounted.has(database) ? 'refused' : 'empty');
    else if (!isEmptyPage(page)) states.set(database, { keys: null });
    else if (text(page[0]) !== '0') states.set(database, 'refused');
  }
  return states;
}

/** For a database whose keys the server doesn't count. A key may count twice. Null if SCAN is refused. */
export async function countByScan(ask: Ask, database: number, selected: number): Promise<number | null> {
  let [cursor, keys] = ['0', 0];
  do {
    const { selection, reply } = (await askEach(ask, [database], scanFrom(cursor, 1000), selected)).get(database) ?? {};
    if (selection instanceof RedisError || !Array.isArray(reply) || !Array.isArray(reply[1])) return null;
    keys += reply[1].length;
    cursor = text(reply[0]) ?? '0';
  } while (cursor !== '0');
  return keys;
}

const scanFrom = (cursor: string, count = 100): Command => ['SCAN', cursor, 'COUNT', String(count)];

const isEmptyPage = (page: Reply): page is Reply[] =>
  Array.isArray(page) && Array.isArray(page[1]) && page[1].length === 0;

/**
 * "DB index is out of range" and "not allowed in cluster mode" end the search. A missing right or a busy server don't.
 */
const isAbsent = (error: RedisError, database: number): boolean =>
  database > 0 && error.code === 'ERR' && !isErrorOf(error, 'quota', 'busy', 'unavailable', 'login', 'no-right');

/** Runs a command in each database, in one round trip that ends in the database in which it began. */
async function askEach(
  ask: Ask,
  databases: readonly number[],
  command: Command,
  selected: number,
): Promise<Map<number, { selection: Reply; reply: Reply }>> {
  if (databases.length === 0) return new Map();
  // Some servers and users have no SELECT.
  if (databases.length === 1 && databases[0] === selected)
    return new Map([[selected, { selection: null, reply: (await ask([command]))[0] ?? null }]]);
  const replies = await ask([...databases.flatMap((database) => [select(database), command]), select(selected)]);
  return new Map(
    databases.map((database, index) => [
      database,
      { selection: replies[2 * index] ?? null, reply: replies[2 * index + 1] ?? null },
    ]),
  );
}

/** Whether all database numbers mean the same database. */
export async function ignoresSelect(ask: Ask, selected: number): Promise<boolean> {
  const [reply] = await ask([select(impossibleDatabase), select(selected)]);
  return !(reply instanceof RedisError);
}

const select = (database: number): Command => ['SELECT', String(database)];
