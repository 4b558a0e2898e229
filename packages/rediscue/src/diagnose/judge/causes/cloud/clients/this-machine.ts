import type { Step } from '../../fixes/index.ts';

/** Its public address, in the variable APP_ADDRESS. */
export const addressOfThisMachine: Step = {
  do: 'export',
  variable: 'APP_ADDRESS',
  change: { printedBy: ['curl', '-s', 'https://checkip.amazonaws.com'] },
};
