import type { CommandEntry, MonitoredCommand } from '../../redis/index.ts';
import type { AclServer } from './server.ts';

export type CommandTable = ReadonlyMap<string, CommandEntry>;

/** What a client did, as far as rights are concerned. Texts have one character for each byte. */
export interface Use {
  /** `get`, `client|setname`. */
  name: string;
  keys: readonly string[];
  channels: readonly string[];
  /** The command without its values, so that a server can say whether a user may send it. */
  words: readonly string[];
  /** Of its keys, if that is known. */
  database?: number;
}

/** Stands for every value. As a number it is valid wherever a command expects one. */
const masked = '0';

/** Words that say where the keys are. */
const structure = new Set(
  (
    'STREAMS GROUP COUNT BLOCK NOACK STORE STOREDIST KEYS BY GET LIMIT WEIGHTS AGGREGATE FROMMEMBER FROMLONLAT ' +
    'BYRADIUS BYBOX'
  ).split(' '),
);
/** Before 7.0, COMMAND doesn't say which commands have subcommands. */
const containers = new Set([
  ...'acl client cluster command config debug function latency'.split(' '),
  ...'memory module object pubsub script slowlog xgroup xinfo'.split(' '),
]);
/** Their commands are shown after them, as those of `lua`. */
export const scripts = /^(?:eval|evalsha|fcall)(?:_ro)?$/;
export const waitsForKeys = /^(?:b[lrz]|xread)/;

/** Since 7.0, SORT with a pattern needs the right to read all keys. ACL DRYRUN doesn't check that. */
export const readsAnyKey = ({ name, words }: Pick<Use, 'name' | 'words'>): boolean =>
  name.startsWith('sort') && words.includes('*');

export function nameOf([first = '', second]: readonly string[], table: CommandTable): string {
  const name = first.toLowerCase();
  const whole = `${name}|${second?.toLowerCase()}`;
  return table.has(whole) || (containers.has(name) && second !== undefined) ? whole : name;
}

export const entryOf = (name: string, table: CommandTable): CommandEntry | undefined =>
  table.get(name) ?? table.get(name.split('|', 1)[0] ?? '');

/** What commands need, without their values. A command whose keys can't be known becomes null. */
export async function usesOf(
  server: AclServer,
  commands: readonly Pick<MonitoredCommand, 'client' | 'words'>[],
  table: CommandTable,
): Promise<(Use | null)[]> {
  const found = commands.map(({ words }) => useOf(words, table));
  const unsure = found.flatMap((use, index) => (use === null ? [{ index, words: commands[index]?.words ?? [] }] : []));
  const keys = await keysOf(
    server,
    unsure.map(({ words }) => words),
  );
  const drafts = unsure.map(({ index, words }, at) => ({ index, use: maskedUse(words, keys[at] ?? null, table) }));
  // The server has to find the same keys without the values.
  const again = await keysOf(
    server,
    drafts.map(({ use }) => use?.words ?? []),
  );
  for (const [at, { index, use }] of drafts.entries())
    found[index] = use !== null && String(again[at]) === String(use.keys) ? use : null;
  return found;
}

/** Null if only the server knows where the keys are: behind a number, or behind a word. */
function useOf(words: readonly string[], table: CommandTable): Use | null {
  const name = nameOf(words, table);
  const entry = entryOf(name, table);
  // Before 7.0, the server calls a script without keys an error.
  const isKeyless = scripts.test(name) && words[2] === '0';
  if (entry === undefined || (entry.flags.includes('movablekeys') && !isKeyless)) return null;
  const last = entry.lastKey < 0 ? words.length + entry.lastKey : entry.lastKey;
  const isKey = (at: number) =>
    !isKeyless &&
    entry.firstKey > 0 &&
    at >= entry.firstKey &&
    at <= last &&
    (at - entry.firstKey) % Math.max(1, entry.step) === 0;
  const isChannel = (at: number) => (/^[ps]?subscribe$/.test(name) && at > 0) || (/^s?publish$/.test(name) && at === 1);
  // A user may be allowed only some databases: `+select|3`.
  const named = name.includes('|') || name === 'select' ? 2 : 1;
  const mask = (word: string, at: number) => (name === 'set' && at > 2 && /^get$/i.test(word) ? 'GET' : masked);
  return {
    name,
    keys: words.filter((_, at) => isKey(at) && !isChannel(at)),
    channels: words.filter((_, at) => isChannel(at)),
    words: words.map((word, at) => (at < named || isKey(at) || isChannel(at) ? word : mask(word, at))),
  };
}

function maskedUse(words: readonly string[], keys: readonly string[] | null, table: CommandTable): Use | null {
  const name = nameOf(words, table);
  if (keys === null) return null;
  const named = name.includes('|') ? 2 : 1;
  const isKept = (word: string, at: number) =>
    at < named || keys.includes(word) || structure.has(word.toUpperCase()) || isCount(word, keys.length);
  const isSort = name.startsWith('sort') && table.has('sort_ro');
  const mask = (word: string, at: number) =>
    isSort && /^(get |by .*\*)/i.test(`${words[at - 1]} ${word}`) ? '*' : masked;
  return { name, keys, channels: [], words: words.map((word, at) => (isKept(word, at) ? word : mask(word, at))) };
}

/** `ZUNIONSTORE to 2 a b`: the number counts the keys behind it. */
const isCount = (word: string, keys: number): boolean => word === String(keys) || word === String(keys - 1);

/** The keys of each command, as the server finds them. Null: it refuses the question. */
async function keysOf(server: AclServer, commands: readonly (readonly string[])[]): Promise<(string[] | null)[]> {
  if (commands.length === 0) return [];
  const replies = await server.all(commands.map((words) => ['COMMAND', 'GETKEYS', ...words.map(bytesOf)]));
  return replies.map((reply) =>
    Array.isArray(reply) ? reply.map((key) => (Buffer.isBuffer(key) ? key.toString('latin1') : '')) : null,
  );
}

export const bytesOf = (word: string): Buffer => Buffer.from(word, 'latin1');
