import { maxInstructionLength, maxRunLength, unpacked, unpackLzf } from './lzf.ts';
import type { Drain } from './window.ts';

/** References reach back at most this far. */
const historyBytes = 8192;
const pieceBytes = 256 * 1024;

/**
 * Unpacks LZF data that comes in pieces, in bounded memory, and gives it on in pieces. Throws what `broken` makes when
 * it does not unpack to `size` bytes.
 */
export function lzfStream(size: number, drain: Drain, broken: () => Error): Drain {
  const output = Buffer.allocUnsafeSlow(historyBytes + pieceBytes + maxRunLength);
  const enough = historyBytes + pieceBytes;
  // An instruction that is cut between two pieces is put together here.
  const joint = Buffer.alloc(2 * maxInstructionLength);
  let kept = 0;
  let made = 0;
  let given = 0;
  let total = 0;

  const give = (isLast: boolean) => {
    total += made - given;
    if (isLast ? total !== size : total > size) throw broken();
    drain(output, given, made, isLast);
    const history = Math.min(made, historyBytes);
    output.copyWithin(0, made - history, made);
    made = given = history;
  };
  /** Takes all whole instructions; returns where the first one begins that is not. */
  const unpack = (input: Buffer, start: number, end: number): number => {
    for (let at = start; ; at = unpacked.at) {
      if (!unpackLzf(input, at, end, output, made, enough)) throw broken();
      made = unpacked.made;
      if (made < enough) return unpacked.at;
      give(false);
    }
  };

  return (bytes, start, end, isLast) => {
    let at = start;
    if (kept > 0) {
      const added = Math.min(joint.length - kept, end - start);
      bytes.copy(joint, kept, start, start + added);
      const taken = unpack(joint, 0, kept + added);
      // Without a whole instruction in it the joint holds all that there was.
      if (taken === 0) kept += added;
      at = taken === 0 ? end : start + taken - kept;
      if (taken > 0) kept = 0;
    }
    if (kept === 0) {
      at = unpack(bytes, at, end);
      bytes.copy(joint, 0, at, end);
      kept = end - at;
    }
    if (!isLast) return;
    if (kept > 0) throw broken();
    give(true);
  };
}
