import { setFlagsFromString } from 'node:v8';

/** For commands that run for long beside the servers. By default, V8 keeps more than 100 MiB of room for garbage. */
export function keepHeapSmall(): void {
  for (const flag of ['--semi-space-growth-factor=1', '--optimize-for-size']) setFlagsFromString(flag);
  letHeapGrowAtExit();
}

/**
 * With `--optimize-for-size`, V8's compiler threads wait for a garbage collection instead of growing the heap. An exit
 * waits for those threads and collects nothing, so the process would never end (nodejs/node#54918).
 */
export function letHeapGrowAtExit(): void {
  process.prependOnceListener('exit', () => setFlagsFromString('--no-optimize-for-size'));
}
