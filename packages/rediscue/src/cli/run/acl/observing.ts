import { setInterval } from 'node:timers';
import { dayMs, duration } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';
import { observeGroup } from '../../../run/users/observe-group.ts';

const longestMs = dayMs;

/** `--observe`. Throws `cli/bad-value`. */
export const observeMs = ({ observe }: { observe: string }): number => durationOf('--observe', observe, 0, longestMs);

/** Watches all clients, and shows how far that is. */
export async function observing(
  access: Parameters<typeof observeGroup>[2] & {
    group: Parameters<typeof observeGroup>[0];
    progress(text: string): void;
  },
  ms: number,
) {
  const began = performance.now();
  const say = () => access.progress(`Watching clients: ${duration(performance.now() - began)} of ${duration(ms)}`);
  say();
  const timer = setInterval(say, 500);
  try {
    return await observeGroup(access.group, ms, access);
  } finally {
    clearInterval(timer);
  }
}
