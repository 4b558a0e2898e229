import { expect, test, vi } from 'vitest';
import { runErrors } from '../../contract/errors.ts';
import type { Tools } from '../../servers/tools.ts';
import { sentinelFailover } from './sentinel-failover.ts';

interface Faults {
  /** From and until when the Sentinel is in TILT, in ms. */
  tilt?: [number, number];
  /** How many failovers it aborts. */
  aborts?: number;
  hasReplica?: boolean;
  /** What a second Sentinel answers: that it has just seen the replica as a primary, or an error. */
  peer?: 'outdated' | 'refuses';
  /** When the replica got its role. */
  replicaSince?: number;
  /** A second Sentinel makes the promoted server a replica again. */
  demotes?: boolean;
}

/** Each round of questions takes this long. */
const roundMs = 4000;

/** A primary on port 1, and a Sentinel that needs one round outside TILT to promote the replica on port 2. */
function group({ tilt: [tiltFrom, tiltUntil] = [0, 0], aborts = 0, hasReplica = true, ...faults }: Faults) {
  const seen = { now: 0, pausedAt: Number.NaN, pausedUntil: 0, requests: 0, hadTwoPrimaries: false };
  vi.spyOn(performance, 'now').mockImplementation(() => seen.now);
  let [port, isStarted] = ['1', false];
  /** The port that each replica copies. */
  const sources = new Map([['server:2', '1']]);
  const isTilted = () => seen.now >= tiltFrom && seen.now < tiltUntil;
  const round = () => {
    seen.now += roundMs;
    if (!isStarted || isTilted()) return;
    isStarted = false;
    if (seen.requests <= aborts) return;
    port = '2';
    if (!faults.demotes) sources.delete('server:2');
    seen.hadTwoPrimaries = seen.now > seen.pausedUntil;
  };
  const texts = (words: string[]) => words.map((word) => Buffer.from(word));
  const call = async (command = '', subcommand = '', value = '') => {
    if (subcommand === 'PAUSE') {
      [seen.pausedAt, seen.pausedUntil] = [seen.pausedAt || seen.now, Math.max(seen.pausedUntil, seen.now + +value)];
      return Buffer.from('OK');
    }
    if (subcommand === 'UNPAUSE') seen.pausedUntil = 0;
    if (subcommand === 'FAILOVER') {
      if (!hasReplica) throw runErrors.refused({ server: 'sentinel:3', command, reply: 'NOGOODSLAVE' });
      [isStarted, seen.requests] = [true, seen.requests + 1];
    }
    if (subcommand !== 'MASTERS') return texts(['server', port]);
    const numbers = 'quorum 2 config-epoch 0 num-other-sentinels 2 num-slaves 1 down-after-milliseconds 5000';
    const flags = isStarted ? 'master,failover_in_progress' : 'master';
    return [texts(`name main ip server port ${port} flags ${flags} ${numbers} failover-timeout 60000`.split(' '))];
  };
  const fields = { master_repl_offset: '7', slave0: 'ip=server,port=2,state=online,offset=7,lag=0' };
  const replicasBy = (name: string) => {
    seen.now += roundMs;
    if (name === 'sentinel:4' && faults.peer === 'refuses') throw new Error('NOPERM');
    const [role, roleMs] = [name === 'sentinel:4' ? 'master' : 'slave', seen.now - (faults.replicaSince ?? -60_000)];
    return [texts(`role-reported ${role} role-reported-time ${roleMs} info-refresh 6000`.split(' '))];
  };
  const peers = [texts('name b ip sentinel port 4 runid b flags sentinel last-hello-message 5'.split(' '))];
  const answer = async (name: string, words: string[]) => {
    if (words[0] === 'REPLICAOF' && words[1] === 'NO') sources.delete(name);
    else if (words[0] === 'REPLICAOF') sources.set(name, words[2] ?? '');
    return words[1] === 'SLAVES' && faults.peer ? replicasBy(name) : call(...words);
  };
  const server = (name: string) => ({
    name,
    call: (...words: string[]) => answer(name, words),
    connection: { call: (words: string[]) => answer(name, words) },
    refuseQuotes: async () => undefined,
    refusePlanted: async () => undefined,
    all: async (commands: string[][]) => {
      for (const words of commands) if (words[0] === 'REPLICAOF') await answer(name, words);
      return commands.map(([, subcommand]) => (subcommand === 'SENTINELS' && faults.peer ? peers : null));
    },
    info: async () => {
      if (name === 'sentinel:3') round();
      const role = sources.has(name) && { role: 'slave', master_host: 'server', master_port: sources.get(name) };
      return new Map(Object.entries({ ...fields, ...role, sentinel_tilt: isTilted() ? '1' : '0' }));
    },
  });
  const { signal } = new AbortController();
  const tools = { server: async (name: string) => server(name), signal, progress: () => undefined };
  const input = { sentinel: 'sentinel:3', name: 'main', from: 'server:1', isStopped: false };
  const check = () =>
    sentinelFailover.behaviour.check?.(
      { ...input, isStopped: true } as never,
      tools as unknown as Tools,
      null as never,
    );
  const run = () => sentinelFailover.behaviour.do(input as never, tools as unknown as Tools, null as never);
  return { seen, sources, check, run, done: run() };
}

test('writes continue while a Sentinel is in TILT, and the failover begins afterwards', async () => {
  const { seen, done } = group({ tilt: [0, 30_000] });
  await expect(done).resolves.toMatch(/^server:2 is the primary now/);
  expect(seen.pausedAt).toBeGreaterThanOrEqual(30_000);
});

test('a Sentinel that stays in TILT is named, and nothing is changed', async () => {
  const { seen, done } = group({ tilt: [0, Number.POSITIVE_INFINITY] });
  await expect(done).rejects.toThrow('Sentinel sentinel:3 has paused failovers (TILT)');
  expect(seen).toMatchObject({ pausedAt: Number.NaN, requests: 0 });
});

test('writes stay paused while TILT delays a failover that has begun', async () => {
  const { seen, done } = group({ tilt: [10_000, 40_000] });
  await expect(done).resolves.toMatch(/^server:2 is the primary now/);
  expect(seen).toMatchObject({ requests: 1, hadTwoPrimaries: false });
});

test('a failover that Sentinel aborts is requested again', async () => {
  const { seen, done } = group({ aborts: 1 });
  await expect(done).resolves.toMatch(/^server:2 is the primary now/);
  expect(seen).toMatchObject({ requests: 2, hadTwoPrimaries: false });
});

test('writes continue at once if Sentinel finds no replica', async () => {
  const { seen, done } = group({ hasReplica: false });
  await expect(done).rejects.toThrow('Sentinel found no replica that can replace server:1');
  expect(seen.pausedUntil).toBe(0);
});

test.each([
  ['is old', -60_000, false],
  ['is new', 8000, true],
])("a Sentinel that doesn't answer is waited for only if the replica's role %s", async (_, replicaSince, waits) => {
  const { seen, done } = group({ peer: 'refuses', replicaSince });
  await expect(done).resolves.toMatch(/^server:2 is the primary now/);
  expect(seen.pausedAt >= 20_000).toBe(waits);
});

test('nothing is changed if a Sentinel keeps taking the replica for a primary', async () => {
  const { seen, done } = group({ peer: 'outdated' });
  await expect(done).rejects.toThrow('would demote it');
  expect(seen).toMatchObject({ pausedAt: Number.NaN, requests: 0 });
});

test('a new primary that a Sentinel has demoted is promoted again, and a later demotion fails the check', async () => {
  const { sources, check, run, done } = group({ demotes: true });
  await done;
  expect([...sources]).toEqual([['server:1', '2']]);
  expect(await check()).toBeNull();
  sources.set('server:2', '1');
  expect(await check()).toContain('Sentinel names server:2 as the primary, but it copies server:1');
  // As `run resume` does.
  await run();
  expect([...sources]).toEqual([['server:1', '2']]);
});
