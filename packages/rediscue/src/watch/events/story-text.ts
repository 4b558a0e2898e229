import { parseAddress } from '../../common/network/address.ts';
import { listed } from '../../common/text/listed.ts';
import { numberText } from '../../common/text/number-text.ts';
import { plural } from '../../common/text/plural.ts';
import type { PlannedServer } from '../agent/plan.ts';
import { redisCli, withTarget } from '../incidents/next-step.ts';
import { advice, commandStep, type Step } from '../incidents/step.ts';
import { lasted } from '../reports/times.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { Group } from './group.ts';
import { partsText } from './lost-parts.ts';
import { isBrief } from './progress.ts';
import { sum } from './reading.ts';
import type { RestoreStep } from './restore-step.ts';
import type { FailureMode, TrackedServer } from './server.ts';
import {
  type Blackout,
  type DataLoss,
  type Departure,
  type Failover,
  type Interruption,
  lostPartsOf,
  waitedMsOf,
} from './story.ts';

/** The texts of a story. */
export interface StoryText extends Pick<Incident, 'rule' | 'cause' | 'severity' | 'wake'> {
  /** What happened. It stays true, and is the title of the report. */
  happened: string;
  /** How things are now. */
  state: string | null;
  /** The explanation, if there is one. */
  why: string | null;
  step: Step | null;
  /** For lost keys: every source that may have them was checked. */
  isSettled?: boolean;
}

export type StartOf = (server: PlannedServer) => string | null;

const modeTexts: Readonly<Record<FailureMode, { did: string; cause: string }>> = {
  died: { did: 'died', cause: 'process/not-running' },
  'cut-off': { did: 'became unreachable', cause: 'network/unreachable' },
  frozen: { did: 'stopped answering', cause: 'process/unresponsive' },
  script: { did: 'got stuck in a script', cause: 'process/busy-script' },
  blocked: { did: 'was blocked by a long command', cause: 'latency/slow-command' },
  loading: { did: 'was loading its data', cause: 'process/loading' },
  paused: { did: 'paused its writes (CLIENT PAUSE)', cause: 'process/unresponsive' },
  'cannot-save': { did: "couldn't save to its disk, and refused writes", cause: 'persistence/writes-blocked' },
  'locked-out': { did: 'refused logins', cause: 'auth/password-wrong' },
};
/** The same as in the alert rule `no-replica`. */
const noReplicaPageMs = 60_000;

const did = (mode: FailureMode, command: string | null): string =>
  command === null ? modeTexts[mode].did : `was blocked by ${command}`;
const waited = (ms: number | null): string => (ms === null || ms < 500 ? '' : ` Writes waited ${lasted(ms)}.`);

export function failoverText(story: Failover, group: Group, startOf: StartOf): StoryText {
  const { server, successor, mode, command, finding, followedAt, apps } = story;
  const old = group.servers.get(server);
  const replicas = group.replicasOf(old, group.servers.get(successor)).filter((each) => !each.isRefusing).length;
  const isBack = old?.hasRecoveredFrom(mode) === true && old.pause === null;
  const waitedMs = waitedMsOf(story);
  const time = lasted(Math.max(1_000, waitedMs ?? 0));
  const isFollowed = followedAt !== null || apps.length === 0;
  const timed = isFollowed ? `took over, and writes waited ${time}` : `took over after ${time}`;
  const tookOver = waitedMs === null ? 'took over' : timed;
  const failed = story.isOnlyRestart ? 'restarted' : did(mode, command);
  const rejoin = old && mode === 'died' ? rejoinByHand(old, successor, group) : null;
  const none = mode === 'died' && !rejoin ? `No replica is left: start ${server}.` : 'No replica is left.';
  const left = replicas === 0 ? none : `It has ${plural(replicas, 'replica')}.`;
  const revival = old && (isBack ? afterwards(old, mode) : (rejoin ?? finding?.step ?? revive([old], mode, startOf)));
  const state = [
    ...(isFollowed ? [] : [`${listed(apps)} ${apps.length === 1 ? "hasn't" : "haven't"} connected to it yet.`]),
    isBack ? `${server} answers again.` : left,
  ];
  return {
    rule: 'server-down',
    cause: finding?.code ?? modeTexts[mode].cause,
    severity: 'warning',
    wake: isBrief(story) && replicas > 0 ? 'ticket' : 'page',
    happened: `The primary ${server} ${failed}. ${successor} ${tookOver}.`,
    state: state.join(' '),
    why: finding?.summary ?? null,
    step: revival ?? null,
  };
}

export function interruptionText(story: Interruption, group: Group): StoryText {
  const { server, mode, command, waitedMs, keys } = story;
  const name = group.servers.size > 1 ? `The primary ${server}` : server;
  const data = keys === null || keys === 0 ? '' : ` with its data (${plural(keys, 'key')})`;
  const what =
    mode === 'restarted' ? `restarted${data}` : `${did(mode === 'died' ? 'cut-off' : mode, command)}, and works again`;
  const tracked = group.servers.get(server);
  return {
    rule: mode === 'restarted' ? 'server-restarts' : 'server-down',
    cause: mode === 'restarted' ? null : modeTexts[mode].cause,
    severity: 'warning',
    wake: 'ticket',
    happened: `${name} ${what}.${waited(waitedMs)}`,
    state: null,
    why: null,
    step: tracked === undefined ? null : afterwards(tracked, mode),
  };
}

export function blackoutText({ servers }: Blackout, group: Group, startOf: StartOf): StoryText {
  const [primary, ...replicas] = servers;
  const gone = servers.flatMap((instance) => group.servers.get(instance) ?? []);
  return {
    rule: 'unavailable',
    cause: 'network/nothing-listening',
    severity: 'critical',
    wake: 'page',
    why: null,
    happened: `The primary ${primary} and the replica${replicas.length > 1 ? 's' : ''} ${listed(replicas)} died.`,
    state: gone[0]?.reading?.isClustered ? 'No node serves their slots.' : 'No server takes writes.',
    step: revive(gone, 'died', startOf),
  };
}

export function departureText(story: Departure, group: Group, startOf: StartOf, now: number): StoryText {
  const gone = story.servers
    .flatMap((instance) => group.servers.get(instance) ?? [])
    .filter(({ isAbsent }) => isAbsent);
  const [first, ...others] = gone.map(({ absence }) => absence?.mode ?? 'frozen');
  const mode = first !== undefined && others.every((each) => each === first) ? first : 'frozen';
  const noun = `${story.kind === 'replicas' ? 'replica' : 'Sentinel'}${gone.length > 1 ? 's' : ''}`;
  const text = {
    ...({
      rule: 'server-down',
      cause: modeTexts[mode].cause,
      severity: 'warning',
      wake: 'ticket',
      why: null,
    } as const),
    happened: `The ${noun} ${listed(gone.map(({ instance }) => instance))} ${modeTexts[mode].did}.`,
    step: revive(gone, mode, startOf),
  };
  if (story.kind === 'sentinels') {
    const all = [...group.servers.values()].filter(({ planned }) => planned.isSentinel);
    const left = all.filter(({ isAbsent }) => !isAbsent).length;
    const count = `${numberText(left)} of ${numberText(all.length)} left`;
    const state = canElect(group)
      ? `${count}, enough for a failover.`
      : `${count}: if the primary dies now, nothing replaces it.`;
    return { ...text, state };
  }
  const { working } = group;
  const primaries = working.filter(({ reading }) =>
    gone.some((each) => each.reading?.replicationId === reading?.replicationId),
  );
  const bare = (primaries.length > 0 ? primaries : working.slice(0, 1)).filter(
    (each) => group.replicasOf(each).length === 0,
  );
  if (bare.length === 0) return { ...text, state: 'The primary works, and still has a replica.' };
  const state = `No replica is left: if ${listed(bare.map(({ instance }) => instance))} dies, nothing replaces it.`;
  const isUrgent = now - story.since >= noReplicaPageMs && !bare[0]?.reading?.isClustered;
  return { ...text, state, ...(isUrgent && { rule: 'no-replica', wake: 'page' }) };
}

/** A failover needs the quorum, and a majority of all Sentinels. */
export function canElect(group: Group): boolean {
  const all = [...group.servers.values()].filter(({ planned }) => planned.isSentinel);
  const left = all.filter(({ isAbsent }) => !isAbsent);
  return left.length > all.length / 2 && left.length >= (group.sentinelSetting('ckquorum') ?? 1);
}

export function evictionText(story: DataLoss, group: Group): StoryText {
  const servers = story.losses.flatMap(({ server }) => group.servers.get(server)?.planned ?? []);
  return {
    rule: null,
    cause: 'memory/eviction-burst',
    severity: 'warning',
    wake: 'ticket',
    happened: lossSentence(story),
    state: null,
    why:
      'Redis reached `maxmemory`, and evicted the keys to make room. ' +
      'Large values, large replies or a lower limit can cause that.',
    step: withTarget(advice('See what takes the memory', 'rediscue keys'), servers),
  };
}

export function lossText(story: DataLoss, source: RestoreStep): StoryText {
  const by = story.losses[0]?.by ?? 'unknown';
  const queues = lostPartsOf(story).filter(({ kind }) => kind === 'queue');
  return {
    rule: null,
    cause: by.startsWith('FLUSH') ? 'persistence/flushed' : null,
    severity: 'critical',
    wake: 'page',
    happened: lossSentence(story),
    state: queues.length === 0 ? source.says : `They include ${partsText(queues)}. ${source.says}`,
    why:
      by === 'unknown'
        ? "The cause isn't known: the server counted no flush, expiry or eviction that explains it."
        : null,
    step: source.step,
  };
}

function lossSentence({ losses, waitedMs }: DataLoss): string {
  const [{ by, database } = { by: 'unknown' as const, database: null }, ...more] = losses;
  const servers = listed([...new Set(losses.map(({ server }) => server))]);
  const where = database === null || more.length > 0 ? `of ${servers}` : `in database ${database} of ${servers}`;
  const [before, after] = [sum(losses.map((each) => each.before)), sum(losses.map((each) => each.after))];
  const data = after < before / 10 ? 'its data' : 'a part of its data';
  const what = {
    FLUSHALL: `FLUSHALL deleted the data ${where}`,
    FLUSHDB: `FLUSHDB deleted the data ${where}`,
    restart: `${servers} restarted without ${data}`,
    failover: `${servers} became the primary without ${data}`,
    eviction: `Redis evicted most keys ${where}`,
    unknown: `The data ${where} is gone`,
  }[by];
  return `${what}: ${plural(before, 'key')} before, ${numberText(after)} after.${waited(waitedMs)}`;
}

/** Without Sentinels or a cluster, nothing makes the old primary a replica, or sends the app to the new one. */
function rejoinByHand({ instance, planned, reading }: TrackedServer, successor: string, group: Group): Step | null {
  const hasSentinels = group.servers.values().some((each) => each.planned.isSentinel);
  const address = parseAddress(successor);
  if (hasSentinels || reading?.isClustered || planned.target.fact.kind !== 'server' || address === null) return null;
  return advice(
    `Make sure that your app uses ${successor}. Before you start ${instance}, add \`replicaof ${address.host} ` +
      `${address.port}\` to its configuration, or there are two primaries`,
  );
}

/** How to get servers back that are still gone. */
function revive(servers: readonly TrackedServer[], mode: FailureMode, startOf: StartOf): Step {
  const names = listed(servers.map(({ instance }) => instance));
  const [first] = servers;
  if (mode === 'paused' && first !== undefined) return commandStep(redisCli(first.planned, 'CLIENT UNPAUSE'));
  if (mode === 'script' && first !== undefined) return commandStep(redisCli(first.planned, 'SCRIPT KILL'));
  if (mode === 'cannot-save') return advice(`Check the free space and the permissions of the data folder of ${names}`);
  if (mode === 'locked-out') return advice(`Give ${names} the same passwords and users as the other servers`);
  if (mode === 'cut-off') return advice(`Check the machine of ${names}, and the network and firewall on the way to it`);
  if (mode !== 'died')
    return advice(`Check whether the process of ${names} is stopped or overloaded, and restart it if it stays so`);
  const starts = [...new Set(servers.map(({ planned }) => startOf(planned)))];
  return starts.includes(null)
    ? advice(`Start ${names} again, with the same settings and data`)
    : commandStep(starts.join(' && '));
}

/** How to find out why, when the server works again. */
function afterwards(server: TrackedServer, mode: FailureMode | 'restarted'): Step {
  const isSlow = mode === 'script' || mode === 'blocked';
  return commandStep(isSlow ? redisCli(server.planned, 'SLOWLOG GET 5') : 'rediscue logs search --since 1h');
}
