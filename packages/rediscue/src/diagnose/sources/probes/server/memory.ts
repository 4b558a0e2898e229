import { parseMemoryStats } from '../../../../redis/index.ts';
import { answer, defineServerProbe } from './question.ts';

/** The breakdown of the server's memory use. */
export const memory = defineServerProbe({
  id: 'memory',
  since: '4.0',
  permission: '+memory|stats',
  cost: 'O(databases that hold keys)',
  commands: () => [['MEMORY', 'STATS']],
  read: ([outcome]) => answer(outcome, parseMemoryStats),
});
