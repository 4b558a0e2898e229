import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { eventually, startServer, World } from '../../../../testbed/index.ts';
import { createLocks, LockLostError, LockTakenError } from '../../src/blocks/locks.ts';
import { RedisUnavailable } from '../../src/breaker/index.ts';
import { adapterOf } from '../../src/clients/index.ts';
import { ask, openClient, openers } from './clients.ts';

const world = new World();
afterAll(() => world.end());

test.each(openers)('%s: one owner at a time', async (_, open) => {
  const server = await startServer(world);
  const locks = [1, 2, 3].map(() => createLocks(open(world, server.port), { wait: '1m' }));
  const name = 'a "\n{}';
  let owners = 0;
  const fences: (number | null)[] = [];
  await Promise.all(
    [...locks, ...locks].map((each) =>
      each.run(name, async ({ fence, isHeld }) => {
        owners += 1;
        expect([owners, isHeld]).toEqual([1, true]);
        await new Promise((resolve) => setTimeout(resolve, 10));
        fences.push(fence);
        owners -= 1;
      }),
    ),
  );
  expect(fences).toEqual(fences.toSorted((one, other) => Number(one) - Number(other)));
  expect(new Set(fences).size).toBe(6);
  const lock = await locks[0]?.acquire(name);
  await expect(locks[1]?.acquire(name, { wait: 0 })).rejects.toThrow(LockTakenError);
  expect([await lock?.release(), await lock?.release(), lock?.isHeld, lock?.signal.aborted]).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

test('is renewed, and says when it was lost', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const locks = createLocks(redis);
  const lock = await locks.acquire('a', { ttl: 6000 });
  const expires = async () => Number(await ask(redis, 'PTTL', 'lock:{a}'));
  let lowest = await expires();
  await eventually('it was renewed', async () => {
    const now = await expires();
    lowest = Math.min(lowest, now);
    return now > lowest + 100;
  });
  // Another program has deleted the lock, and somebody else has it now.
  await ask(redis, 'DEL', 'lock:{a}');
  const second = await locks.acquire('a');
  await eventually('the loss is noticed', () => lock.signal.aborted);
  expect(lock.signal.reason).toBeInstanceOf(LockLostError);
  expect([lock.isHeld, await lock.release()]).toEqual([false, false]);
  expect(Number(second.fence)).toBeGreaterThan(Number(lock.fence));
  expect(await second.release()).toBe(true);
});

test('without Redis, it fails, or runs unlocked and says so', async () => {
  const server = await startServer(world);
  const locks = createLocks(openClient(world, server.port));
  const lock = await locks.acquire('a', { ttl: 300 });
  await server.stop();
  await eventually('the lock is lost after its TTL', () => lock.signal.aborted);
  await expect(locks.acquire('a')).rejects.toThrow(RedisUnavailable);
  const state = await locks.run('a', ({ isHeld, fence, signal }) => ({ isHeld, fence, isAborted: signal.aborted }), {
    withoutRedis: 'run',
  });
  expect(state).toEqual({ isHeld: false, fence: null, isAborted: false });
});

test.each(openers)('%s: run fails if the lock was lost, and says what became of the work', async (_, open) => {
  const server = await startServer(world);
  const locks = createLocks(open(world, server.port), { ttl: '1h' });
  const lose = () => server.call('SET', 'lock:{a}', 'another process', 'PX', '60000');
  const outcome = async (work: Parameters<typeof locks.run>[1]) => {
    await server.call('DEL', 'lock:{a}');
    return locks.run('a', work).catch((error) => error);
  };
  // Only the release can notice this, as after a failover to a replica that was behind.
  const finished = await outcome(() => lose().then(() => 'done'));
  expect(finished).toBeInstanceOf(LockLostError);
  expect(finished).toMatchObject({ work: 'finished', result: 'done' });
  expect(String(await server.call('GET', 'lock:{a}'))).toBe('another process');
  const cause = new Error('the database is down');
  const failed = await outcome(() => lose().then(() => Promise.reject(cause)));
  expect(failed).toMatchObject({ name: 'LockLostError', work: 'failed', cause });
  expect(await outcome(() => Promise.reject(cause))).toBe(cause);
  expect(await outcome((lock) => lock.release())).toBe(true);
  // Redis is away at the release, but the lock was ours all the time.
  expect(await outcome(() => server.stop().then(() => 'done'))).toBe('done');
});

test('after a pause of the process, the signal is aborted before any timer runs', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const locks = createLocks(redis, { ttl: '1h' });
  const now = performance.now.bind(performance);
  let pausedMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + pausedMs);
  onTestFinished(() => clock.mockRestore());
  const pause = () => {
    pausedMs += 3_600_000;
  };
  const stopped = locks.run('a', ({ signal }) => {
    pause();
    signal.throwIfAborted();
  });
  await expect(stopped).rejects.toMatchObject({ work: 'failed', cause: expect.any(LockLostError) });
  const ignored = locks.run('b', ({ signal }) => {
    pause();
    return signal.aborted;
  });
  await expect(ignored).rejects.toMatchObject({ work: 'finished', result: true });
  const work = vi.fn();
  // The pause comes between the request for the lock and its answer.
  adapterOf(redis).around((words, send) => (words.includes('lock:{c}:fence') ? send().finally(pause) : send()));
  const late = locks.run('c', work);
  await expect(late).rejects.toMatchObject({ work: 'not-started' });
  expect(work).not.toHaveBeenCalled();
  await eventually('all are free', async () => (await server.call('EXISTS', 'lock:{a}', 'lock:{b}', 'lock:{c}')) === 0);
});
