import { milliseconds, plural } from '../../common/text/layout.ts';
import { listed } from '../../common/text/listed.ts';
import { numberText } from '../../common/text/number-text.ts';
import { duration, hourSeconds } from '../../common/time/duration.ts';
import type { Evidence, Report } from '../../diagnose/report/contract.ts';
import type { LogKind } from '../../facts/hosting/log-kinds.ts';
import type { FactData } from '../../facts/index.ts';
import { isReader } from '../../facts/servers/replica-reader.ts';
import type { Member } from '../agent/members.ts';
import type { Wrong } from '../agent/status.ts';
import type { BackupList } from '../backups/desk.ts';
import { isAnswering } from '../probes/answering.ts';
import { failureText } from '../probes/failure-text.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { Overview, State } from './contract.ts';
import { holdersOf } from './holders.ts';
import { disputedBy } from './servers.ts';

type CheckedCause = Overview['checked'][number];
type CheckResult = Pick<CheckedCause, 'state' | 'says'>;

interface CheckInput {
  now: number;
  /** The servers that the problem is about. */
  members: readonly Member[];
  report: Report | null;
  first: Wrong;
  /** The incidents of the last 90 days. */
  past: readonly Incident[];
  /** The default store, if rediscue.yaml names none. */
  backups?: BackupList | null | undefined;
}

const unknown = (says: string): CheckResult => ({ state: 'unknown', says });

/** A server that is down, or refuses all clients, can't be checked. */
function silence(members: readonly Member[]): string | null {
  const silent = members.filter((member) => member.planned.subject.kind === 'server' && !isAnswering(member.last));
  const [first] = silent;
  if (first === undefined) return null;
  if (first.unwatched !== undefined) return `${first.planned.subject.instance} is unwatched: ${first.unwatched.why}`;
  if (silent.every(({ last }) => last === null))
    return `Waiting for the first answer of ${first.planned.subject.instance}`;
  const reason = silent.find(({ last }) => last?.failure)?.last?.failure?.reason;
  const who = silent.length === members.length ? '' : ` of ${first.planned.subject.instance}`;
  return `No data${who}${reason === undefined ? '' : `: ${failureText({ reason })}`}`;
}

/** A healthy result is incomplete while some servers are silent, because they may be the cause. */
function ofAll(said: CheckResult, members: readonly Member[]): CheckResult {
  const silent = said.state === 'healthy' ? silence(members) : null;
  return silent === null ? said : unknown(silent);
}

/** Other causes that people think of. One that wasn't checked is always unknown. */
export const checkedFor = (input: CheckInput): CheckedCause[] => [
  { topic: 'primary', title: 'Primary', ...primary(input) },
  { topic: 'clients', title: 'Clients', ...ofAll(clients(input), input.members) },
  { topic: 'slow-commands', title: 'Slow commands', ...ofAll(slowCommands(input), input.members) },
  { topic: 'backup', title: 'Backup', ...backup(input) },
  { topic: 'logs', title: 'Logs', ...logs(input) },
  { topic: 'history', title: 'History', ...history(input) },
];

function primary({ members }: CheckInput): CheckResult {
  const answering = members.filter(({ last }) => isAnswering(last));
  const primaries = answering
    .filter(({ last }) => last?.role === 'primary')
    .map(({ planned }) => planned.subject.instance);
  const disputed = disputedBy(answering);
  const [first] = primaries;
  if (disputed !== null) return { state: 'broken', says: `Sentinels disagree: ${listed(disputed)}` };
  const unnamed = answering.find(({ last, planned }) => last?.role === null && !planned.isSentinel);
  if (first === undefined && unnamed !== undefined)
    return unknown(`${unnamed.planned.subject.instance} doesn't report its role`);
  if (first === undefined && members.length > 0 && members.every(isLinkedReplica))
    return unknown("The primary isn't watched");
  if (first === undefined)
    return answering.length === 0
      ? unknown(silence(members) ?? 'No server is watched for it')
      : { state: 'broken', says: 'No server that answers is a primary' };
  const rivals = rivalsAmong(answering);
  if (rivals !== null) return { state: 'risk', says: `There are several: ${listed(rivals)}` };
  if (primaries.length > 1)
    return { state: 'healthy', says: `${plural(primaries.length, 'primary', 'primaries')} answer` };
  const agreeing = answering.filter(({ last }) => last?.monitored.some(({ address }) => address === first)).length;
  const confirmed = agreeing === 0 ? '' : `, as ${plural(agreeing, 'Sentinel')} ${agreeing === 1 ? 'says' : 'say'}`;
  return { state: 'healthy', says: `${first}${confirmed}` };
}

/** Several primaries in one group. In a cluster, every node with slots is one. */
function rivalsAmong(answering: readonly Member[]): string[] | null {
  const primaries = answering.filter(
    (member) => member.last?.role === 'primary' && sampleOf(member, 'redis_cluster_enabled') !== 1,
  );
  const groups = Map.groupBy(primaries, ({ planned }) => planned.subject.group);
  const several = groups.values().find(({ length }) => length > 1);
  return several?.map(({ planned }) => planned.subject.instance) ?? null;
}

const sampleOf = ({ last }: Member, name: string): number | undefined =>
  last?.samples.find((sample) => sample.name === name)?.value;

const isLinkedReplica = (member: Member): boolean => sampleOf(member, 'redis_master_link_up') === 1;

function stateOf(share: number, isFull: boolean): State {
  if (isFull) return 'broken';
  return share >= 0.8 ? 'risk' : 'healthy';
}

function clients({ members }: CheckInput): CheckResult {
  const all = members.flatMap((member) => {
    const [used, limit] = [sampleOf(member, 'redis_connected_clients'), sampleOf(member, 'redis_max_clients')];
    return used === undefined || !limit ? [] : [{ member, used, limit }];
  });
  const [fullest] = all.toSorted((one, other) => other.used / other.limit - one.used / one.limit);
  const isFull = members.some(({ last }) => last?.failure?.reason === 'too-many-clients');
  if (fullest === undefined) {
    if (isFull) return { state: 'broken', says: 'All connections that it allows are in use' };
    const counts = members.flatMap((member) => sampleOf(member, 'redis_connected_clients') ?? []);
    // Without its limit, a number proves nothing.
    if (counts.length > 0) return unknown(`${numberText(Math.max(...counts))} connected`);
    return unknown(silence(members) ?? 'No server says how many there are');
  }
  const { used, limit, member } = fullest;
  const [busiest] = holdersOf(member);
  const of = `${numberText(used)} of ${numberText(limit)}`;
  return {
    state: stateOf(used / limit, isFull),
    says: busiest ? `${of}. Most connections: ${busiest.name} (${numberText(busiest.connections)})` : of,
  };
}

/** Facts of the servers that the problem is about. */
function factsOf<K extends 'slowlog' | 'log'>({ report, members }: CheckInput, probe: K): FactData<K>[] {
  const instances = new Set(members.map(({ planned }) => planned.subject.instance));
  const isMeant = (entry: Evidence) => entry.probe === probe && instances.has(entry.subject);
  return (report?.evidence ?? []).filter(isMeant).map(({ data }) => data as FactData<K>);
}

function slowCommands(input: CheckInput): CheckResult {
  const answers = factsOf(input, 'slowlog').flatMap((fact) => (fact.state === 'ok' ? [fact.value] : []));
  if (answers.length === 0) return unknown(silence(input.members) ?? 'No server shows its slow log');
  const recent = answers.flatMap(({ entries }) => entries).filter(({ ageSeconds }) => ageSeconds <= hourSeconds);
  const [slowest] = recent.toSorted((one, other) => other.micros - one.micros);
  if (slowest === undefined) {
    // Managed services don't show the setting.
    if (answers.some(({ thresholdMicros }) => thresholdMicros === null))
      return unknown('The slow log has none in this hour');
    const thresholds = answers.map(({ thresholdMicros }) => thresholdMicros ?? -1);
    if (Math.min(...thresholds) < 0) return unknown('The slow log is off');
    const threshold = Math.max(...thresholds);
    return { state: 'healthy', says: `None over ${milliseconds(threshold / 1000)} in this hour` };
  }
  const many = recent.length === 1 ? '' : ` ${plural(recent.length, 'command')} in this hour.`;
  return { state: 'risk', says: `${slowest.command} took ${milliseconds(slowest.micros / 1000)}.${many}` };
}

function backup({ report, now, backups }: CheckInput): CheckResult {
  if (report === null) return unknown('Waiting for the first diagnosis');
  const found = report.evidence.find(({ probe }) => probe === 'backups')?.data as FactData<'backups'> | undefined;
  if (found === undefined) return inDefaultStore(backups, now);
  const { unreadable, newest, stalest, proven, newestWithinMs, damaged } = found;
  if (unreadable !== null) return unknown(`The backups can't be read: ${unreadable}`);
  if (newest === null) return { state: 'risk', says: 'There is none' };
  const age = now - Date.parse((stalest ?? newest).at);
  const made = `The newest${stalest ? ` of ${stalest.target}` : ''} is ${duration(age)} old`;
  if (proven === null) return { state: 'risk', says: `${made}, and none was ever verified` };
  const state: State = age > newestWithinMs || damaged.length > 0 ? 'risk' : 'healthy';
  return { state, says: `${made}, the last verified one ${duration(now - Date.parse(proven.at))}` };
}

/** Without `backup` in rediscue.yaml, nothing says how old a backup may be. */
function inDefaultStore(list: CheckInput['backups'], now: number): CheckResult {
  const [newest] = (list?.backups ?? [])
    .filter(({ incident }) => !incident)
    .toSorted((one, other) => other.createdAt.localeCompare(one.createdAt));
  if (!list || newest === undefined) return unknown('None was seen, and rediscue.yaml has no backup.store');
  if (list.damaged.length > 0) return { state: 'risk', says: `A backup in ${list.store} is damaged` };
  const age = duration(now - Date.parse(newest.createdAt));
  return unknown(`The newest, of ${newest.target}, is ${age} old and ${newest.verifiedAt ? '' : 'not '}verified`);
}

/** Lines that a healthy server also logs. */
const usualLines: ReadonlySet<LogKind> = new Set<LogKind>([
  'started',
  'ready',
  'loading',
  'loaded',
  'shutdown-by-user',
  'shutdown-by-signal',
  'exited',
  'config-rewritten',
  'overcommit-warning',
  'huge-pages-warning',
  'backlog-warning',
  'save-started',
  'saved',
  'aof-write-recovered',
  'aof-rewritten',
  'replica-connecting',
  'replica-full-sync',
  'replica-partial-sync',
  'replica-synced',
  'primary-full-resync',
  'primary-partial-refused',
  'primary-partial-accepted',
  'primary-replica-synced',
  'became-primary',
  'became-replica',
  'sentinel-monitor',
  'sentinel-sdown-cleared',
  'sentinel-odown-cleared',
  'sentinel-failover-started',
  'sentinel-failover-ended',
  'sentinel-switched',
  'sentinel-tilt-ended',
  'cluster-ok',
]);

function logs(input: CheckInput): CheckResult {
  const read = factsOf(input, 'log');
  if (read.length === 0) return unknown('No log of these servers can be read');
  const last = read
    .flatMap(({ events }) =>
      events.filter(
        ({ kind, detail }) => !usualLines.has(kind) && !(kind === 'primary-replica-lost' && isReader(detail.replica)),
      ),
    )
    .at(-1);
  if (last !== undefined) return { state: 'risk', says: last.text };
  const empty = read.filter(({ events }) => events.length === 0);
  if (empty.length > 0) return unknown(`${listed(empty.map(({ file }) => file))} says nothing about the server`);
  return { state: 'healthy', says: `Nothing unusual in ${listed(read.map(({ file }) => file))}` };
}

function history({ first, past, now }: CheckInput): CheckResult {
  const { incident, rootCause } = first;
  const cause = incident?.cause ?? rootCause?.code;
  if (cause === undefined) return unknown('Earlier incidents can be compared once the cause is known');
  const same = past.filter(
    ({ id, cause: other, resolved }) => resolved !== null && id !== incident?.id && other === cause,
  );
  const [last] = same;
  if (last === undefined) return { state: 'healthy', says: 'No earlier incident with this cause is recorded' };
  const times = `${plural(same.length + 1, 'time')} in 90 days`;
  return { state: 'risk', says: `${times} with this cause, before this ${duration(now - last.opened)} ago` };
}
