import { expect, test } from 'vitest';
import { namingDrills } from './drill-events.ts';

const time = (second: number): string => new Date(second * 1000).toISOString();
const nodes = [1, 2].map((port) => ({ name: `node-${port}`, host: '127.0.0.1', port }));
const drill = { from: time(10), until: time(20), isRunning: false, refused: { '127.0.0.1:1': {} } };

test.each([
  ['node-1', 15, 'During a drill: it stopped'],
  ['node-1', 25, 'it stopped'],
  ['node-2', 15, 'it stopped'],
])('%s at second %i: %s', (member, second, text) => {
  const event = { at: time(second), event: 'ended', member, text: 'it stopped' } as const;
  expect(namingDrills([event], nodes, [drill])).toEqual([{ ...event, text }]);
});
