import { isIP } from 'node:net';
import { z } from 'zod';
import { addressText } from '../../../common/network/address.ts';
import { until } from '../../../common/time/wait.ts';
import { parseInfo, parseInfoReplicas } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { clientsLeftOn } from '../../harms/readonly.ts';
import { type Exposure, withExposure } from '../../passwords/files/hide-secrets.ts';
import { defineOperation, losesNothing, type Result } from '../../plan/operation.ts';
import { noteStart } from '../../saving/arguments.ts';
import { bothOrNeither, rolesIn, writeRole } from '../../saving/mounted-role.ts';
import type { SavingResult } from '../../saving/save.ts';
import { redisCli } from '../../servers/by-hand.ts';
import { hasHistoryOf, hostAndPort, leadsTo, primaryOf } from '../../servers/role.ts';
import type { RunServer } from '../../servers/server.ts';
import { steadily } from '../../servers/steadily.ts';
import { openTools, type Tools } from '../../servers/tools.ts';
import { leaseMs, WritePause } from '../../servers/write-pause.ts';
import { lockOutByUndo } from './app-login.ts';
import { demote, disconnectByHand, disconnectClients } from './clients.ts';
import { isHalfSaved, markSaving, repairHalfSaved, savingRoles, unmarkSaving } from './half-saved.ts';
import { requireSavedUndo, saveRole } from './keep-role.ts';

const Input = z.object({
  from: z.string(),
  to: z.string(),
  /** What the replica calls `from` now, and the address under which the primary lists `to`. */
  called: z.object({ from: z.string(), to: z.string() }).exactOptional(),
  /** The user accepts that the new primary lacks keys. */
  mayDelete: z.literal(true).exactOptional(),
});

/** How long the primary pauses writes for a replica that lags. Then it continues as if nothing had happened. */
const pauseMs = 10_000;
/** How long the primary may take to connect to a replica that has all writes. */
const handoverMs = 5000;
/** A request that is already on its way arrives within this time. */
const lateMs = 500;

/**
 * A running primary and its replica exchange their roles. The primary itself does it: it stops writes, waits until the
 * replica has them all, and becomes a replica before the other becomes the primary.
 */
export const failOver = defineOperation('fail-over', Input, {
  describe: ({ from, to, called }) => ({
    title: `Make ${to} the primary instead of ${from}`,
    changes: [{ what: 'primary', from, to }],
    effect: 'disruptive',
    undo: `Make ${from} the primary again`,
    commands: [
      redisCli(from, 'FAILOVER', 'TO', ...hostAndPort(called?.to ?? to), 'TIMEOUT', String(pauseMs)),
      ...disconnectByHand(from),
    ],
    seconds: 2,
  }),
  // Writes pause until the replica has them all.
  loses: losesNothing,
  foresee: async ({ from, to }, tools, way) => (way === 'undo' ? lockOutByUndo(from, to, tools) : []),
  observe: async ({ from, to }, tools) => {
    await settled(from, tools);
    const [old, next] = [await primaryOf(await tools.server(from)), await primaryOf(await tools.server(to))];
    if (next === null && old !== null) return { is: 'after' };
    if (old === null && next !== null) {
      const replica = await tools.server(to);
      const isLinked = (await replica.info()).get('master_link_status') === 'up';
      const isElsewhere = next !== from && isLinked && !(await hasHistoryOf(replica, await tools.server(from)));
      return isElsewhere ? { is: 'changed', what: `${to} copies ${next} now` } : { is: 'before' };
    }
    // Nobody else has changed this, and the step repairs it in both directions.
    if (await isHalfSaved(from, to, tools)) return { is: 'before' };
    return {
      is: 'changed',
      what: old === null ? `${from} and ${to} are both primaries now` : `neither ${from} nor ${to} is the primary now`,
    };
  },
  // The roles may have been exchanged, and not be saved yet.
  isRepeatable: true,
  do: ({ from, to, called }, tools) => exchange(from, to, tools, called && to),
  undo: async ({ from, to, called }, tools) => {
    const result = await exchange(to, from, tools, called?.from);
    return requireSavedUndo({ ...result, failure: await clientsLeftOn(to, tools) }, tools);
  },
});

/** Makes a primary and its replica exchange their roles, and saves them. `called`: what `from` calls `to` then. */
export async function exchange(from: string, to: string, tools: Tools, called?: string): Promise<Result> {
  const [old, next] = [await tools.server(from), await tools.server(to)];
  const { roleFile: replicaFile } = await noteStart(old, tools.folder);
  const { roleFile: primaryFile } = await noteStart(next, tools.folder);
  const repaired = await repairHalfSaved(from, to, tools);
  const restoreRoles = rolesIn([primaryFile, replicaFile]);
  let address: string | null;
  let connected: string;
  let pause: WritePause | null = null;
  try {
    if ((await primaryOf(next)) !== null) {
      await until(async () => isSynced(old, next, await listedAs(old, next, tools)), pauseMs, tools);
      const listed = await listedAs(old, next, tools);
      // If we are killed after FAILOVER, the old primary must not restart as a second one.
      if (replicaFile && primaryFile) {
        markSaving(to, tools.folder);
        writeRole(replicaFile, hostAndPort(listed).join(' '), tools.folder);
      }
      // The pause of FAILOVER ends before we can disconnect the clients, and their writes would get READONLY. Since 7.0
      // this one outlasts it.
      pause = await WritePause.hold(old);
      await handOver(from, listed, tools);
      await abortIfStuck(from, to, tools);
    }
    if ((await primaryOf(next)) !== null)
      throw runErrors.notPossible({
        why: `${to} didn't receive all writes within ${pauseMs / 1000} s, so ${from} is still the primary`,
        instead: null,
      });
    address = await steadily(from, tools, primaryOf);
    if (address === null)
      throw runErrors.notPossible({ why: `${from} and ${to} are both primaries now`, instead: null });
    connected = await steadily(from, tools, disconnectClients);
  } catch (error) {
    if (tools.signal.aborted) await leaveOnePrimary(from, to, tools);
    if (replicaFile && (await hasNotFailedOver(old, next)) && restoreRoles().length > 0) unmarkSaving(tools.folder);
    throw error;
  } finally {
    pause?.leave();
    // Also the pause of a killed run. Without the signal, because an interruption must end it, too.
    await old.connection.call(['CLIENT', 'UNPAUSE'], { timeoutMs: 1000 }).catch(() => undefined);
  }
  const done = `${to} is the primary now, and ${from} copies it`;
  // A role is saved even if an image would get its password.
  const exposures: (Exposure | null)[] = [];
  const keep = async (name: string) => {
    const [saved, exposure] = await steadily(name, tools, (server) => saveRole(server, tools));
    exposures.push(exposure);
    return saved;
  };
  const kept: Result[] = [];
  const pair = { primaryFile, replicaFile, primary: hostAndPort(address).join(' ') };
  const saveBoth = async () => {
    const ofOld = await keep(from).catch(async (error: unknown) => {
      // The old primary may have died. A restart must not make the new one copy its stale data.
      await keep(to);
      throw error;
    });
    kept.push(await keep(to), ofOld);
    return kept.every(({ unsaved }) => !unsaved);
  };
  const [putBack] = await savingRoles(to, tools.folder, () =>
    bothOrNeither(pair, tools.folder, saveBoth, restoreRoles),
  );
  // An address may be another container's by now.
  const isName = called !== undefined && isIP(hostAndPort(called)[0] ?? '') === 0;
  if (isName && (await leadsTo(called, await tools.server(to), tools))) {
    await callPrimary(from, called, tools);
    if (putBack === undefined) kept[1] = await keep(from);
  }
  if (putBack !== undefined) {
    const primary = hostAndPort((await steadily(from, tools, primaryOf)) ?? address).join(' ');
    const unsaved =
      `A restart undoes this: only one of the two roles could be saved, so ${putBack} keeps its old one too. ` +
      `Remove \`replicaof\` from ${primaryFile ?? `the configuration of ${to}`}, ` +
      `and add \`replicaof ${primary}\` to ${replicaFile ?? `the configuration of ${from}`}.`;
    return exposures.reduce<SavingResult>(withExposure, { text: `${done}${connected}`, unsaved, warning: repaired });
  }
  const joined = (part: 'unsaved' | 'warning') => kept.flatMap((each) => each[part] ?? []).join(' ') || null;
  return exposures.reduce<SavingResult>(withExposure, {
    text: `${done}${kept.find(({ text }) => text !== '')?.text ?? ''}${connected}`,
    unsaved: joined('unsaved'),
    warning: [repaired, joined('warning')].filter(Boolean).join(' ') || null,
  });
}

/** The pause of FAILOVER would outlast us by its whole timeout, so a replica that lags gets several short ones. */
async function handOver(from: string, listed: string, tools: Tools): Promise<void> {
  const isHandedOver = async () => {
    await (await tools.server(from)).call('FAILOVER', 'TO', ...hostAndPort(listed), 'TIMEOUT', String(leaseMs));
    await settled(from, tools);
    return (await steadily(from, tools, primaryOf)) !== null;
  };
  await until(isHandedOver, pauseMs - leaseMs, tools);
}

/** Both still have their old roles, and no failover is under way. It asks without the signal, which may be aborted. */
async function hasNotFailedOver(old: RunServer, next: RunServer): Promise<boolean> {
  const [own, other] = await Promise.all(
    [old, next].map(({ connection }) =>
      connection.call(['INFO', 'replication'], { timeoutMs: 1000 }).then(parseInfo, () => null),
    ),
  );
  const isPrimary = own?.get('role') === 'master' && own.get('master_failover_state') === 'no-failover';
  return isPrimary && other?.get('role') !== 'master';
}

/** FAILOVER takes only the address under which the primary lists its replica. */
async function listedAs(primary: RunServer, replica: RunServer, tools: Tools): Promise<string> {
  const listed = parseInfoReplicas(await primary.info()).map(addressText);
  if (listed.includes(replica.name)) return replica.name;
  for (const address of listed) if (await leadsTo(address, replica, tools)) return address;
  return replica.name;
}

/** Gives a replica another name for the same primary. It keeps the address if that name doesn't work. */
async function callPrimary(replica: string, name: string, tools: Tools): Promise<void> {
  const address = await steadily(replica, tools, primaryOf);
  if (address === null || address === name) return;
  const isLinked = () =>
    steadily(replica, tools, async (server) => (await server.info()).get('master_link_status') === 'up');
  const follow = (primary: string) =>
    steadily(replica, tools, (server) => server.all([['REPLICAOF', ...hostAndPort(primary)]]));
  await until(isLinked, handoverMs, tools);
  await follow(name);
  if (!(await until(isLinked, pauseMs, tools))) await follow(address);
}

/** A replica knows before its primary that a full sync is over, and the primary refuses FAILOVER until then. */
async function isSynced(primary: RunServer, replica: RunServer, address: string): Promise<boolean> {
  if ((await replica.info()).get('master_link_status') !== 'up') return false;
  const listed = parseInfoReplicas(await primary.info()).find((each) => addressText(each) === address);
  // If the primary knows it by another address, waiting doesn't help, and FAILOVER says so.
  return listed === undefined || listed.state === 'online';
}

/** People press Ctrl-C when a failover is stuck, and it would stay so. */
async function leaveOnePrimary(from: string, to: string, interrupted: Tools): Promise<void> {
  await using tools = openTools({ ...interrupted, signal: AbortSignal.timeout(2 * pauseMs) });
  await settled(from, tools);
  await abortIfStuck(from, to, tools);
}

/**
 * The TIMEOUT of FAILOVER only limits the wait for the replica. A primary that can't log in to it afterwards tries
 * forever, and no server takes writes meanwhile.
 */
async function abortIfStuck(from: string, to: string, tools: Tools): Promise<void> {
  const old = await tools.server(from);
  const isPromoted = async () => (await steadily(to, tools, primaryOf)) === null;
  if ((await old.info()).get('master_failover_state') !== 'failover-in-progress' || (await isPromoted())) return;
  const address = await primaryOf(old);
  // The replica may take over at this very moment, so writes wait until that is known.
  await old.all([
    ['CLIENT', 'PAUSE', String(leaseMs), 'WRITE'],
    ['FAILOVER', 'ABORT'],
  ]);
  if (!(await until(isPromoted, lateMs, tools)))
    throw runErrors.notPossible({
      why:
        `${from} can't connect to ${to} as a replica, so it stays the primary. Check its log, and its ` +
        '`masteruser`, `masterauth` and `tls-replication`',
      instead: null,
    });
  await demote(old, address ?? to);
}

/** Waits until no failover is going on, or one is stuck: the old primary knows how it ended. */
async function settled(primary: string, tools: Tools): Promise<void> {
  const state = () => steadily(primary, tools, async (server) => (await server.info()).get('master_failover_state'));
  await until(async () => (await state()) !== 'waiting-for-sync', pauseMs * 2, tools);
  await until(async () => (await state()) === 'no-failover', handoverMs, tools);
}
