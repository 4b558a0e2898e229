import { bestReplica } from '../decide/replicated.ts';
import type { DesiredState } from '../stack.ts';
import { write } from './journal.ts';
import type { Leadership } from './leadership.ts';
import type { Members } from './members.ts';
import { promote } from './promotion.ts';
import { type NodeAnswer, readNode } from './questions.ts';
import type { Watch } from './watch.ts';

/** Writes are paused no longer than this. Then the old primary continues as if nothing had happened. */
const pauseMs = 2000;
/** A healthy node answers within this time. */
const answerMs = 500;
/** A request that cannot be fulfilled for this long is dropped: a late failover would surprise people. */
const staleMs = 60_000;
/** A replica that is busy, or has just connected, may be ready in a moment. Until then the request is not refused. */
const patienceMs = 5000;

/** Carries out a user's request for a failover, or says why it cannot. The request is answered either way. */
export async function fulfil(
  { to, request }: NonNullable<DesiredState['failover']>,
  members: Members,
  leadership: Leadership,
): Promise<void> {
  const ageMs = Date.now() - Date.parse(request);
  const before = leadership.current?.name;
  // When another node is the primary, the request is done, even if some member refused to follow. Without an answer,
  // the failover would be repeated.
  const onError = (error: unknown) => {
    // Nothing has changed: the next check tries again.
    if (leadership.current?.name === before) throw error;
    return null;
  };
  let why: string | null = ageMs > staleMs ? 'the request is too old' : null;
  if (why === null) {
    const pair = await choose(to, members, leadership);
    if (typeof pair === 'string' && to !== before && ageMs < patienceMs) return;
    why = typeof pair === 'string' ? pair : await relieve(pair, members, leadership).catch(onError);
  }
  if (why !== null)
    write(members.layout.journal, {
      event: 'failover-undone',
      member: leadership.current?.name ?? null,
      text: `no failover: ${why}`,
    });
  // Last, because the user who waits for the answer then reads the result in the journal.
  leadership.answer(request);
}

/** A planned failover to the best replica. Returns the reason when it is not possible now. */
export async function handOver(members: Members, leadership: Leadership): Promise<string | null> {
  const pair = await choose(null, members, leadership);
  return typeof pair === 'string' ? pair : relieve(pair, members, leadership);
}

interface Pair {
  primary: Watch<NodeAnswer>;
  successor: Watch<NodeAnswer>;
}

/** The primary and its successor: the named node, or else the best one. Returns a text when there is none. */
async function choose(to: string | null, members: Members, { current }: Leadership): Promise<Pair | string> {
  // The user may have seen a newer state than our last answers show.
  await Promise.all(members.nodes.map((node) => node.askNow(answerMs)));
  const primary = members.nodes.find(({ member }) => member.name === current?.name);
  if (current === null || primary?.answer?.replication?.role !== 'primary') return 'no node accepts writes now';
  if (to === current.name) return `${to} is already the primary`;
  const view = { ...members.view(), leader: current };
  const best = bestReplica(
    to === null ? view : { ...view, nodes: view.nodes.filter(({ name }) => name === to) },
    current,
  );
  const successor = members.nodes.find(({ member }) => member.name === best?.name);
  if (successor !== undefined) return { primary, successor };
  return to === null ? 'no replica is ready to become the primary' : `${to} can't become the primary now`;
}

/**
 * Fails over without losing a write. The primary pauses writes until its successor has all of them. Then the successor
 * becomes the primary, and the old primary disconnects its clients. When that is not possible, it restores the old
 * state and returns the reason.
 */
async function relieve({ primary, successor }: Pair, members: Members, leadership: Leadership): Promise<string | null> {
  const started = performance.now();
  await primary.talk.send('CLIENT', 'PAUSE', String(pauseMs), 'WRITE');
  try {
    if (!(await hasCaughtUp(successor, primary, started + pauseMs / 2)))
      return `${successor.member.name} didn't receive all writes within ${pauseMs / 2} ms`;
    await promote(successor, members, leadership, primary);
    return null;
  } finally {
    const text =
      `${successor.member.name} is now the primary (planned failover, writes paused ` +
      `${Math.round(performance.now() - started)} ms)`;
    if (leadership.current?.name === successor.member.name)
      write(members.layout.journal, { event: 'primary-changed', member: successor.member.name, text });
    // When the primary cannot be asked any more, the pause ends by itself.
    await primary.talk.send('CLIENT', 'UNPAUSE').catch(() => undefined);
  }
}

async function hasCaughtUp(successor: Watch<NodeAnswer>, primary: Watch<NodeAnswer>, until: number): Promise<boolean> {
  const goal = await offsetOf(primary);
  while (goal !== null && performance.now() < until) if (((await offsetOf(successor)) ?? -1) >= goal) return true;
  return false;
}

const offsetOf = async ({ talk }: Watch<NodeAnswer>): Promise<number | null> =>
  readNode([await talk.send('INFO', 'replication')])?.replication?.offset ?? null;
