import { convertToUtf8 } from '../../../common/files/text-stream.ts';
import { masker } from '../../../common/secrets/mask-log.ts';
import { cutEnd } from '../../../common/text/cut.ts';
import type { LogKind } from '../../../facts/hosting/log-kinds.ts';
import type { FilePlace } from '../../../facts/index.ts';
import { type Reading, readClues } from '../clues.ts';
import { matchText } from '../match.ts';
import type { ErrorRow } from '../row.ts';
import { errorRow } from '../table/index.ts';
import { addressIn, type ErrorAddress, errorAddressText } from './address.ts';
import { blockingCallIn } from './blocking-call.ts';
import { innermostFirst, unquotedInnermost } from './chain.ts';
import { clientException } from './client-exception.ts';
import { Election } from './election.ts';
import { endOf, monitoredIn, type OpenError, recoveryOfApp } from './ending.ts';
import { EntrySplitter } from './entries.ts';
import { type Entry, fullMessage } from './entry.ts';
import { InfoCounters, isCounter } from './info-counters.ts';
import { Interval, type Steady } from './interval.ts';
import { LastUnknown, type UnknownError } from './last-unknown.ts';
import { overlap } from './lines.ts';
import { cutLongLines } from './long-lines.ts';
import { LogOrder } from './order.ts';
import { withoutRandomWords } from './random-words.ts';
import type { Recovery } from './recovery.ts';
import { hasExpired, hasOutlasted, type Position, type ReadTime, type Relapse, relapseOf } from './relapse.ts';
import { Rhythm } from './rhythm.ts';
import { namesRedis, type Service, serviceOf } from './service.ts';
import { dependencyIn, libraryOf, moduleOf, sourceIn, sourceOf } from './source.ts';
import { elapsedIn, isoTime, withoutTime } from './time.ts';
import { zoneOfLog } from './zone.ts';

/** Addresses at which a provider accepts nothing else. */
const onlyTls = /\.redis\.cache\.windows\.net:6380$|\.serverless\.\w+\.cache\.amazonaws\.com:/i;

export { errorAddressText } from './address.ts';

/** All entries of a log with the same error, address and place in the code. Its texts hold no secrets. */
export interface ErrorMatch extends Reading {
  /** The row that explains it. */
  row: ErrorRow;
  /** Other rows that fit the same entry: what wraps the error, such as a readiness check that gave up. */
  wrappers: ErrorRow[];
  /** Null: many programs have this error, and nothing says whose it is. */
  service: Service | null;
  /** The dependency that failed, as the log names it: `redis`, `postgres`, `conversation-memory`. */
  dependency: string | null;
  address: ErrorAddress | null;
  /** The text has a rediss:// or tls:// URL, or the error is one of TLS. */
  usesTls: boolean;
  hasStack: boolean;
  /** The blocking command that the last stack trace is in. */
  blockingCall: string | null;
  /** The line with the error. */
  text: string;
  count: number;
  /** Of the first and the last entry; null if the number of the first line is unknown. */
  line: number | null;
  lastLine: number | null;
  /** Of the last entry in the text that was read, from 0. */
  lastIndex: number;
  /** ISO times of the first and the last entry, or of the nearest earlier entry that has one. */
  firstAt: string | null;
  at: string | null;
  /** Null unless an entry after the last one ends it. */
  recovery: Recovery | null;
  /** A later entry says that it works, whether or not that ends it. */
  hasRecoveryLine: boolean;
  /** Null unless it came back after an entry that seemed to end it, and may do so again. */
  relapse: Relapse | null;
  /** Null unless it came equally long after every connection. `dueAt`: when the newest one will have failed too. */
  afterEachConnect: { dueAt: string | null } | null;
  /** Null unless it comes at an even interval. */
  steady: Steady | null;
  /** The container or process that a collector names before the line. */
  writer: string | null;
  module: string | null;
  /** The app's own frame. */
  source: FilePlace | null;
  /** The package that called the client. */
  library: string | null;
  elapsedMs: number | null;
}

export interface LogErrors {
  lines: number;
  format: 'text' | 'json';
  /** In the order in which they first appear. */
  matches: ErrorMatch[];
  /** How many entries with errors were dropped, because too many different ones came after them. */
  leftOut: number;
  /** How many lines of a stream were too long to be read to their end. */
  cutLines?: number;
  /** A few entries that fit no row, without secrets: errors about Redis, or else any errors, or else the first ones. */
  unknown: string[];
  lastUnknown: UnknownError | null;
}

export interface ReadOptions {
  /** Known passwords. Others are masked by their form. */
  secrets?: readonly string[];
  /** `host:port` of servers that are known to be Redis. */
  redisAddresses?: readonly string[];
  /** Number of the first line; null if it is unknown. Default: 1. */
  firstLine?: number | null;
  /** The time of each line, where a container engine knows it. */
  times?: readonly (string | null)[] | undefined;
  /** Without it, only later entries show that an error which came back has stopped. */
  readAt?: ReadTime | undefined;
}

type Time = Entry['time'];

/** A match while the log is read. Only the first entry is kept, and masked at the end. */
interface Group extends OpenError {
  entry: Entry;
  address: ErrorAddress | null;
  source: FilePlace | null;
  count: number;
  firstTime: Time;
  last: Entry;
  lastTime: Time;
  recovery: { kind: Recovery['kind']; index: number; time: Time } | null;
  relapse: Relapse | null;
  rhythm: Rhythm;
  interval: Interval;
}

const maxGroups = 40;
const maxUnknown = 5;
const maxRecoveries = 60;
const shownLength = 240;
/** Of an entry, only so much is searched for an address and for names. */
const searchedLength = 6000;
const looksLikeError = /error|exception|fatal|panic|fail|\bERR\b|cannot|can't|unable/i;

/** Finds the errors in a log of any size, in bounded memory. */
export class ErrorReader {
  readonly #options: ReadOptions;
  readonly #entries = new EntrySplitter((entry) => this.#take(entry));
  /** The one that was seen last comes last. */
  readonly #groups = new Map<string, Group>();
  readonly #unknown = { redis: [] as string[], errors: [] as string[], first: [] as string[] };
  readonly #lastUnknown = new LastUnknown();
  readonly #order = new LogOrder();
  /** The first entries that say that something works. In a log with the newest entry first, they end later errors. */
  readonly #firstRecoveries = new Map<string, { entry: Entry; logKind: LogKind | null }>();
  readonly #counters = new InfoCounters();
  /** By writer. */
  readonly #elections = new Map<string | null, Election>();
  /** By writer, the last entry that says that the app has started or connected. */
  readonly #connects = new Map<string | null, Position>();
  #time: Time = null;
  /** Known at the end. */
  #zoned = (time: Time): Time => time;
  #lastRow: ErrorRow | null = null;
  #leftOut = 0;
  #jsonSurplus = 0;

  constructor(options: ReadOptions = {}) {
    this.#options = options;
  }

  /** The next piece of the log. It may end anywhere. */
  write(text: string): void {
    this.#entries.write(text);
  }

  end(): LogErrors {
    this.#entries.end();
    const { secrets = [], readAt } = this.#options;
    if (readAt) this.#zoned = zoneOfLog(this.#time, readAt);
    const mask = masker(secrets);
    const groups = [...this.#groups.values()].sort((a, b) => a.entry.index - b.entry.index);
    if (this.#order.isNewestFirst) for (const group of groups) this.#turnRound(group);
    const { redis, errors, first } = this.#unknown;
    const last = this.#lastUnknown.found;
    const unknown = [redis, errors, groups.length === 0 ? first : []].find(({ length }) => length > 0) ?? [];
    return {
      lines: this.#entries.lines,
      format: this.#jsonSurplus > 0 ? 'json' : 'text',
      matches: groups.map((group) => this.#withElection(this.#finish(group, mask), group)),
      leftOut: this.#leftOut,
      unknown: unknown.map((text) => mask(text, shownLength)),
      lastUnknown: last && {
        text: withoutRandomWords(mask(last.text, shownLength)),
        at: isoTime(this.#zoned(last.time)),
        line: this.#lineOf(last.index),
        namesRedis: namesRedis(last.text),
      },
    };
  }

  #take(entry: Entry): void {
    this.#jsonSurplus += entry.format === 'json' ? 1 : -1;
    this.#time = this.#options.times?.[entry.index] ?? entry.time ?? this.#time;
    this.#order.take(entry.time);
    const said = fullMessage(entry);
    const { rows, logKind } = matchText(said, entry.format === 'server');
    const raised = rows.every(({ row }) => row.origin === 'app') ? clientException(entry) : null;
    const first = this.#counters.take(entry.message) ?? raised;
    const [best, ...others] = first === null ? innermostFirst(rows, entry) : [first, ...rows];
    if (entry.format === 'server') this.#electionOf(entry)?.take(entry.message);
    // The pieces of a long line overlap.
    const isRepeated = entry.isCut && best?.row === this.#lastRow && said.slice(0, overlap).includes(best.wording);
    this.#lastRow = best?.row ?? null;
    if (best === undefined) {
      this.#recover(entry, logKind);
      this.#keepUnknown(entry);
    } else if (!isRepeated) this.#count(entry, [best, ...others], said, logKind);
  }

  #electionOf({ writer }: Entry): Election | undefined {
    if (!this.#elections.has(writer) && this.#elections.size < maxGroups) this.#elections.set(writer, new Election());
    return this.#elections.get(writer);
  }

  /** No failover follows a primary's failure while too few Sentinels vote. */
  #withElection(match: ErrorMatch, { entry }: Group): ErrorMatch {
    if (match.row.id !== 'server-log/primary-down' || match.recovery !== null) return match;
    const shortfall = this.#electionOf(entry)?.shortfall;
    const row = errorRow('server-log/failover-aborted');
    return shortfall && row ? { ...match, row, wrappers: [match.row], notes: [shortfall] } : match;
  }

  #count(entry: Entry, rows: Group['rows'], whole: string, logKind: LogKind | null): void {
    const [{ row, line }] = rows;
    const said = whole.length > searchedLength ? `${line}\n${whole.slice(0, searchedLength)}` : whole;
    const address = addressOf(row, line, said);
    const shown = address === null ? null : errorAddressText(address);
    const isKnown = this.#options.redisAddresses?.some((each) => each === shown || each.startsWith(`${shown}:`));
    const context = [entry.writer, entry.module, entry.dependency, ...entry.trace].join(' ');
    const isOfRedis = isKnown || rows.some((each) => each.isOnlyRedis);
    const service = isOfRedis ? 'redis' : serviceOf(said, context, address, row.id === 'connection/timeout');
    const dependency = entry.dependency ?? dependencyIn(said) ?? (service === 'http' ? null : service);
    const source = sourceOf(entry.trace).source ?? sourceIn(said);
    const ids = rows.filter((each) => each.row === row || each.row.origin === 'app').map((each) => each.row.id);
    // Each command or right that is missing is a fault of its own.
    const command = row.origin === 'reply' ? /(?:command|run the) [`'"]([\w.|-]{1,40})/.exec(line)?.[1] : '';
    const about = row.origin === 'server-log' ? monitoredIn(line) : command;
    const key = [ids, about, service, dependency, shown, entry.writer, source?.file, source?.line].join('\n');
    const time = this.#time;
    const group = this.#groups.get(key) ?? {
      entry,
      rows,
      service,
      dependency,
      address,
      source,
      count: 0,
      firstTime: time,
      last: entry,
      lastTime: time,
      logKind,
      recovery: null,
      relapse: null,
      rhythm: new Rhythm(this.#connects.get(entry.writer) ?? null),
      interval: new Interval(),
    };
    const { end = entry } = entry;
    group.rhythm.failed({ index: end.index, time: this.#options.times?.[end.index] ?? end.time ?? time });
    group.interval.take({ index: entry.index, time }, group.recovery?.kind === 'recovered');
    if (group.recovery !== null)
      group.relapse = relapseOf(row, { index: group.last.index, time: group.lastTime }, { index: entry.index, time });
    group.count += 1;
    Object.assign(group, { last: entry, lastTime: time, logKind, recovery: null });
    this.#groups.delete(key);
    this.#groups.set(key, group);
    if (this.#groups.size > maxGroups) this.#dropOne();
  }

  /** The oldest of those that matter least: errors of others, then errors that come in many variants. */
  #dropOne(): void {
    const all = [...this.#groups];
    const variants = new Map<ErrorRow, number>();
    for (const [, { rows }] of all) variants.set(rows[0].row, (variants.get(rows[0].row) ?? 0) + 1);
    const [key, group] =
      all.find(([, { service }]) => service !== 'redis') ??
      all.find(([, { rows }]) => (variants.get(rows[0].row) ?? 0) > 1) ??
      (all[0] as [string, Group]);
    this.#leftOut += group.count;
    this.#groups.delete(key);
  }

  #recover(entry: Entry, logKind: LogKind | null): void {
    const mayKeep = this.#order.mayBeNewestFirst && entry.time !== null && this.#firstRecoveries.size < maxRecoveries;
    const ofApp = recoveryOfApp(entry);
    if (ofApp?.('redis')) this.#connected(entry);
    if (ofApp === null && logKind === null) return;
    if (mayKeep) {
      // A server repeats its lines, and the newest of each kind is enough.
      const key = String(ofApp === null ? [entry.writer, logKind, monitoredIn(entry.message)] : entry.index);
      if (!this.#firstRecoveries.has(key)) this.#firstRecoveries.set(key, { entry, logKind });
    }
    for (const group of this.#groups.values()) {
      // That one container works says nothing about another.
      if (group.entry.writer !== entry.writer || group.recovery?.kind === 'recovered') continue;
      const kind = endOf(group, entry, logKind, ofApp);
      if (kind) group.recovery = { kind, index: entry.index, time: this.#time };
    }
  }

  #connected({ writer, index }: Entry): void {
    const line = { index, time: this.#time };
    if (this.#connects.has(writer) || this.#connects.size < maxGroups) this.#connects.set(writer, line);
    for (const { entry, rhythm } of this.#groups.values()) if (entry.writer === writer) rhythm.connected(line);
  }

  /** In a log with the newest entry first, the first error is the latest, and only a line before it can end it. */
  #turnRound(group: Group): void {
    const { entry, firstTime, lastTime } = group;
    const later = [...this.#firstRecoveries.values()]
      .filter(({ entry: { index, writer } }) => index < entry.index && writer === entry.writer)
      .map(({ entry: each, logKind }) => ({ kind: endOf(group, each, logKind), index: each.index, time: each.time }));
    const recovery = later.find(({ kind }) => kind === 'recovered') ?? later.find(({ kind }) => kind !== null) ?? null;
    Object.assign(group, { last: entry, firstTime: lastTime, lastTime: firstTime, recovery, relapse: null });
  }

  #keepUnknown(entry: Entry): void {
    const { format, isCut } = entry;
    const { redis, errors, first } = this.#unknown;
    if (isCut) return;
    const text = unknownText(entry).slice(0, 2000);
    this.#lastUnknown.take(entry, text, this.#time);
    if (redis.length === maxUnknown) return;
    const keep = (list: string[]) => list.length < maxUnknown && text !== '' && !list.includes(text) && list.push(text);
    keep(first);
    if (looksLikeError.test(text) && !isCounter(text)) keep(format === 'server' || namesRedis(text) ? redis : errors);
  }

  #lineOf(index: number): number | null {
    const { firstLine = 1 } = this.#options;
    return firstLine === null ? null : firstLine + index;
  }

  get #end(): Position {
    return { index: this.#entries.lines, time: this.#time };
  }

  #relapseOf({ relapse, last, lastTime }: Group): Relapse | null {
    const [{ readAt }, from] = [this.#options, { index: last.index, time: lastTime }];
    if (relapse === null || hasOutlasted(relapse, from, this.#end)) return null;
    return readAt && hasExpired(relapse, { ...from, time: this.#zoned(lastTime) }, readAt) ? null : relapse;
  }

  #finish(group: Group, mask: ReturnType<typeof masker>): ErrorMatch {
    const { entry, last, rows, service, dependency, source, count } = group;
    const [{ row }, ...others] = rows;
    const relapse = this.#relapseOf(group);
    const iso = (time: Time) => isoTime(this.#zoned(time));
    // Clients often lose an idle connection and connect again, without harm.
    const isRefuted = relapse !== null && group.recovery?.kind === 'recovered' && row.kind !== 'connection-lost';
    const recovery = isRefuted ? null : group.recovery;
    const said = `${rows[0].line}\n${fullMessage(entry).slice(0, searchedLength)}`;
    const name = group.address === null ? '' : errorAddressText(group.address);
    // A password that wasn't encoded in its URL can end up as the host.
    const address = this.#options.secrets?.some((secret) => secret.length >= 6 && name.includes(secret))
      ? null
      : group.address;
    const text = `${said}\n${entry.trace.slice(0, 10).join('\n')}`;
    const clues = { text, host: null, port: null, ...(address !== null && 'host' in address && address) };
    const [module, library] = [moduleOf(entry), libraryOf(entry.trace)];
    const { notes, suspicions } = readClues(row, clues);
    const innermost = unquotedInnermost(rows, entry);
    if (innermost !== null) notes.push(`The innermost exception is "${shownException(innermost, mask)}".`);
    return {
      row,
      wrappers: others.map((each) => each.row),
      service,
      dependency: dependency === null ? null : mask(dependency, 60),
      address,
      usesTls:
        /\b(?:rediss|valkeys|tls):\/\//.test(said) ||
        (row.kind === 'tls' && row.code !== 'tls/server-is-plaintext') ||
        onlyTls.test(`${clues.host}:${clues.port}`),
      hasStack: entry.trace.length + last.trace.length > 0,
      blockingCall: last.blockingCall ?? last.trace.map(blockingCallIn).find(Boolean) ?? null,
      text: shownText(group, mask),
      notes,
      suspicions,
      count,
      line: this.#lineOf(entry.index),
      lastLine: this.#lineOf(last.index),
      lastIndex: last.index,
      firstAt: iso(group.firstTime),
      at: iso(group.lastTime),
      recovery: recovery && { kind: recovery.kind, line: this.#lineOf(recovery.index), at: iso(recovery.time) },
      hasRecoveryLine: group.recovery?.kind === 'recovered',
      relapse,
      afterEachConnect: group.rhythm.until(this.#end, iso),
      steady: group.interval.until(this.#end),
      writer: entry.writer?.trim() ?? null,
      module: module === null ? null : mask(module, 80),
      source: source && { ...source, file: mask(source.file, 160) },
      library: library && mask(library, 80),
      elapsedMs: last.elapsedMs ?? elapsedIn(fullMessage(last).slice(0, searchedLength)),
    };
  }
}

/** The innermost exception, with an outer one if only that says that it is an error, or one about Redis. */
function unknownText({ message, causes, details, innermost }: Entry): string {
  if (innermost === null) return withoutTime(causes.at(-1) ?? (message || details[0] || '(JSON without a message)'));
  const all = [innermost, ...causes, message].filter((text) => looksLikeError.test(text));
  const telling = all.find(namesRedis) ?? all[0] ?? innermost;
  return withoutTime(innermost) + (telling === innermost ? '' : ` (inside ${withoutTime(telling)})`);
}

/** Parsers quote the piece that they can't read, and that may be the password of a URL. */
const shownException = (text: string, mask: ReturnType<typeof masker>): string =>
  withoutRandomWords(mask(withoutTime(text), shownLength))
    .replace(/(?<!\w)(["'])(?:.*\1(?!\w)|.*)/g, '$1***$1')
    .replace(/[^\s/]+@/g, '***@');

function addressOf(row: ErrorRow, line: string, said: string): ErrorAddress | null {
  // A piece of a broken URL may be a piece of its password. A server's lines name its clients and peers.
  if (row.quotesSecret || (row.origin === 'server-log' && row.code !== 'network/port-taken')) return null;
  // Nothing says what an address in an unknown message is.
  if (row.id === 'client/exception') return null;
  const own = addressIn(line);
  if (said === line || (own !== null && !('port' in own && own.port === null))) return own;
  const other = addressIn(said);
  return own === null || (other !== null && 'host' in other && 'host' in own && other.host === own.host) ? other : own;
}

/** The line with the error, or the part of a long one that has it. */
function shownText({ entry, rows }: Group, mask: ReturnType<typeof masker>): string {
  const [{ row, wording, line }] = rows;
  if (row.id === 'client/inner-exception') return shownException(line, mask);
  const quoting = rows.find(({ row }) => row.quotesSecret);
  if (quoting !== undefined && quoting.line === line) return `${mask(wording, shownLength)} …`;
  const text = mask(withoutTime(entry.isCut ? line.slice(Math.max(0, line.indexOf(wording))) : line), 4000);
  const at = text.indexOf(wording);
  const part = text.length > shownLength && at > shownLength / 2 ? `…${text.slice(text.indexOf(' ', at - 60))}` : text;
  return cutEnd(part, shownLength);
}

/** The errors in a text: one message, a stack trace, or a log. */
export function readErrors(text: string, options?: ReadOptions): LogErrors {
  const reader = new ErrorReader(options);
  reader.write(text);
  return reader.end();
}

/** The same for bytes in UTF-8 or UTF-16, until they end. */
export async function readErrorStream(bytes: AsyncIterable<Buffer>, options?: ReadOptions): Promise<LogErrors> {
  const reader = new ErrorReader(options);
  const decoder = new TextDecoder();
  let cutLines = 0;
  const pieces = cutLongLines(convertToUtf8(bytes), () => {
    cutLines += 1;
  });
  for await (const piece of pieces) reader.write(decoder.decode(piece, { stream: true }));
  reader.write(decoder.decode());
  return { ...reader.end(), cutLines };
}
