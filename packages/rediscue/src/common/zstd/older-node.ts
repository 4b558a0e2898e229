import { Duplex, type Transform } from 'node:stream';
import { Zstd } from '@hpcc-js/wasm-zstd';
import { Decompress } from 'fzstd';

const zstd = await Zstd.load();
/** The library keeps one stream for all its callers: each of ours gets a state of its own. */
const { _zstdClass: State } = zstd as unknown as { _zstdClass: new () => { delete(): void } };

const level = 1;
/** A block of four bytes can become 128 KiB, and what one step yields is held in memory. */
const stepBytes = 4096;

/** Without a checksum: the callers store a digest of the result. */
export function createZstdCompress(): Transform {
  const state = new State();
  const stream: Zstd = Object.assign(Object.create(zstd), { _zstd: state });
  stream.setCompressionLevel(level);
  return transform((piece) => {
    const bytes = piece === null ? stream.compressEnd() : stream.compressChunk(piece);
    return bytes.length > 0 ? [asBuffer(bytes)] : [];
  }).once('close', () => state.delete());
}

export function createZstdDecompress(): Transform {
  let blocks: Buffer[] = [];
  const stream = new Decompress((block) => {
    if (block.length > 0) blocks.push(asBuffer(block));
  });
  const push = (bytes: Uint8Array, isLast: boolean) => {
    try {
      stream.push(bytes, isLast);
    } catch (error) {
      // Named as Node.js names it.
      throw Object.assign(error as Error, { code: 'ZSTD_error_corruption_detected' });
    }
    const done = blocks;
    blocks = [];
    return done;
  };
  return transform(function* (piece) {
    if (piece === null) yield* push(new Uint8Array(), true);
    else for (let at = 0; at < piece.length; at += stepBytes) yield* push(piece.subarray(at, at + stepBytes), false);
  });
}

const asBuffer = ({ buffer, byteOffset, length }: Uint8Array): Buffer => Buffer.from(buffer, byteOffset, length);

/**
 * `convert` gets null at the end. `Duplex.from` won't do: if it is destroyed while its generator waits for input, its
 * reader waits forever.
 */
function transform(convert: (piece: Buffer | null) => Iterable<Buffer>): Transform {
  let resume = (): void => undefined;
  const send = async (piece: Buffer | null): Promise<void> => {
    for (const bytes of convert(piece))
      if (!stream.push(bytes))
        await new Promise<void>((resolve) => {
          resume = resolve;
        });
    if (piece === null) stream.push(null);
  };
  const stream: Duplex = new Duplex({
    readableObjectMode: true,
    readableHighWaterMark: 1,
    read: () => resume(),
    write: (piece: Buffer, _encoding, done) => void send(piece).then(() => done(), done),
    final: (done) => void send(null).then(() => done(), done),
  });
  return stream as Transform;
}
