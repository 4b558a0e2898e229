import { ignoredContents, readDump } from '../../../../redis/rdb/index.ts';

/** Features of a value that not every server can store. */
export interface ValueRequirements {
  /** Fields of a hash that expire after `now`. */
  fieldTtls: number;
  /** Pending entries of a stream that have no consumer. */
  released: number;
  producers: number;
  /** The length of a string, or of the longest element. */
  maxElementBytes: number;
}

export function needsOf(dump: Buffer, now: number): ValueRequirements {
  const needs: ValueRequirements = { fieldTtls: 0, released: 0, producers: 0, maxElementBytes: 0 };
  let isHash = false;
  let bytes = 0;
  const reading = readDump(dump, {
    ...ignoredContents,
    begin: ({ type }) => {
      isHash = type === 'hash';
      return true;
    },
    text: (_, start, end, isLast) => {
      bytes += end - start;
      needs.maxElementBytes = Math.max(needs.maxElementBytes, bytes);
      if (isLast) bytes = 0;
    },
    element: (number) => {
      if (isHash && number !== null && number > now) needs.fieldTtls += 1;
    },
    pending: () => {
      needs.released += 1;
    },
    owns: () => {
      needs.released -= 1;
    },
    producers: (count) => {
      needs.producers = count;
    },
  });
  for (const _ of reading);
  return needs;
}
