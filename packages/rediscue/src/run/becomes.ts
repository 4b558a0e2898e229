import { setTimeout as sleep } from 'node:timers/promises';
import type { Tools } from './tools.ts';

const everyMs = 50;

/** Waits until something is so. False if that takes longer than `ms`. */
export async function becomes(is: () => Promise<boolean>, ms: number, { signal }: Pick<Tools, 'signal'>) {
  const end = performance.now() + ms;
  while (!(await is())) {
    if (performance.now() > end) return false;
    await sleep(everyMs, undefined, { signal });
  }
  return true;
}
