import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError, text } from '../../../redis/index.ts';
import { Disproved } from '../../../stack/acceptance/disproved.ts';
import type { ClientWait } from '../../../stack/contract.ts';
import type { Setup } from './apps/client.ts';
import { Apps } from './apps/index.ts';
import { longestDouble, longestGap } from './reigns.ts';
import { Witness, type WrittenServer } from './witness.ts';

/** Servers with the same data, and the apps that write to them. */
export interface Group {
  servers: readonly WrittenServer[];
  apps: readonly Setup[];
  /** In a cluster, a hash tag of the primary's slots. */
  tag: string;
}

/** What is done to the group while apps write. */
export interface Disturbance<After> {
  strike(): Promise<void>;
  /** A network that is cut, for as long as that lasts. */
  cut?: {
    servers: readonly string[];
    /** The same servers, as a client reaches them that is cut off with them. */
    inside: readonly WrittenServer[];
    /** Ends it. */
    relieve(): Promise<void>;
  };
  /** Waits until all is well again, or for too long. */
  settle(): Promise<After>;
  /** How long servers may take to accept writes again. */
  patienceMs?: number;
}

export interface Measured<After> {
  after: After;
  /** With `performance.now()`. */
  began: number;
  /** The server that accepted writes before. */
  lead: string;
  /** The server that accepts writes in the end. */
  to: string;
  /** Whether a server accepted writes before the network was back. */
  isTakenOver: boolean;
  /** Replicas that should have been cut off still answered. */
  isUncut: boolean;
  outageMs: number;
  clients: ClientWait[];
  acknowledged: number;
  lost: number;
  twoPrimariesMs: number;
  /** Writes that a client lost that was cut off together with the primary. */
  lostInside: number;
}

/** A client that needs longer has given up. */
const usualMs = 25_000;
/** Our keys expire after a minute, or later if servers may take longer: lost writes have to be counted before. */
const expiryOf = (patienceMs: number): number => Math.max(60, Math.ceil((patienceMs * 3) / 1000));
const everyMs = 5;
/** A primary that needs its replicas refuses writes 10 s after it has lost them (`min-replicas-max-lag`). */
const withoutReplicasMs = 15_000;
/** Enough that some writes are in flight when the fault happens. */
const manyWrites = 200;

/**
 * Disturbs a group while clients write to every server, and measures the effect. Throws Disproved when no server takes
 * writes in time, and the reason of `signal`.
 */
export async function measure<After>(
  { servers, apps: setups, tag }: Group,
  { strike, cut, settle, patienceMs = usualMs }: Disturbance<After>,
  signal: AbortSignal,
): Promise<Measured<After>> {
  const witness = (server: WrittenServer) => new Witness(server, tag, expiryOf(patienceMs));
  const witnesses = servers.map(witness);
  const inside = cut?.inside.map(witness) ?? [];
  using apps = new Apps(setups);
  const end = () => Promise.all([...witnesses, ...inside].map((each) => each[Symbol.asyncDispose]()));
  try {
    const before = performance.now();
    if (!(await isWritten(before, witnesses, { least: manyWrites, patienceMs: usualMs, signal })))
      throw noWrites(usualMs);
    await apps.start(signal);
    const isCut = ({ node }: Witness) => cut?.servers.includes(node) === true;
    const lead = newest(witnesses);
    // A zone without the primary should interrupt nothing.
    const isSame = cut !== undefined && !isCut(lead);
    const began = performance.now();
    await strike();
    const cutAt = performance.now();
    if (isSame) await sleep(Math.min(withoutReplicasMs, patienceMs), undefined, { signal });
    const isUncut = isSame && witnesses.some((each) => isCut(each) && each.answered > cutAt);
    const others = witnesses.filter((each) => !isCut(each));
    const isTakenOver = await isWritten(isSame ? performance.now() : began, others, {
      least: 0,
      patienceMs,
      signal,
      isSame,
    });
    if (!isTakenOver && cut === undefined) throw noWrites(patienceMs);
    let clients = isTakenOver ? await apps.recover(signal) : [];
    await cut?.relieve();
    if (!isTakenOver) {
      if (!(await isWritten(performance.now(), witnesses, { least: 0, patienceMs: usualMs, signal, isSame: true })))
        throw noWrites(usualMs);
      clients = await apps.recover(signal);
    }
    const after = await settle();
    await end();
    const last = newest(witnesses);
    const server = servers.find(({ name }) => name === last.node) as WrittenServer;
    const kept = await keptBy(server, [...witnesses, ...inside], signal);
    const lostOf = (all: readonly Witness[]) =>
      all.reduce((sum, each) => sum + Math.max(0, each.acknowledged - (kept.get(each) ?? 0)), 0);
    const reignsOf = ({ node }: Witness) =>
      [...witnesses, ...inside].filter((each) => each.node === node).flatMap(({ reigns }) => reigns);
    return {
      ...{ after, began, lead: lead.node, to: last.node, isTakenOver, isUncut, clients },
      // What apps could write was accepted, too.
      outageMs: Math.min(
        longestGap(witnesses.flatMap(({ reigns }) => reigns)),
        ...clients.map(({ waitedMs }) => waitedMs ?? Infinity),
      ),
      acknowledged: witnesses.reduce((sum, { acknowledged }) => sum + acknowledged, 0),
      lost: lostOf(witnesses),
      lostInside: lostOf(inside),
      twoPrimariesMs: longestDouble(witnesses.map(reignsOf)),
    };
  } finally {
    await end();
  }
}

/** The one whose server took the last write. */
const newest = (witnesses: readonly Witness[]): Witness =>
  witnesses.toSorted((a, b) => (b.reigns.at(-1)?.to ?? 0) - (a.reigns.at(-1)?.to ?? 0))[0] as Witness;

const noWrites = (ms: number) => new Disproved(`no node accepted writes for ${ms / 1000} s`);

interface Waiting {
  /** How many writes it has to have taken. */
  least: number;
  patienceMs: number;
  signal: AbortSignal;
  /** A server that never stopped counts, too. */
  isSame?: boolean;
}

/**
 * Waits until a node takes writes that did not at this time, and has taken this many. Without a replica the same node
 * becomes the primary again. False: none does in time.
 */
async function isWritten(
  began: number,
  witnesses: readonly Witness[],
  { least, patienceMs, signal, isSame = false }: Waiting,
): Promise<boolean> {
  const end = performance.now() + patienceMs;
  // A late answer may come from a node that is dead by now. Only questions asked since then count.
  const leads = ({ reigns }: Witness) =>
    reigns.slice(-1).some(({ from, to }) => (isSame || from > began) && to > began);
  while (!witnesses.some((witness) => leads(witness) && witness.acknowledged > least)) {
    if (performance.now() > end) return false;
    await sleep(everyMs, undefined, { signal });
  }
  return true;
}

/** Each writer counts up in its own key. A server has the writes up to the number that is there. Deletes the keys. */
async function keptBy(
  { name, open }: WrittenServer,
  witnesses: readonly Witness[],
  signal: AbortSignal,
): Promise<Map<Witness, number>> {
  const session = await open(signal);
  const ask = async (...words: string[]) => {
    const reply = await session.ask(...words);
    if (reply instanceof RedisError) throw new Disproved(`${name} refused ${words[0]}: ${reply.text}`);
    return reply;
  };
  try {
    const kept = new Map<Witness, number>();
    for (const witness of witnesses) {
      kept.set(witness, Number(text(await ask('GET', witness.key)) ?? 0));
      await ask('DEL', witness.key);
    }
    return kept;
  } finally {
    session.close();
  }
}
