import { expect, test } from 'vitest';
import { DeadConnections } from './dead-connections.ts';

const socket = { socket: 'a', port: 1, unacknowledged: 9000 };

test.each([
  ['one that stays silent is dead', [0, 1, 2, 3, 3], [{ fromMs: 500, untilMs: 2000, isOpen: true }]],
  ['so is one that the app gives up', [1, 2, 3, null], [{ fromMs: 0, untilMs: 1000, isOpen: false }]],
  ['one that recovers is not', [1, 2, 3, 4, 0, null], []],
  ['a lost packet or two prove nothing', [0, 1, 2], []],
])('%s', (_, samples, spans) => {
  const dead = new DeadConnections();
  for (const [at, resends] of samples.entries()) dead.add(at * 500, resends === null ? [] : [{ ...socket, resends }]);
  expect(dead.spans).toMatchObject(spans);
});

test('only the bytes that were sent are stuck', () => {
  const dead = new DeadConnections();
  const counters = [{ localPort: 1, inFlightBytes: 40, isPartlyDelivered: false }];
  dead.add(500, [{ ...socket, resends: 3 }]);
  dead.addCounters(400, counters);
  expect(dead.spans).toMatchObject([{ stuckBytes: 9000 }]);
  dead.addCounters(600, counters);
  dead.add(700, [{ ...socket, resends: 4 }]);
  expect(dead.spans).toMatchObject([{ stuckBytes: 40 }]);
});
