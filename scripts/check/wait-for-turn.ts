import { waitForTurn } from './spare-workers.ts';

await waitForTurn(Number(process.env.VITEST_POOL_ID));
