import type { Examples } from '../example.ts';
import { dataOf } from '../examples/servers.ts';

const mebibyte = 1024 ** 2;

/** A server with 26 MiB free. The estimates of its next snapshot are in MiB. */
const server = (least: number, likely: number | null, save = '3600 1', appendonly = 'no') => ({
  config: { value: { values: { save, appendonly } } },
  info: { value: { aof_enabled: appendonly === 'yes' ? '1' : '0', used_memory_dataset: String(80 * mebibyte) } },
  data: dataOf({
    freeBytes: 26 * mebibyte,
    totalBytes: 60 * mebibyte,
    nextSnapshot: { leastBytes: least * mebibyte, likelyBytes: likely && likely * mebibyte, roomBytes: 26 * mebibyte },
  }),
});

export const examples: Examples = {
  bad: [
    { name: 'the last snapshot is larger than the free space', facts: server(34, 34) },
    { name: 'the data has doubled since a snapshot that would fit', facts: server(20, 40) },
    { name: "the append-only file can't be rewritten", facts: server(34, 34, '', 'yes') },
    {
      name: 'CONFIG is refused, but the server has written a snapshot',
      facts: { ...server(34, 34), config: { state: 'refused', reply: 'NOPERM' } },
    },
  ],
  good: [
    { name: 'the data is larger than the free space, but compresses well', facts: server(10, 10) },
    { name: 'no snapshot shows how well the data compresses', facts: server(0, null) },
    { name: 'the server saves nothing', facts: server(34, 34, '') },
  ],
};
