import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../../rediscue/test/stack/soak/random.ts';
import type * as Library from '../../../src/index.ts';
import { type CounterKind, counterKinds, type OperationKind, type Result } from '../checker/history.ts';
import { type HistoryFile, now } from '../history-file.ts';
import type { Commands } from './clients.ts';
import { counterKey, secondField, stateNames, watchedKey } from './keys.ts';

export interface App {
  name: string;
  /** The names of all apps. */
  names: readonly string[];
  library: typeof Library;
  /** The client of the blocks. */
  redis: Library.RedisClient;
  random: Random;
  file: HistoryFile;
  /** Records a call and its outcome. Returns undefined if it fails. */
  record(kind: OperationKind, key: string, call: (id: string) => Promise<Result>): Promise<Result | undefined>;
}

/** One step of a workload. An app repeats it, with pauses. */
export type Step = () => Promise<unknown>;

const increment = `return redis.call('HINCRBY', KEYS[1], ARGV[1], 1)`;
const incrementAndFail = `redis.call('HINCRBY', KEYS[1], ARGV[1], 1) return redis.error_reply(ARGV[2])`;

/** A script's own errors that look like those of a connection or a server. */
const scriptErrors = [
  'ERR reservation timeout',
  'ERR Connection is closed.',
  'ERR upstream said ECONNRESET',
  'BUSY seat 12',
  'LOADING dock 3',
  'READONLY invoice',
];

export function counters({ random, record }: App, commands: Commands): Step {
  const calls: Record<CounterKind, (key: string, id: string) => Promise<unknown>> = {
    command: (key, id) => commands.increment(key, id),
    script: (key, id) => commands.script(increment, key, id),
    transaction: (key, id) => commands.transaction(key, [id, secondField(id)]),
    pipeline: (key, id) => commands.pipeline(key, id),
    'failing-script': (key, id) => {
      const text = random.pick(scriptErrors);
      // Its own error tells the app that the script has run.
      return commands.script(incrementAndFail, key, id, text).catch((error: Error) => {
        if (!error.message.startsWith(text)) throw error;
      });
    },
  };
  return () => {
    const kind = random.pick(counterKinds);
    return record(kind, counterKey(kind), (id) => calls[kind](counterKey(kind), id).then(() => ({})));
  };
}

/** `commands` needs a connection of its own, as WATCH does in any app. */
export const watchedList =
  ({ random, record }: App, commands: Commands): Step =>
  () =>
    record('watch', watchedKey, async (id) => {
      await commands.replace(watchedKey, async (text) => {
        await sleep(random.between(0, 40));
        return JSON.stringify([...JSON.parse(text ?? '[]'), id]);
      });
      return {};
    });

export function states({ library, redis, random, record }: App): { change: Step; read: Step } {
  const all = stateNames.map((name) => ({ name, state: library.createState<string[]>(redis, name) }));
  const resultOf = ({ value = [], isCurrent }: Library.Known<string[]>): Result =>
    isCurrent ? { list: { length: value.length, last: value.at(-1) ?? null } } : {};
  return {
    change: () => {
      const { name, state } = random.pick(all);
      if (random.chance(0.7))
        return record('update', name, (id) => state.update((list = []) => [...list, id]).then(resultOf));
      return record('compare-and-set', name, async (id) => {
        const { version, value = [] } = await state.get();
        if (!(await state.compareAndSet(version, [...value, id]))) throw new Error('It returned false.');
        return {};
      });
    },
    read: () => {
      const { name, state } = random.pick(all);
      return record('read', name, () => state.get().then(resultOf));
    },
  };
}

export function locks({ library, redis, random, file, record }: App): Step {
  const all = library.createLocks(redis, { ttl: 300, wait: 200 });
  const work = async (operation: string, lock: Library.Lock): Promise<Result> => {
    // Some work takes longer than the TTL, and needs renewals.
    for (let left = random.chance(0.1) ? 10 : 2; ; left -= 1) {
      const sample = { operation, at: now(), fence: lock.fence, isHeld: lock.isHeld, isAborted: lock.signal.aborted };
      file.write({ lock: sample });
      if (left === 0 || !sample.isHeld) return {};
      await sleep(40);
    }
  };
  return () => {
    const name = random.pick(['first', 'second']);
    return record('lock', name, (id) => all.run(name, (lock) => work(id, lock)));
  };
}

/** Each app has one login in each such time. So all apps can work out the IDs of new sessions. */
const loginEveryMs = 250;
const cookiesKept = 60;
/** How many logins back the apps keep visiting each other's sessions. */
const revisitedSlots = 16;

/** Run one step at a time: a `set` that is overtaken by a logout of its own process counts as a new login. */
export function sessions({ name, names, library, redis, random, record }: App, trustMs: number): Step {
  const all = library.createSessions<{ views: number }>(redis, { every: 40, trustMemory: trustMs });
  const slotNow = (): number => Math.floor(now() / loginEveryMs);
  const withHealth = (kind: OperationKind, id: string, call: () => Promise<Result>) =>
    record(kind, id, async () => {
      const wasHealthy = library.stateOf(redis).fault === null;
      const result = await call();
      return { ...result, isHealthy: wasHealthy && library.stateOf(redis).fault === null };
    });
  const visitSession = (id: string): Promise<Result | undefined> =>
    withHealth('visit', id, async () => ({ isAlive: (await all.get(id)) !== null, trustMs }));
  let cookies: string[] = [];
  let lastLogin = slotNow();

  return async () => {
    const slot = slotNow();
    if (slot > lastLogin) {
      lastLogin = slot;
      await record('login', `${name}:${slot}`, () => all.set(`${name}:${slot}`, { views: 0 }).then(() => ({})));
    }
    // So each process has copies of sessions that others end, and still gets requests for them when it is cut off.
    const earlier = slot - 1 - Math.floor(random.next() ** 2 * revisitedSlots);
    await Promise.all(names.map((other) => visitSession(`${other}:${earlier}`)));
    const isNew = cookies.length === 0 || random.chance(0.5);
    const id = isNew ? `${random.pick(names)}:${slot - random.pick([1, 2])}` : random.pick(cookies);
    const visit = await visitSession(id);
    if (!visit?.isAlive) return;
    if (!cookies.includes(id)) cookies = [...cookies, id].slice(-cookiesKept);
    if (random.chance(isNew ? 0.1 : 0.5)) await withHealth('logout', id, () => all.destroy(id).then(() => ({})));
    else if (random.chance(0.5)) {
      // The first release has no `update`.
      const method = typeof all.update === 'function' && random.chance(0.5) ? 'update' : 'set';
      await record('change', id, () => all[method](id, { views: slot }).then(() => ({})));
    }
  };
}
