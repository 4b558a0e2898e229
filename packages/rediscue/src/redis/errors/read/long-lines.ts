/** Of a longer line, the rest is passed over. No log has such a line, but a file that isn't one may be nothing else. */
export const maxLineBytes = 32 * 2 ** 20;

const lineEnds = [0x0a, 0x0d];

/** The same bytes, without what each line has beyond the limit. Calls `onCut` once for each such line. */
export async function* cutLongLines(pieces: AsyncIterable<Buffer>, onCut: () => void): AsyncGenerator<Buffer> {
  let length = 0;
  for await (const piece of pieces) {
    const firstEnd = Math.min(piece.length, ...lineEnds.map((end) => piece.indexOf(end)).filter((at) => at !== -1));
    const room = maxLineBytes - length;
    if (firstEnd <= room) yield piece;
    else {
      if (room >= 0) onCut();
      yield piece.subarray(0, Math.max(0, room));
      yield piece.subarray(firstEnd);
    }
    if (firstEnd === piece.length) length += piece.length;
    else length = piece.length - 1 - Math.max(...lineEnds.map((end) => piece.lastIndexOf(end)));
  }
}
