import { directiveValue } from '../../../../common/redis/known-directives.ts';
import type { LogKind } from '../../../../facts/hosting/log-kinds.ts';
import type { LogFact } from '../../../../facts/index.ts';
import type { EndpointView, FilePlace } from '../define.ts';
import { isBetweenRuns, serverContainer } from './containers.ts';
import { connectFailure } from './reach.ts';

export type LogEvent = LogFact['events'][number];

/** Nothing answers at the endpoint, and no server process of it is left: it ended, or never came up. */
export function isDown(at: EndpointView): boolean {
  const process = at.get('process');
  if (process?.isServer && process.state !== 'Z') return false;
  const failure = connectFailure(at);
  if (failure === 'refused' || failure === 'no-socket' || isBetweenRuns(at)) return true;
  // A container's published port may accept and close although nothing runs behind it.
  const mute = at.get('speak')?.state;
  const container = serverContainer(at);
  return (
    mute !== 'resp' &&
    mute !== 'other' &&
    container !== undefined &&
    container.state !== 'running' &&
    container.state !== 'paused'
  );
}

/** A program accepted the connection, and it isn't just the engine of a container that keeps restarting. */
export const isAccepting = (at: EndpointView): boolean => at.get('speak') !== undefined && !isBetweenRuns(at);

/** The newest line of these kinds that the log holds since the last start. */
export function lastEvent(at: EndpointView, ...kinds: LogKind[]): LogEvent | undefined {
  return at.get('log')?.events.findLast((event) => event.afterLastStart && kinds.includes(event.kind));
}

/** Age of a log line in seconds; undefined when its time could not be read. */
export function eventAge(at: EndpointView, event: LogEvent): number | undefined {
  const time = event.at === null ? Number.NaN : Date.parse(event.at);
  return Number.isNaN(time) ? undefined : (at.nowMs - time) / 1000;
}

/** Endpoints that replicate from this one or that it replicates from: what happens here is felt there. */
export function replicationNeighbours(at: EndpointView): { concerns?: string[] } {
  const learned = at.get('learned');
  const subjects = at.target.endpoints.flatMap((other) => {
    const theirs = other.get('learned');
    const isNamed = theirs?.from === 'replication' && theirs.by === at.subject;
    const announcesIt = learned?.from === 'replication' && learned.by === other.subject;
    return other !== at && (isNamed || announcesIt) ? [other.subject] : [];
  });
  return subjects.length > 0 ? { concerns: subjects } : {};
}

/** A directive of the server's configuration file; the last one counts, as for the server. */
export function directive(at: EndpointView, name: string): string | undefined {
  const file = at.get('configFile');
  if (file === undefined || file.sentinel) return undefined;
  return directiveValue(file.directives.findLast((each) => each.name.toLowerCase() === name));
}

/** The append-only file is on: by the living server's word, else by its files. Undefined: unknown. */
export function appendOnlyOn(at: EndpointView): boolean | undefined {
  const live = at.info('aof_enabled') ?? at.config('appendonly');
  if (live !== undefined) return live === '1' || live === 'yes';
  const inContainer = at.get('data')?.inContainer?.usesLog;
  if (inContainer != null) return inContainer;
  const unit = at.get('unit');
  const argument = unit?.command.findLast((_, index, words) => words[index - 1] === '--appendonly');
  if (unit?.isDisplaced === false && (argument === 'yes' || argument === 'no')) return argument === 'yes';
  if (at.get('data')?.hiddenLog === 'newest') return true;
  const written = directive(at, 'appendonly');
  if (written !== undefined) return written === 'yes';
  return at.get('configFile') === undefined ? undefined : false;
}

/** Save points are set: by the living server's word. Undefined: CONFIG is refused. */
export function savesSnapshots(at: EndpointView): boolean | undefined {
  const save = at.config('save');
  return save === undefined ? undefined : save.trim() !== '';
}

/** The server is meant to write to its disk. Undefined: not known. */
export function persists(at: EndpointView): boolean | undefined {
  const ways = [appendOnlyOn(at), savesSnapshots(at)];
  if (ways.includes(true)) return true;
  return ways.includes(undefined) ? undefined : false;
}

/** What the keyspace section of INFO counts. */
export function keyspaceSum(info: Iterable<[string, string]>): { keys: number; expires: number } {
  const sum = { keys: 0, expires: 0 };
  for (const [field, text] of info) {
    const match = /^db\d+$/.test(field) ? /keys=(\d+),expires=(\d+)/.exec(text) : null;
    if (match === null) continue;
    sum.keys += Number(match[1]);
    sum.expires += Number(match[2]);
  }
  return sum;
}

/** Keys in all databases, and those with a TTL. Undefined if unknown. */
export function keyCounts(at: EndpointView): { keys: number; expires?: number } | undefined {
  const info = at.value('info');
  if (info === undefined) return undefined;
  const sum = keyspaceSum(Object.entries(info));
  if (sum.keys > 0) return sum;
  // Some servers have no keyspace section, or count nothing in it: what DBSIZE and SCAN found comes first.
  const sample = at.get('keys');
  if (sample?.state === 'ok')
    return sample.value.databases.length === 0 && sample.value.total > 0 ? { keys: sample.value.total } : sum;
  return sample?.state === 'failed' || !('keyspace_hits' in info) ? undefined : sum;
}

/** How the version compares, as far as the server says: `atLeast(at, 6, 2)`. Undefined when unknown. */
export function atLeast(at: EndpointView, major: number, minor: number): boolean | undefined {
  // Valkey reports a compatible Redis version here, and its own in `valkey_version`.
  const [have, also] = (at.info('redis_version') ?? '').split('.').map(Number);
  if (have === undefined || also === undefined || Number.isNaN(have) || Number.isNaN(also)) return undefined;
  return have > major || (have === major && also >= minor);
}

/** An answer of a server inside a sentence: short, and without the full stop that would end the sentence. */
export const quoted = (reply: string | null | undefined): string =>
  `"${(reply ?? '').replace(/^[-+]/, '').replace(/[.\s]+$/, '')}"`;

/** The line of a log, as far as it is known. */
export const lineOf = ({ file }: LogFact, event: LogEvent | undefined): FilePlace => ({
  file,
  ...(event?.line ? { line: event.line } : {}),
});

/** The line of the server's log, and another file. */
export function logPlace(at: EndpointView, event: LogEvent | undefined, file?: string): FilePlace[] {
  const log = at.get('log');
  return [...(event && log ? [lineOf(log, event)] : []), ...(file === undefined ? [] : [{ file }])];
}

/** A shorter measurement says nothing about the load. */
const minWindowMs = 100;

/** How much of its core the main thread used, by the kernel or by INFO; undefined when both are silent. */
export function mainThreadShare(at: EndpointView): number | undefined {
  const cpu = at.get('cpu');
  if (cpu !== undefined && cpu.mainThreadShare !== null && cpu.windowMs >= minWindowMs) return cpu.mainThreadShare;
  const rates = at.value('rates');
  const [user, system] = [rates?.delta.used_cpu_user_main_thread, rates?.delta.used_cpu_sys_main_thread];
  return rates === undefined || rates.windowMs < minWindowMs || user === undefined || system === undefined
    ? undefined
    : (user + system) / 1000 / rates.windowMs;
}

/** Calls of a command (`get`) since the start. Undefined if the server has no statistics of commands. */
export function callsOf(at: EndpointView, command: string): number | undefined {
  const calls = /\bcalls=(\d+)/.exec(at.info(`cmdstat_${command}`) ?? '')?.[1];
  if (calls !== undefined) return Number(calls);
  return Object.keys(at.value('info') ?? {}).some((field) => field.startsWith('cmdstat_')) ? 0 : undefined;
}

/** Those of the calls that didn't end with an error, as `FLUSHDB 1` does. */
export function successfulCalls(at: EndpointView, command: string): number {
  const calls = callsOf(at, command) ?? 0;
  // A new replica sends its blocked clients an error, and counts that as a failure of the command that made it one.
  if (/^(?:replicaof|slaveof)$/.test(command) && at.info('errorstat_UNBLOCKED') !== undefined) return calls;
  return calls - Number(/failed_calls=(\d+)/.exec(at.info(`cmdstat_${command}`) ?? '')?.[1] ?? 0);
}

/** A replica whose link has not been up since its start. Old versions count that time from 1970. */
export function hasNeverSynced(at: EndpointView): boolean {
  const since = at.infoNumber('master_link_down_since_seconds');
  return at.info('master_link_status') === 'down' && since !== undefined && (since < 0 || since > 1e9);
}

/** Nor has it loaded an earlier copy from its disk. */
export const isWithoutCopy = (at: EndpointView): boolean => hasNeverSynced(at) && keyCounts(at)?.keys === 0;
