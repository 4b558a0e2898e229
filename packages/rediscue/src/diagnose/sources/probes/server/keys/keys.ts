import type { FactData } from '../../../../../facts/index.ts';
import { type Keyspace, parseKeyspace } from '../../../../../redis/index.ts';
import type { Asker } from '../asker.ts';
import { answer, type Outcome } from '../question.ts';
import type { ServerView } from '../server-view.ts';
import { attackKeysOf, attackNames, suspectNames } from './attack-names.ts';
import { durableCandidates, durableKeysOf } from './durable.ts';
import { measureDatabases, sampleDatabases } from './other-databases.ts';
import { expireTogether, hashTagOf, minLargeKeys, patternsOf, readableKeys } from './patterns.ts';
import { cacheKeys, prefixesOf } from './prefixes.ts';
import { type KeyRow, numberIn, readRows, readScan, readSearched, readSigns, shownKey } from './rows.ts';
import { measureScript, searchScript, signScript } from './scripts.ts';
import {
  dataBytes,
  hasExpiryBursts,
  isNearLimit,
  isShortOfMemory,
  largeKeyBytes,
  largeReplyBytes,
  missingBytes,
} from './suspicion.ts';

/** Limit for the sampled names. */
const sampleKeys = 100;
/** Number of keys that are always measured. Each takes two commands. */
const measuredKeys = 2;
/** Values are only checked inside the server when its whole data is smaller than this. */
const smallDataBytes = 4 * 1024 * 1024;

const knownNames = [...attackNames, ...suspectNames];

/** The first command, to be sent together with others. */
export const sampleCommand = (server: ServerView): string[] => [
  'SCAN',
  '0',
  'MATCH',
  matchOf(server),
  'COUNT',
  String(sampleKeys),
];

/** Keys of one step: less than a millisecond of the server's time. */
const stepKeys = 250;
const maxSteps = 48;
const maxSearchMs = 400;
/** With more keys than this, the large one would hardly be found. */
const searchableKeys = 100_000;

/**
 * Searches for large keys. Only used when numbers show that they exist, because it takes up to 12,000 look-ups, or
 * 36,000 if memory is short. Ends at a key of `wantedBytes`, after the last key, or when time is over.
 */
async function searchBigKeys(
  asker: Asker,
  server: ServerView,
  script: string,
  match: string,
  wantedBytes: number,
): Promise<{ checked: number; top: KeyRow[] }> {
  const found = { checked: 0, top: [] as KeyRow[] };
  const { clock } = server.context;
  const effort = isShortOfMemory(server, false) ? 3 : 1;
  const end = clock.tick() + server.context.limit(maxSearchMs * effort);
  const large = String(largeKeyBytes(server));
  let cursor = '0';
  for (let step = 0; step < maxSteps * effort && clock.tick() < end; step += 1) {
    const [outcome] = await asker.askKeys([[script, searchScript, '0', cursor, String(stepKeys), match, large]]);
    const searched = answer(outcome, readSearched);
    if (searched.state !== 'ok') break;
    found.checked += searched.value.checked;
    found.top.push(...searched.value.top);
    cursor = searched.value.cursor;
    if (cursor === '0' || searched.value.top.some(({ bytes }) => bytes !== null && bytes >= wantedBytes)) break;
  }
  return found;
}

/**
 * Finds the kinds of keys in a limited sample of the application's database. A server that seems healthy gets at most
 * ten more commands. The whole sample is only measured when those few keys, or the size of the data, give a reason.
 */
export async function readKeys(
  outcome: Outcome | undefined,
  asker: Asker,
  server: ServerView,
): Promise<FactData<'keys'>> {
  const scanned = answer(outcome, readScan);
  if (scanned.state !== 'ok') return scanned;
  const keys = scanned.value.keys;
  const listed = server.info === null ? null : parseKeyspace(server.info);
  // Some servers list no keys in INFO although they have some.
  const databases = keys.length > 0 && !listed?.some((each) => each.keys > 0) ? null : listed;
  const total = databases === null ? await countKeys(asker) : databases.reduce((sum, each) => sum + each.keys, 0);
  if (total === undefined || (total === 0 && keys.length > 0))
    return { state: 'failed', why: 'the number of keys is unknown' };
  const names = keys.map(shownKey);
  const expiry = databases?.find((each) => each.database === databaseOf(server));

  const isNothingElse = total === 0 && databases !== null;
  const few = isNothingElse ? noKeys : await measureFewKeys(keys, names, expiry, asker, server);
  // All databases share the memory, and eviction takes keys from any of them.
  const shared = isNearLimit(server) && !server.isCluster ? (databases ?? []).filter((each) => each !== expiry) : [];
  const samples = await sampleDatabases(shared, asker, scriptCommand(server), matchOf(server));
  const allNames = [...names, ...samples.flatMap((sample) => sample.keys.map(shownKey))];
  const isShort = isShortOfMemory(server, durableCandidates(allNames).length > 0);
  const others = isShort ? await measureDatabases(samples, asker, scriptCommand(server)) : [];
  const isSuspect =
    few.isExpiryDoubtful ||
    isOutsizedSuspected(server, total, few.rows) ||
    isShort ||
    hasExpiryBursts(server, expiry?.expires);
  const rows = isSuspect && keys.length > 0 ? await measureAll(keys, asker, server) : [];
  const sizes = [...few.rows, ...rows];
  const largeBytes = largeKeyBytes(server);
  const missing =
    rows.length > 0 && total <= searchableKeys ? missingBytes(server, total, usualBytes(rows, largeBytes), 0.6) : null;
  const replyBytes = total <= searchableKeys ? largeReplyBytes(server) : null;
  const wanted = missing === null ? replyBytes : missing / 2;
  const isFound = wanted !== null && sizes.some(({ bytes }) => bytes !== null && bytes >= wanted);
  const searched =
    wanted === null || isFound
      ? { checked: 0, top: [] }
      : await searchBigKeys(asker, server, scriptCommand(server), matchOf(server), wanted);
  const biggest = biggestOf([...sizes, ...searched.top]);
  const bigCollection = await measureCollection(biggest[0], asker);
  const together = expireTogether(rows);
  const hashTag = server.isCluster ? hashTagOf(names) : undefined;
  const readable = readableKeys(expiry?.keys ?? total, matchOf(server), keys.length, sampleKeys);
  const patterns = [
    ...(rows.length > 0 ? patternsOf(rows, readable, largeBytes, searched) : []),
    ...others.flatMap((other) =>
      patternsOf(other.rows, other.total, largeBytes).map((each) => ({ ...each, database: other.database })),
    ),
  ];
  const lasting = [
    ...durableKeysOf(names, typesOf(sizes)),
    ...others.flatMap((other) =>
      durableKeysOf(other.keys.map(shownKey), typesOf(other.rows)).map((each) => ({
        ...each,
        database: other.database,
      })),
    ),
  ];

  return {
    state: 'ok',
    value: {
      total,
      databases: databases ?? [],
      sampled: Math.max(names.length, searched.checked),
      biggest,
      ...(bigCollection && { bigCollection }),
      ...(patterns.length > 0 && { patterns }),
      ...(together && { expireTogether: together }),
      ...(hashTag && { hashTag }),
      prefixes: prefixesOf(
        rows.length > 0
          ? rows.flatMap(({ key, expires }) => (expires === null ? [] : [{ key, expires }]))
          : byKeyspace(names, expiry),
      ),
      attackKeys: attackKeysOf(few.signs),
      lasting,
    },
  };
}

interface FewKeys {
  rows: KeyRow[];
  signs: { key: string; sign: string }[];
  /** The checked keys with names of a cache never expire. */
  isExpiryDoubtful: boolean;
}
const noKeys: FewKeys = { rows: [], signs: [], isExpiryDoubtful: false };

/** In one batch: type and memory of a few keys, expiry of two keys with names of a cache, and signs of attacks. */
async function measureFewKeys(
  keys: readonly Buffer[],
  names: readonly string[],
  expiry: Keyspace | undefined,
  asker: Asker,
  server: ServerView,
): Promise<FewKeys> {
  const keyOf = (name: string): Buffer | string => keys[names.indexOf(name)] ?? name;
  const chosen = [
    ...new Set([...durableCandidates(names), ...names.filter((_, index) => index % 37 === 11), ...names]),
  ].slice(0, measuredKeys);
  const measured = [...chosen, ...slowKeys(server).filter((key) => !chosen.includes(key))];
  const isMixed = expiry !== undefined && expiry.expires > 0 && expiry.expires < expiry.keys;
  const mayStay = !(server.info?.get('maxmemory_policy') ?? '').startsWith('allkeys-');
  const doubtful = isMixed && mayStay ? cacheKeys(names, server.target.fact.use === 'cache').slice(0, 2) : [];
  const outcomes = await asker.askKeys([
    ...measured.flatMap((name) => [
      ['TYPE', keyOf(name)],
      ['MEMORY', 'USAGE', keyOf(name), 'SAMPLES', '5'],
    ]),
    ...doubtful.map((name) => ['PTTL', keyOf(name)]),
    ...signCommands(keys, server),
  ]);
  const rows = measured.flatMap((key, index) => {
    const type = answer(outcomes[2 * index], (reply) => (typeof reply === 'string' ? reply : undefined));
    const bytes = answer(outcomes[2 * index + 1], numberIn);
    return type.state === 'ok' && type.value !== 'none'
      ? [{ key, type: type.value, bytes: bytes.state === 'ok' ? bytes.value : null, expires: null }]
      : [];
  });
  const after = 2 * measured.length;
  const lives = outcomes.slice(after, after + doubtful.length);
  return {
    rows,
    signs: await signsOf(outcomes[after + doubtful.length], names, asker, server),
    isExpiryDoubtful: lives.length > 0 && lives.every((ttl) => ttl === -1),
  };
}

/** Keys of slow commands are often very large. Ignore names that the log has cut off. */
function slowKeys(server: ServerView): string[] {
  const keys = server.slowKeys.filter((key) => !key.includes('... (') && !key.endsWith('…'));
  return [...new Set(keys)].slice(0, 3);
}

/**
 * How to search for signs of attacks: by value when all data is small, otherwise by name. A cluster allows neither for
 * keys in several slots.
 */
function signCommands(keys: readonly Buffer[], server: ServerView): (string | Buffer)[][] {
  if (server.isCluster) return [];
  const data = dataBytes(server);
  if (data === undefined || data > smallDataBytes) return [['EXISTS', ...knownNames]];
  return [signCommand([...keys, ...knownNames], databaseOf(server) === 0 ? [] : knownNames, server)];
}

const signCommand = (here: readonly (Buffer | string)[], there: readonly string[], server: ServerView) => [
  scriptCommand(server),
  signScript,
  '0',
  String(here.length),
  ...here,
  ...there,
];

async function signsOf(
  outcome: Outcome | undefined,
  names: readonly string[],
  asker: Asker,
  server: ServerView,
): Promise<{ key: string; sign: string }[]> {
  const byName = names.map((key) => ({ key, sign: '' }));
  const signs = answer(outcome, readSigns);
  if (signs.state === 'ok') return [...byName, ...signs.value];
  const present = answer(outcome, numberIn);
  if (present.state !== 'ok' || present.value === 0) return byName;
  // The large database has some of these names. Find out which ones, and what the short values contain.
  const [which] = await asker.askKeys([[scriptCommand(server), measureScript, '0', ...knownNames]]);
  const found = answer(which, readRows);
  if (found.state !== 'ok') return byName;
  const short = found.value
    .filter(({ type, bytes }) => type === 'string' && bytes !== null && bytes <= 8192)
    .map(({ key }) => key);
  const checked = answer((await asker.askKeys(short.length > 0 ? [signCommand(short, [], server)] : []))[0], readSigns);
  return [
    ...byName,
    ...found.value.map(({ key }) => ({ key, sign: '' })),
    ...(checked.state === 'ok' ? checked.value : []),
  ];
}

/** The measured keys explain less than a quarter of the data, and there are few enough keys to find the large one. */
const isOutsizedSuspected = (server: ServerView, total: number, rows: readonly KeyRow[]): boolean =>
  total > 0 &&
  total <= searchableKeys &&
  missingBytes(
    server,
    total,
    rows.some(({ bytes }) => bytes !== null) ? Math.max(...rows.map(({ bytes }) => bytes ?? 0)) : undefined,
    0.25,
  ) !== null;

async function measureAll(keys: readonly Buffer[], asker: Asker, server: ServerView): Promise<KeyRow[]> {
  const measured = answer((await asker.askKeys([[scriptCommand(server), measureScript, '0', ...keys]]))[0], readRows);
  return measured.state === 'ok' ? measured.value : [];
}

/** Redis frees the elements of these types one by one. */
const countCommands: Readonly<Record<string, string>> = { set: 'SCARD', hash: 'HLEN', zset: 'ZCARD' };

async function measureCollection(
  biggest: { key: string; type: string; bytes: number } | undefined,
  asker: Asker,
): Promise<{ key: string; elements: number; ttlMs: number | null } | undefined> {
  const count = biggest && biggest.bytes >= smallDataBytes ? countCommands[biggest.type] : undefined;
  if (biggest === undefined || count === undefined) return undefined;
  const { key } = biggest;
  const outcomes = await asker.askKeys([
    [count, key],
    ['PTTL', key],
  ]);
  const [elements, ttl] = outcomes.map((outcome) => answer(outcome, numberIn));
  if (elements?.state !== 'ok' || ttl?.state !== 'ok' || ttl.value === -2) return undefined;
  return { key, elements: elements.value, ttlMs: ttl.value < 0 ? null : ttl.value };
}

const typesOf = (rows: readonly KeyRow[]): Map<string, string> => new Map(rows.map(({ key, type }) => [key, type]));

/** The mean size, without one or two large keys that the sample met by chance. */
function usualBytes(rows: readonly KeyRow[], largeBytes: number): number | undefined {
  const all = rows.flatMap(({ bytes }) => bytes ?? []);
  const small = all.filter((bytes) => bytes < largeBytes);
  const sizes = all.length - small.length < minLargeKeys ? small : all;
  return sizes.length === 0 ? undefined : sizes.reduce((sum, bytes) => sum + bytes, 0) / sizes.length;
}

function biggestOf(rows: readonly KeyRow[]): { key: string; type: string; bytes: number }[] {
  const byKey = new Map<string, { key: string; type: string; bytes: number }>();
  for (const { key, type, bytes } of rows) if (bytes !== null) byKey.set(key, { key, type, bytes });
  return [...byKey.values()].sort((a, b) => b.bytes - a.bytes).slice(0, 10);
}

/** When no key or every key of the database expires, that is known for the whole sample. */
function byKeyspace(names: readonly string[], expiry: Keyspace | undefined): { key: string; expires: boolean }[] {
  if (expiry === undefined || (expiry.expires > 0 && expiry.expires < expiry.keys)) return [];
  return names.map((key) => ({ key, expires: expiry.expires > 0 }));
}

/** EVAL_RO, since 7.0, is also allowed without the right to write. */
const scriptCommand = (server: ServerView): string => (server.isAtLeast('7.0') ? 'EVAL_RO' : 'EVAL');

const databaseOf = (server: ServerView): number => (server.isCluster ? 0 : (server.target.fact.database ?? 0));

/** SCAN takes one pattern of the user's rules. With several patterns, keys outside of them are not measured. */
function matchOf(server: ServerView): string {
  const patterns = server.keyPatterns?.split(' ').filter((pattern) => pattern !== '') ?? [];
  const only = patterns.length === 1 ? /^(?:~|%[RW]+~)(.+)$/.exec(patterns[0] ?? '')?.[1] : undefined;
  return only ?? '*';
}

async function countKeys(asker: Asker): Promise<number | undefined> {
  const counted = answer((await asker.askKeys([['DBSIZE']]))[0], numberIn);
  return counted.state === 'ok' ? counted.value : undefined;
}
