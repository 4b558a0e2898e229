// How large a server's next snapshot will be, judged by its last one.
import { createReadStream } from 'node:fs';
import { sumOfReported } from '../../facts/servers/info.ts';

type Info = ReadonlyMap<string, string>;

/** The next snapshot is written beside the last one. */
export interface SnapshotSizes {
  /** A low estimate. 0 if the last snapshot can't be read. */
  leastBytes: number;
  /** The same, but more if the data has grown since. That is too much if the new data compresses better. */
  grownBytes: number;
  /** Null if the last snapshot says too little about the present data. */
  likelyBytes: number | null;
}

/** An empty snapshot has less. */
const tellingBytes = 1024;

/** `lastBytes`: the size of that file; null if it is unknown. */
export async function predictSnapshot(file: string, lastBytes: number | null, info: Info): Promise<SnapshotSizes> {
  if (!lastBytes) return { leastBytes: 0, grownBytes: 0, likelyBytes: null };
  const grownBytes = Math.round(lastBytes * (await measureGrowth(file, info).catch(() => 0)));
  // How well the data compresses is only known from an earlier snapshot with much of it.
  const isTelling = lastBytes > tellingBytes && grownBytes <= 4 * lastBytes;
  return {
    leastBytes: Math.min(grownBytes, lastBytes),
    grownBytes,
    likelyBytes: isTelling ? grownBytes || lastBytes : null,
  };
}

/** The server's data now, as a multiple of its data at the time of this snapshot. */
async function measureGrowth(file: string, info: Info): Promise<number> {
  const { SnapshotReader } = await import('./index.ts');
  const reader = new SnapshotReader();
  for await (const chunk of createReadStream(file, { end: 4095 })) reader.write(chunk);
  const buffers = sumOfReported(info, 'mem_clients_normal', 'mem_clients_slaves', 'mem_replication_backlog');
  const then = Number(reader.snapshot.auxiliary.get('used-mem'));
  return then > 0 ? Math.max(0, sumOfReported(info, 'used_memory') - buffers) / then : 0;
}
