import type { KeyRecord } from './key-record.ts';
import {
  allocated,
  headerAndZero,
  integerMemory,
  keyMemory,
  stringMemory,
  tableEntryMemory,
  tableMemory,
  valueStringMemory,
} from './memory.ts';
import { streamMemory } from './stream-memory.ts';

/** The server that wrote a snapshot, as the snapshot describes it. */
export interface Writer {
  version: number | null;
  valkey: boolean;
  auxiliary: ReadonlyMap<string, string>;
}

/** Newer servers have no entry beside a key: the key, its expiry and a short value are in one allocation. */
function besideValue({ keyBytes, expiresAt, encoding, contentBytes }: KeyRecord): number {
  const own = integerMemory + 1 + keyBytes + headerAndZero(keyBytes) + (expiresAt === null ? 0 : 8);
  if (encoding !== 'embstr') return keyMemory(keyBytes) + integerMemory - allocated(own);
  const whole = own + contentBytes + 4;
  const now = whole <= 64 ? allocated(whole) : allocated(own) + stringMemory(contentBytes);
  return keyMemory(keyBytes) + valueStringMemory(contentBytes) - now;
}

/** Seven elements share a bucket. Buckets that are full have others behind them. */
const bucketsMemory = (elements: number): number => 81 * 2 ** Math.max(0, Math.ceil(Math.log2(elements / 7)));

/**
 * The bytes per key by which each server's count is below the estimate of `memory.ts`. Measured with Valkey 9.0 and
 * Redis 8.6.
 */
const less: Readonly<Record<keyof typeof streamMemory, ((record: KeyRecord) => number) | null>> = {
  redis6: null,
  usual: null,
  'valkey8.1': (record) => {
    const { encoding, elements } = record;
    if (encoding !== 'hashtable' && encoding !== 'skiplist') return besideValue(record);
    return (
      besideValue(record) +
      tableMemory(elements) -
      tableMemory(0) +
      tableEntryMemory * elements -
      bucketsMemory(elements)
    );
  },
  // It counts the bytes of packed values, and not those of their allocations.
  'redis8.6': (record) => {
    const { encoding, contentBytes } = record;
    const isPacked = encoding === 'listpack' || encoding === 'intset';
    return besideValue(record) + (isPacked ? allocated(contentBytes) - contentBytes : 0);
  },
};

function serverOf({ version, valkey, auxiliary }: Writer): keyof typeof streamMemory {
  // Valkey 8 writes the format of Redis 7.2.
  const [major = 0, minor = 0] = (auxiliary.get('valkey-ver') ?? '').split('.').map(Number);
  if (valkey || major > 8 || (major === 8 && minor >= 1)) return 'valkey8.1';
  if (version === null) return 'usual';
  if (version >= 13) return 'redis8.6';
  return version < 10 ? 'redis6' : 'usual';
}

/** How the server counts memory that wrote a snapshot. */
export const serverMemory = (writer: Writer) => {
  const server = serverOf(writer);
  return { stream: streamMemory[server], less: less[server] };
};
