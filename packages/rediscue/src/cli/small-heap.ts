import { setFlagsFromString } from 'node:v8';

/** For commands that run for long beside the servers. By default, V8 keeps more than 100 MiB of room for garbage. */
export function keepHeapSmall(): void {
  for (const flag of ['--semi-space-growth-factor=1', '--optimize-for-size']) setFlagsFromString(flag);
}
