import { open } from 'node:fs/promises';
import { openFlags } from './check-rdb.ts';
import type { FileCheck } from './damage.ts';

/** The end mark and the checksum. */
const endBytes = 9;
/** `redis-cli --rdb -` leaves the delimiter of the transfer behind them, which servers ignore. */
const delimiterBytes = 40;
/** Formats before 5 have no checksum. */
const header = /^(VALKEY|REDIS(?!000[1-4]))/;

/** A snapshot that was too large to read still shows whether it was cut: a whole one has its end mark. */
export async function withEndChecked(check: FileCheck): Promise<FileCheck> {
  if (check.state !== 'not-checked' || !(await lacksEnd(check.file).catch(() => false))) return check;
  return { ...check, state: 'truncated', offset: check.bytes, reason: 'the file ends without its end mark' };
}

async function lacksEnd(path: string): Promise<boolean> {
  await using file = await open(path, openFlags);
  const { size } = await file.stat();
  const length = endBytes + delimiterBytes;
  if (size < length) return false;
  const read = async (from: number) => (await file.read(Buffer.alloc(length), 0, length, from)).buffer;
  const [first, last] = [await read(0), await read(size - length)];
  return header.test(first.toString('latin1')) && last[0] !== 0xff && last[delimiterBytes] !== 0xff;
}
