import { expect, test } from 'vitest';
import { wayOnIn } from './advice.ts';

test('the way back to a copy is no way on after a refusal', () => {
  const refusal = [
    'Saved first: .rediscue/copies/1. To go back: rediscue restore .rediscue/copies/1',
    'Make room first: rediscue run raise-memory-limit',
  ].join('\n');
  expect(wayOnIn(refusal, 'restore backup-1')).toEqual(['rediscue run raise-memory-limit']);
});

test('an option that a refusal asks for is added to the command', () => {
  expect(wayOnIn('To go on, add --accept-data-loss', 'run restart')).toEqual([
    'rediscue run restart --accept-data-loss',
  ]);
});
