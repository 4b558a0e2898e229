import { bytes } from '../../../common/bytes.ts';
import { dataSizeIn, type InfoFields, sumOfReported } from '../../../facts/info.ts';

/** A server's memory fields from INFO, in bytes. */
export interface ServerMemory {
  name: string;
  info: ReadonlyMap<string, string>;
}

/** Below this, keys and the tables around them are small beside an idle server. */
const minBytes = 16 * 1024 * 1024;

/** Parts of the memory that are no keys, and what to call them. */
const parts: readonly (readonly [field: string, name: string])[] = [
  ['mem_clients_normal', 'Buffers of clients'],
  ['mem_clients_slaves', 'Buffers of replicas'],
  ['mem_replication_backlog', 'The replication backlog'],
  ['mem_aof_buffer', 'The buffer of the append-only file'],
  ['used_memory_scripts', 'Scripts'],
];

/** The largest part of the memory outside keys, as a sentence; null if none takes more than `moreThan` bytes. */
export function largestOutsideKeys(servers: readonly InfoFields[], moreThan: number): string | null {
  const [largest] = parts
    .map(([field, name]) => ({ name, size: servers.reduce((total, info) => total + sumOfReported(info, field), 0) }))
    .filter(({ size }) => size > moreThan)
    .toSorted((a, b) => b.size - a.size);
  return largest ? `${largest.name} take${largest.name.startsWith('The') ? 's' : ''} ${bytes(largest.size)}.` : null;
}

/** Says that the keys are less than half of what fills the memory, and what is more; null where they are it. */
export function memoryOutsideKeys(keyBytes: number, servers: readonly ServerMemory[]): string | null {
  const sum = (field: string) => servers.reduce((total, { info }) => total + sumOfReported(info, field), 0);
  if (servers.some(({ info }) => dataSizeIn(info).isQuota || !info.has('used_memory_startup'))) return null;
  const used = sum('used_memory');
  const outside = used - sum('used_memory_startup') - keyBytes;
  if (outside < minBytes || outside <= used / 2) return null;
  const largest = largestOutsideKeys(
    servers.map(({ info }) => info),
    outside / 4,
  );
  const names = servers.length === 1 ? servers[0]?.name : `${servers.length} servers`;
  return (
    `The keys are ${bytes(keyBytes)} of the ${bytes(used)} that ${names} ${servers.length === 1 ? 'uses' : 'use'}.` +
    (largest ? ` ${largest}` : '')
  );
}
