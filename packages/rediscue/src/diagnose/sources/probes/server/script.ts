import { parseFunctionStats } from '../../../../redis/index.ts';
import { answer, defineServerProbe } from './question.ts';

/** A function that is running right now. The server allows this command while it answers all others with BUSY. */
export const script = defineServerProbe({
  id: 'script',
  since: '7.0',
  permission: '+function|stats',
  cost: 'O(engines): one',
  commands: () => [['FUNCTION', 'STATS']],
  read: ([outcome]) => answer(outcome, parseFunctionStats),
});
