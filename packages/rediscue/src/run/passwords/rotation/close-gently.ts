import { setTimeout as sleep } from 'node:timers/promises';
import { clientHost } from '../../../common/network/address.ts';
import { until } from '../../../common/time/wait.ts';
import type { RunServer } from '../../servers/server.ts';
import { connectionsOf, highestId, type UserConnection } from '../../servers/user-connections.ts';

/** Between two connections: who tries again over another one should not lose that, too. */
const pauseMs = 5;
const allMs = 10_000;
const everyMs = 25;
/** Sentinels try once a second, and some clients wait longer each time. */
const backMs = 5000;
const firstBackMs = 1500;
/** Some open fewer connections than they had. */
const quietMs = 1000;
const linkMs = 30_000;

export interface Closed {
  /** Hosts that logged in again. */
  back: Set<string>;
  /** Hosts that didn't, so far. */
  away: Set<string>;
}

/**
 * Closes connections of one server and waits until their clients are back: one connection of each client first, so that
 * little happens if it can't log in. `onList` gets who is connected, each time that it looks. `signal` stops it.
 */
export async function closeGently(
  at: RunServer,
  users: readonly string[],
  connections: readonly UserConnection[],
  signal: AbortSignal,
  onList: (connections: readonly UserConnection[]) => void,
): Promise<Closed> {
  const clients = connections.filter(({ kind }) => kind !== 'replica');
  const seen = new Set<string>();
  const first = clients.filter(({ address, name }) => {
    const key = `${clientHost(address)} ${name}`;
    return !seen.has(key) && seen.add(key);
  });
  const rest = clients.filter((each) => !first.includes(each));
  const closed: Closed = { back: new Set(), away: new Set() };
  for (const [wave, withinMs] of [
    [first, firstBackMs],
    [rest, backMs],
  ] as const) {
    const highest = highestId(await connectionsOf(at, users));
    for (const { id } of wave) {
      signal.throwIfAborted();
      await at.call('CLIENT', 'KILL', 'ID', String(id));
      await sleep(Math.min(pauseMs, allMs / wave.length), undefined, { signal });
    }
    const list = async () => {
      const now = await connectionsOf(at, users);
      onList(now);
      return now.filter(({ id }) => id > highest);
    };
    await returned(list, wave, withinMs, closed, signal);
  }
  for (const { id } of connections.filter(({ kind }) => kind === 'replica')) await closeReplica(at, id, signal);
  return closed;
}

const countByHost = (connections: readonly UserConnection[]): Map<string, number> => {
  const counts = new Map<string, number>();
  for (const { address } of connections) {
    const host = clientHost(address);
    counts.set(host, (counts.get(host) ?? 0) + 1);
  }
  return counts;
};

async function returned(
  list: () => Promise<UserConnection[]>,
  wave: readonly UserConnection[],
  withinMs: number,
  { back, away }: Closed,
  signal: AbortSignal,
): Promise<void> {
  const expected = countByHost(wave);
  const end = performance.now() + withinMs;
  let last = '';
  let changedAt = performance.now();
  for (;;) {
    const began = performance.now();
    const now = countByHost(await list());
    for (const host of expected.keys())
      if (now.has(host)) {
        back.add(host);
        away.delete(host);
      } else if (!back.has(host)) away.add(host);
    const text = JSON.stringify([...now]);
    if (text !== last) changedAt = performance.now();
    last = text;
    const isComplete = [...expected].every(([host, count]) => (now.get(host) ?? 0) >= count);
    const isQuiet = expected.keys().every((host) => back.has(host)) && performance.now() - changedAt > quietMs;
    if (isComplete || isQuiet || performance.now() > end) return;
    // A list of thousands of clients takes the server a while.
    await sleep(Math.max(everyMs, 10 * (performance.now() - began)), undefined, { signal });
  }
}

/** One at a time. A server that needs them for its writes (`min-replicas-to-write`) keeps enough. */
async function closeReplica(at: RunServer, id: number, signal: AbortSignal): Promise<void> {
  const online = async () => {
    const info = await at.info();
    return [...info].filter(([name, value]) => /^slave\d+$/.test(name) && value.includes('state=online')).length;
  };
  const before = await online();
  if (before - 1 < Number((await at.setting('min-replicas-to-write')) ?? 0)) return;
  await at.call('CLIENT', 'KILL', 'ID', String(id));
  await until(async () => (await online()) >= before, linkMs, { signal, everyMs });
}
