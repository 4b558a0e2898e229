/**
 * Gives the memory of an array back now. The collector lets 64 MiB of such buffers come together first, each in memory
 * that was never touched before.
 */
export function releaseBuffer({ buffer, byteLength }: ArrayBufferView): void {
  // A part of something larger is not ours alone.
  if (buffer instanceof ArrayBuffer && buffer.byteLength === byteLength) buffer.transfer(0);
}
