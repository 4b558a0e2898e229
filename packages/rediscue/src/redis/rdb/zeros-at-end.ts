import type { FileHandle } from 'node:fs/promises';

const readAtOnce = 64 * 1024;

/** File systems fill the end of a file with zeros when the power is cut. None of them belongs to a command. */
export async function zerosAtEnd(handle: FileHandle, from: number, size: number): Promise<number> {
  const buffer = Buffer.alloc(readAtOnce);
  let end = size;
  while (end > from) {
    const start = Math.max(from, end - readAtOnce);
    const { bytesRead } = await handle.read(buffer, 0, end - start, start);
    const last = buffer.subarray(0, bytesRead).findLastIndex((byte) => byte !== 0);
    if (last >= 0 || bytesRead === 0) return size - (start + last + 1);
    end = start;
  }
  return size - from;
}
