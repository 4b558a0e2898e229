import { mebibyte } from './bytes.ts';

/** `rediscue up` refuses a lower `maxmemory`. */
export const minStackMemory = 16 * mebibyte;
