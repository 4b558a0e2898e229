import type { EndpointView } from '../define.ts';

/** The size of an append-only file that takes much of its disk, and that a rewrite at least halves. Otherwise null. */
export function bloatedLogBytes(at: EndpointView): number | null {
  const [log, memory] = [Number(at.info('aof_current_size')), Number(at.info('used_memory'))];
  const total = at.get('data')?.totalBytes;
  return total && log >= total / 20 && log >= memory * 2 ? log : null;
}
