import { describe, expect, test } from 'vitest';
import type { Fault, FaultKind, History, LockSample, Operation, OperationKind } from './history.ts';
import { checkHistory } from './index.ts';
import { readsToLearn } from './sessions.ts';

let count = 0;

/** A call of the app `a` that succeeds within 1 ms, unless `more` says otherwise. */
function call(kind: OperationKind, start: number, more: Partial<Operation> = {}): Operation {
  count += 1;
  const app = more.app ?? 'a';
  return { id: `call-${count}`, app, process: app, kind, key: 'k', start, end: start + 1, outcome: 'ok', ...more };
}

const fault = (kind: FaultKind, start: number, end: number, app: string | null = null): Fault => ({
  kind,
  app,
  start,
  end,
});

const empty: History = {
  operations: [],
  lockSamples: [],
  faults: [],
  storedSessions: [],
  final: { counts: {}, lists: {} },
};

/** The rules that are broken. These histories are too short for a recovery. */
function broken(parts: Partial<History>): string[] {
  const operations = (parts.operations ?? []).toSorted((one, other) => one.start - other.start);
  const rules = checkHistory({ ...empty, ...parts, operations }).map(({ rule }) => rule);
  return rules.filter((rule) => rule !== 'no-recovery');
}

describe.each(['command', 'failing-script', 'update', 'compare-and-set', 'watch'] as const)('a write: %s', (kind) => {
  const check = (outcome: Operation['outcome'], times: number, faults: Fault[] = []): string[] => {
    const write = call(kind, 100, { outcome });
    const final = { counts: { [write.id]: [times] }, lists: { k: Array<string>(times).fill(write.id) } };
    return broken({ operations: [write], faults, final });
  };

  test.each([
    ['ok', 0, ['acknowledged-but-lost']],
    ['ok', 1, []],
    ['ok', 2, ['ran-twice']],
    ['failed', 0, []],
    ['failed', 1, ['failed-but-ran']],
    ['unknown', 0, []],
    ['unknown', 1, []],
    ['unknown', 2, ['ran-twice']],
  ] as const)('%s, and executed %i times', (outcome, times, rules) => {
    expect(check(outcome, times)).toEqual(rules);
  });

  test('may be lost only in a failover that loses data, and only during it', () => {
    expect(check('ok', 0, [fault('lossy-failover', 90, 110)])).toEqual([]);
    const others = [fault('lossy-failover', 102, 110), fault('lossy-failover', 80, 99), fault('failover', 90, 110)];
    expect(check('ok', 0, [...others, fault('kill-server', 90, 110)])).toEqual(['acknowledged-but-lost']);
  });

  test('has no excuse for running twice, or against its error', () => {
    expect(check('failed', 2, [fault('lossy-failover', 90, 110)])).toEqual(['ran-twice', 'failed-but-ran']);
  });
});

test('a transaction runs completely or not at all', () => {
  const one = call('transaction', 0, { outcome: 'unknown' });
  const check = (counts: number[]) => broken({ operations: [one], final: { counts: { [one.id]: counts }, lists: {} } });
  expect([check([1, 1]), check([0, 0])]).toEqual([[], []]);
  expect([check([1, 0]), check([0, 1])]).toEqual([['half-a-transaction'], ['half-a-transaction']]);
});

describe('a state that is returned as current', () => {
  const [first, second] = [call('update', 10), call('update', 20, { end: 30 })];
  const final = { counts: {}, lists: { k: [first.id, second.id] } };
  const check = (start: number, length: number, last: string | null, faults: Fault[] = []) =>
    broken({ operations: [first, second, call('read', start, { result: { list: { length, last } } })], final, faults });

  test('may or may not have a change that is under way', () => {
    expect([check(0, 0, null), check(25, 1, first.id), check(25, 2, second.id)]).toEqual([[], [], []]);
  });

  test('has all acknowledged changes, unless it may come from a former primary', () => {
    expect(check(40, 1, first.id)).toEqual(['wrong-read']);
    expect(check(40, 1, first.id, [fault('failover', 35, 45)])).toEqual([]);
  });

  test('has no change that Redis does not keep', () => {
    expect([check(40, 2, 'other'), check(40, 3, 'other')]).toEqual([['wrong-read'], ['wrong-read']]);
  });

  test('by an update has that update', () => {
    const update = call('update', 0, { result: { list: { length: 0, last: null } } });
    expect(broken({ operations: [update], final: { counts: {}, lists: { k: [update.id] } } })).toEqual(['wrong-read']);
  });
});

describe('locks', () => {
  interface Owner {
    operation: Operation;
    samples: LockSample[];
  }

  function owner(fence: number, from: number, to: number, more: Partial<Operation> = {}, isHeld = true): Owner {
    const operation = call('lock', from - 1, { end: to + 1, ...more });
    const samples = [from, to].map((at) => ({ operation: operation.id, at, fence, isHeld, isAborted: !isHeld }));
    return { operation, samples };
  }
  const check = (owners: Owner[], faults: Fault[] = []) =>
    broken({
      operations: owners.map((one) => one.operation),
      lockSamples: owners.flatMap((one) => one.samples),
      faults,
    });
  const lost = { outcome: 'failed', error: 'LockLostError: The lock was lost.' } as const;

  test('have one holder at a time', () => {
    expect(check([owner(1, 0, 100), owner(2, 101, 200)])).toEqual([]);
    expect(check([owner(1, 0, 100), owner(2, 50, 200, { key: 'other' })])).toEqual([]);
    expect(check([owner(1, 0, 100), owner(2, 50, 200)])).toEqual(['two-holders']);
    expect(check([owner(1, 0, 100, { end: Infinity, outcome: 'unknown' }), owner(2, 50, 60)])).toEqual(['two-holders']);
  });

  test('may have two holders only if Redis has lost one', () => {
    const owners = [owner(1, 0, 100), owner(2, 50, 200)];
    expect(check(owners, [fault('lossy-failover', 0, 40)])).toEqual([]);
    expect(check(owners, [fault('failover', 0, 40), fault('pause-app', 0, 90)])).toEqual(['two-holders']);
  });

  test('give each owner a higher fence, also after Redis has lost one', () => {
    expect(check([owner(2, 0, 100), owner(2, 101, 200)])).toEqual(['fence-order']);
    expect(check([owner(2, 0, 100), owner(1, 101, 200, { start: -10 })])).toEqual(['fence-order']);
    expect(check([owner(2, 0, 100), owner(1, 101, 200)], [fault('lossy-failover', 0, 100)])).toEqual(['fence-order']);
  });

  test('may give a paused process an old fence, if it knows that the lock is lost', () => {
    expect(check([owner(2, 400, 600), owner(1, 500, 500, { start: 0, ...lost }, false)])).toEqual([]);
  });

  test('report a loss in the signal and in the result', () => {
    expect(check([owner(1, 0, 100, {}, false)])).toEqual(['lost-lock-unreported']);
    const silent = owner(1, 0, 100, lost, false);
    for (const sample of silent.samples) sample.isAborted = false;
    expect(check([silent])).toEqual(['lost-lock-unreported']);
    expect(check([owner(1, 0, 100, { ...lost, error: 'RedisUnavailable: away' })])).toEqual(['lost-lock-unreported']);
  });
});

describe('sessions', () => {
  const logout = call('logout', 100, { result: { isHealthy: true } });
  const waitingLogout = call('logout', 100, { outcome: 'failed' });
  const visit = (app: string, start: number, isHealthy = false) =>
    call('visit', start, { app, result: { isAlive: true, isHealthy, trustMs: 30_000 } });
  const stored = (start: number, ...ids: string[]) => ({ start, end: start + 1, ids });
  const reads = (length: number, start: number) =>
    Array.from({ length }, (_, index) =>
      call('read', start + 50 * index, { app: 'b', key: 'state', result: { list: { length: 0, last: null } } }),
    );
  const accepted = ['ended-session-accepted'];

  test('end at once in the process of the logout, also during an outage', () => {
    expect(broken({ operations: [waitingLogout, visit('a', 200)] })).toEqual(accepted);
    expect(broken({ operations: [waitingLogout, visit('a', 50), visit('b', 200, true)] })).toEqual([]);
  });

  test('end at once in all processes that reach Redis', () => {
    expect(broken({ operations: [logout, visit('b', 102, true)] })).toEqual(accepted);
    expect(broken({ operations: [logout, visit('b', 100, true)] })).toEqual([]);
  });

  test('end in a process that is cut off, or has restarted, within its trustMemory', () => {
    const check = (start: number, faults: Fault[] = []) =>
      broken({ operations: [logout, visit('b', start)], faults: [fault('cut-off', 0, 60_000, 'b'), ...faults] });
    expect([check(30_101), check(30_102)]).toEqual([[], accepted]);
    expect(check(30_102, [fault('failover', 90, 110), fault('kill-app', 200, 210, 'b')])).toEqual(accepted);
    expect(check(30_102, [fault('lossy-failover', 90, 110)])).toEqual([]);
  });

  test('are gone from Redis once a logout has succeeded, also during an outage', () => {
    const operations = [call('logout', 100, { result: { isHealthy: false } })];
    const faults = [fault('kill-server', 50, 150), fault('kill-app', 110, 120, 'a')];
    expect(broken({ operations, faults, storedSessions: [stored(300, 'k')] })).toEqual(['ended-session-stored']);
  });

  test('end in the memory of a process that has had time to learn of it', () => {
    const check = (between: Operation[], faults: Fault[] = []) =>
      broken({ operations: [logout, ...between, visit('b', 5000)], faults });
    expect(check(reads(readsToLearn, 200))).toEqual(accepted);
    expect(check(reads(readsToLearn, 200), [fault('cut', 300, 301, 'a')])).toEqual(accepted);
    expect(check(reads(readsToLearn, 200), [fault('cut', 300, 301, 'b')])).toEqual([]);
    expect(check(reads(readsToLearn - 1, 200))).toEqual([]);
    expect(check(reads(readsToLearn, 0))).toEqual([]);
    expect(check(reads(readsToLearn, 200).map((read) => ({ ...read, result: {} })))).toEqual([]);
  });

  test('never come back in Redis', () => {
    const storedSessions = [stored(50, 'k'), stored(200), stored(300, 'k')];
    expect(broken({ operations: [waitingLogout], storedSessions })).toEqual(['ended-session-stored']);
    expect(broken({ operations: [waitingLogout], storedSessions: storedSessions.slice(0, 2) })).toEqual([]);
  });

  test('stay in Redis only while their logout waits, or if Redis has lost it', () => {
    const storedSessions = [stored(300, 'k')];
    const check = (kind: OperationKind, more: Partial<Operation> = {}, faults: Fault[] = []) => {
      const later = [200, 210].map((at) => call(kind, at, { key: 'other', result: { isHealthy: true }, ...more }));
      return broken({ operations: [waitingLogout, ...later], storedSessions, faults });
    };
    expect(broken({ operations: [logout], storedSessions })).toEqual(['ended-session-stored']);
    expect(check('visit')).toEqual(['ended-session-stored']);
    expect(check('logout')).toEqual([]);
    expect(check('visit', { process: 'restarted' })).toEqual([]);
    expect(check('visit', {}, [fault('lossy-failover', 150, 160)])).toEqual([]);
  });

  test('do not disappear without a logout', () => {
    const storedSessions = [stored(50, 'k'), stored(200)];
    expect(broken({ operations: [call('login', 0)], storedSessions })).toEqual(['acknowledged-but-lost']);
  });
});

test('each client and block has to work again after the last fault', () => {
  const others = (['command', 'watch', 'update', 'lock'] as const).map((kind) => call(kind, 200));
  const stuck = (last: Operation): string[] =>
    checkHistory({ ...empty, operations: [...others, last], faults: [fault('cut', 100, 110)] })
      .filter(({ rule }) => rule === 'no-recovery')
      .map(({ text }) => text);
  const expected = ['No visit of a succeeded after the last fault.'];
  expect(stuck(call('visit', 200, { result: { isHealthy: true } }))).toEqual([]);
  expect(stuck(call('visit', 200, { result: { isHealthy: false } }))).toEqual(expected);
  expect(stuck(call('visit', 50, { result: { isHealthy: true } }))).toEqual(expected);
});
