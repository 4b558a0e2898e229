import { setTimeout as sleep } from 'node:timers/promises';
import { addressText } from '../../../common/network/address.ts';
import { until } from '../../../common/time/wait.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import {
  namedFields,
  parseInfoReplicas,
  parseSentinelAddress,
  parseSentinelPeers,
  parseSentinelPrimaries,
  parseSentinelReplicas,
  type Reply,
  text,
} from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { runs } from '../../servers/answers.ts';
import { currentPrimary, primaryOf } from '../../servers/role.ts';
import { type RunServer, refusalIn } from '../../servers/server.ts';
import { steadily } from '../../servers/steadily.ts';
import type { Tools } from '../../servers/tools.ts';
import { WritePause } from '../../servers/write-pause.ts';
import { demote } from './clients.ts';
import { keepRole, saveRole } from './keep-role.ts';

/** Once Sentinel fails over, the old primary loses what it takes. If we are killed, its clients can leave meanwhile. */
export const pauseMs = 30_000;
const catchUpMs = 10_000;
export const failoverMs = 15_000;
/** TILT lasts 30 s. Source: sentinel.c, `SENTINEL_TILT_PERIOD`. */
export const tiltMs = 30_000 + failoverMs;
const answerMs = 5000;
/** Sentinels announce a new primary to each other at once, and again every two seconds. */
const agreeMs = 3000;
/** Sentinel asks a replica for INFO every ten seconds. Between these ages of its answer, the next one is near. */
const [checkNearMs, checkOverMs] = [5000, 12_000];
/** One Sentinel sees a new role after one such period, and can then speak for the others after a second one. */
const settleMs = 2 * checkOverMs;
const everyMs = 50;

/**
 * Fails over without losing a write, and without two primaries that accept writes. `connected` has sentences if the
 * old primary keeps its clients, or can't save its role.
 */
export async function relieve(
  sentinel: RunServer,
  name: string,
  from: string,
  tools: Tools,
): Promise<{ to: string; connected: string }> {
  const peers = await peersOf(sentinel, name, tools);
  await untilActive(sentinel, tools);
  await untilSettled(sentinel, peers, name, tools);
  // After every other wait, because a replica can be cut off meanwhile.
  await refuseCutOff(sentinel, name, from, tools);
  const old = await tools.server(from);
  await using pause = await WritePause.hold(old);
  if (pause === null)
    throw runErrors.notPossible({
      why: `${from} refuses CLIENT PAUSE, so a failover would lose its last writes`,
      instead: 'Set REDIS_ADMIN_URL to the URL of an administrator. Then: rediscue run resume',
    });
  let isOnlyPrimary = true;
  try {
    if (!(await until(() => hasCopies(old), catchUpMs, tools)))
      throw runErrors.notPossible({
        why: `not every replica received all writes within ${catchUpMs / 1000} s, so ${from} is still the primary`,
        instead: null,
      });
    isOnlyPrimary = false;
    const to = await failOver(sentinel, name, from, tools, () => pause.outlastUs(pauseMs)).catch(async (error) => {
      // Without the signal, because an interruption needs this answer, too.
      const primaries = await sentinel.connection
        .call(['SENTINEL', 'MASTERS'], { timeoutMs: answerMs })
        .catch(() => null);
      isOnlyPrimary = primaries !== null && !hasStarted(primaries, name, from);
      throw error;
    });
    // A client that asks another Sentinel must not be sent back to the old primary.
    await until(() => allKnow(peers, name, from), agreeMs, tools);
    await keepPromoted(to, from, tools);
    const connected = await follow(from, to, tools);
    isOnlyPrimary = true;
    return { to, connected };
  } finally {
    // If we are interrupted meanwhile, the pause lasts until Sentinel has made it a replica.
    if (!isOnlyPrimary) pause.leave();
  }
}

/** Takes back what `mayDemote` describes. Sentinel must name the new primary, and the old one take no writes. */
async function keepPromoted(to: string, old: string, tools: Tools): Promise<void> {
  // If it doesn't answer us, it may still answer the app.
  if ((await steadily(to, tools, primaryOf).catch(() => null)) !== old) return;
  await steadily(to, tools, async (server) => {
    await server.call('REPLICAOF', 'NO', 'ONE');
    await keepRole(server, { ...tools, folder: '' });
  });
}

/** Says that the server that Sentinel names is a replica. Null if it is a primary, or doesn't answer. */
export async function lostRole(primary: string, tools: Tools): Promise<string | null> {
  const source = await steadily(primary, tools, primaryOf).catch(() => null);
  return (
    source &&
    `Sentinel names ${primary} as the primary, but it copies ${source}, and refuses writes. ` +
      'This prints the way on: rediscue diagnose'
  );
}

/**
 * Makes the old primary a replica. Sentinel would do it too, but only after writes continue. It leaves a server alone
 * that is a replica already, so it doesn't save the new role either. Returns sentences about what didn't work.
 */
async function follow(old: string, to: string, tools: Tools): Promise<string> {
  const connected = await steadily(old, tools, async (server) =>
    (await primaryOf(server)) === to ? '' : demote(server, to),
  );
  const [kept, exposure] = await steadily(old, tools, (server) => saveRole(server, { ...tools, folder: '' }));
  const inImages = [exposure?.unsaved, exposure?.warning].filter(Boolean).join(' ').replace(/\.$/, '');
  return `${kept.text}${connected}${inImages && `. ${inImages}`}`;
}

/** Finishes a failover that Sentinel has made while we were interrupted. */
export async function finish(old: string, to: string, tools: Tools): Promise<string> {
  if (!(await runs(old, tools))) return `${to} is the primary now`;
  if ((await steadily(old, tools, primaryOf)) === to) await keepPromoted(to, old, tools);
  const left = await follow(old, to, tools);
  await (await tools.server(old)).all([['CLIENT', 'UNPAUSE']]);
  return `${to} is the primary now, and ${old} copies it${left}`;
}

/**
 * Sentinel takes the lowest priority, even if that replica is empty or cut off, and all others then copy it. Only among
 * equals does the newest data win.
 */
async function refuseCutOff(sentinel: RunServer, name: string, from: string, tools: Tools): Promise<void> {
  let preferred: string[] = [];
  const isSafe = async () => {
    const able = await candidatesOf(sentinel, name, tools);
    const lowest = able.filter(({ priority }) => able.every((other) => priority <= other.priority));
    preferred = lowest.map(({ address }) => address);
    return lowest.length === 0 || lowest.some(({ linkOk }) => linkOk);
  };
  if (await until(isSafe, catchUpMs, tools)) return;
  throw runErrors.notPossible({
    why: `Sentinel prefers ${preferred.join(' or ')}, which doesn't copy ${from}. A failover would lose data`,
    instead: 'Fix its replication, or set its replica-priority to 0. Find the cause: rediscue diagnose',
  });
}

/** The replicas that Sentinel may choose. What it knows of their links can be ten seconds old, so they are asked. */
export async function candidatesOf(
  sentinel: RunServer,
  name: string,
  tools: Tools,
): Promise<{ address: string; priority: number; linkOk: boolean }[]> {
  const [reply = null] = await sentinel.all([['SENTINEL', 'SLAVES', name]]);
  const able = (parseSentinelReplicas(reply) ?? []).filter((each) => each.downForMs === null && each.priority > 0);
  return Promise.all(
    able.map(async (replica) => {
      const address = addressText(replica);
      const link = await tools
        .server(address)
        .then(async (server) => (await server.info()).get('master_link_status'))
        .catch(() => undefined);
      return { address, priority: replica.priority, linkOk: link === undefined ? replica.linkOk : link === 'up' };
    }),
  );
}

/** Another Sentinel that runs. Null: we can't connect to it. */
type Peer = RunServer | null;

async function peersOf(sentinel: RunServer, name: string, tools: Tools): Promise<Peer[]> {
  const [reply = null] = await sentinel.all([['SENTINEL', 'SENTINELS', name]]);
  const running = (parseSentinelPeers(reply) ?? []).filter(({ flags }) => flags.join() === 'sentinel');
  return Promise.all(running.map((peer) => tools.server(addressText(peer)).catch(() => null)));
}

const ask = async (sentinel: Peer, ...words: string[]): Promise<Reply> =>
  (await sentinel?.connection.call(['SENTINEL', ...words], { timeoutMs: agreeMs }).catch(() => null)) ?? null;

/** Whether none of these Sentinels names the old primary any more. */
async function allKnow(sentinels: readonly Peer[], name: string, old: string): Promise<boolean> {
  const replies = await Promise.all(sentinels.map((each) => ask(each, 'GET-MASTER-ADDR-BY-NAME', name)));
  return replies.map(parseSentinelAddress).every((address) => !address || addressText(address) !== old);
}

/**
 * Whether one of these Sentinels last saw a replica as a primary, as after a failover, and will soon check it again. If
 * it is promoted just then, that Sentinel takes it for a primary that never stepped down, and makes it a replica. The
 * two servers then copy each other. Source: sentinel.c, `+convert-to-slave`.
 */
async function mayDemote(sentinel: RunServer, peers: readonly Peer[], name: string): Promise<boolean> {
  const views = await Promise.all(peers.map((peer) => replicasSeenBy(peer, name)));
  const isCheckNear = ({ isPrimary, checkedMs }: SeenReplica) =>
    isPrimary && checkedMs > checkNearMs && checkedMs < checkOverMs;
  if (views.some((replicas) => replicas?.some(isCheckNear))) return true;
  if (!views.includes(null)) return false;
  // One that doesn't say has seen every role that is older than its period.
  const own = (await replicasSeenBy(sentinel, name)) ?? [];
  return own.some(({ isPrimary, checkedMs, roleMs }) => checkedMs < checkOverMs && (isPrimary || roleMs < checkOverMs));
}

/** A server that a Sentinel lists as a replica: its role at the last check, and the ages of that check and role. */
interface SeenReplica {
  isPrimary: boolean;
  checkedMs: number;
  roleMs: number;
}

/** Null after an error, or without an answer. */
async function replicasSeenBy(sentinel: Peer, name: string): Promise<SeenReplica[] | null> {
  const reply = await ask(sentinel, 'SLAVES', name);
  if (!Array.isArray(reply)) return null;
  return reply.map(namedFields).map((fields) => ({
    isPrimary: /^(master|primary)$/.test(text(fields?.get('role-reported')) ?? ''),
    checkedMs: Number(text(fields?.get('info-refresh')) ?? Number.NaN),
    roleMs: Number(text(fields?.get('role-reported-time')) ?? Number.NaN),
  }));
}

async function untilSettled(sentinel: RunServer, peers: readonly Peer[], name: string, tools: Tools): Promise<void> {
  const isSettled = async () => !(await mayDemote(sentinel, peers, name));
  if (await isSettled()) return;
  tools.progress(`waiting up to ${settleMs / 1000} s until every Sentinel knows the roles of the servers`);
  if (await until(isSettled, settleMs, tools)) return;
  throw runErrors.notPossible({
    why: `a Sentinel may still take a replica of ${name} for a primary, and would demote it right after a failover`,
    instead: 'rediscue diagnose',
  });
}

/** All connected replicas have every write. */
async function hasCopies(primary: RunServer): Promise<boolean> {
  const info = await primary.info();
  const offset = infoNumber(info, 'master_repl_offset');
  if (offset === undefined) return false;
  const online = parseInfoReplicas(info).filter(({ state }) => state === 'online').length;
  const offsets = [...info].flatMap(([field, value]) =>
    /^slave\d+$/.test(field) ? Number(/offset=(\d+)/.exec(value)?.[1]) : [],
  );
  // Pings for replicas move the offset, too.
  return online > 0 && offsets.every((each) => each >= offset);
}

/** After its process stood still, a Sentinel accepts a request for a failover, but only starts it 30 s later. */
const isTilted = async (sentinel: RunServer): Promise<boolean> => (await sentinel.info()).get('sentinel_tilt') === '1';

export async function untilActive(sentinel: RunServer, tools: Tools): Promise<void> {
  if (!(await isTilted(sentinel))) return;
  tools.progress(`waiting up to 30 s for Sentinel ${sentinel.name}, which has paused failovers (TILT)`);
  if (!(await until(async () => !(await isTilted(sentinel)), tiltMs, tools))) throw tilted(sentinel);
}

/** Whether it has started a failover, or finished one. One reply says both, so none can finish in between. */
export function hasStarted(primaries: Reply, name: string, from: string): boolean {
  const primary = parseSentinelPrimaries(primaries)?.find((each) => each.name === name);
  return primary !== undefined && (primary.flags.includes('failover_in_progress') || addressText(primary) !== from);
}

/** Asks for a failover, and again if Sentinel aborts it. Returns the new primary. `meanwhile` runs while it waits. */
export async function failOver(
  sentinel: RunServer,
  name: string,
  from: string,
  tools: Tools,
  meanwhile = async () => {},
): Promise<string> {
  let end = performance.now() + catchUpMs;
  const granted = new Set<number>();
  // Each reason for more time counts once.
  const grant = (ms: number) => {
    if (!granted.has(ms)) end = Math.max(end, performance.now() + ms);
    granted.add(ms);
  };
  for (;;) {
    const now = await currentPrimary(sentinel, name);
    if (now !== from) return now;
    await meanwhile();
    const isInTilt = await isTilted(sentinel);
    if (isInTilt) grant(tiltMs);
    if (performance.now() > end) throw isInTilt ? tilted(sentinel) : noReplica(from);
    const isStarted = hasStarted(await sentinel.call('SENTINEL', 'MASTERS'), name, from);
    if (isStarted || (!isInTilt && (await isAccepted(sentinel, name)))) grant(failoverMs);
    await sleep(everyMs, undefined, { signal: tools.signal });
  }
}

async function isAccepted(sentinel: RunServer, name: string): Promise<boolean> {
  try {
    await sentinel.call('SENTINEL', 'FAILOVER', name);
    return true;
  } catch (error) {
    // It knows its replicas a moment after its start.
    if (/INPROG|NOGOODSLAVE/.test(refusalIn(error))) return false;
    throw error;
  }
}

const tilted = ({ name }: RunServer) =>
  runErrors.notPossible({
    why: `Sentinel ${name} has paused failovers (TILT): its clock jumps, or its machine is overloaded`,
    instead: 'rediscue diagnose',
  });

const noReplica = (primary: string) =>
  runErrors.notPossible({ why: `Sentinel found no replica that can replace ${primary}`, instead: null });
