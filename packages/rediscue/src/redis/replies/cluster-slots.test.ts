import { expect, it } from 'vitest';
import { parseClusterSlots } from './cluster-slots.ts';

it('reads ranges with their nodes, an unknown host as null', () => {
  const reply = [
    [0, 5460, [Buffer.from('10.0.0.1'), 7000, Buffer.from('id'), []], [null, 7001, Buffer.from('id')]],
    'x',
  ];
  expect(parseClusterSlots(reply)).toEqual([
    {
      from: 0,
      to: 5460,
      nodes: [
        { host: '10.0.0.1', port: 7000, id: 'id' },
        { host: null, port: 7001, id: 'id' },
      ],
    },
  ]);
  expect(parseClusterSlots([])).toEqual([]);
  expect(parseClusterSlots('x')).toBeUndefined();
});
