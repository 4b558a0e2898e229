import { expect, test } from 'vitest';
import { AbandonedWaits } from './abandoned-waits.ts';

/** Each second, the bytes that the socket has received. Null: it is closed. */
async function spansOf(samples: readonly (number | null)[], blockMs: number) {
  const waits = new AbandonedWaits({
    stateOf: async (_port, _sinceMs, nowMs) => (nowMs < blockMs ? { waitsIn: 'XREAD' } : 'free'),
  });
  for (const [at, receivedBytes] of samples.entries()) {
    const socket = { localPort: 1, quietMs: receivedBytes === 5 ? at * 1000 : null };
    waits.add(at * 1000, receivedBytes === null ? [] : [{ ...socket, receivedBytes }]);
    await Promise.resolve();
  }
  return waits.spans;
}

test('a connection is closed while the server blocks it', async () => {
  expect(await spansOf([5, 5, 5, null], 60_000)).toEqual([{ fromMs: 0, untilMs: 2000, command: 'XREAD' }]);
});

test.each([
  ['goes on', [5, 5, 5, 5], 60_000],
  ['gets its reply', [5, 5, 10, null], 60_000],
  ['is over, but its reply never arrives', [5, 5, 5, 5, null], 1500],
])('a wait that %s is not abandoned', async (_, samples, blockMs) => {
  expect(await spansOf(samples, blockMs)).toEqual([]);
});
