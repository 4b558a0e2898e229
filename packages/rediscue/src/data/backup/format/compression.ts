import { finished, type Transform } from 'node:stream';
import { constants, createZstdCompress, createZstdDecompress } from 'node:zlib';

/** Each piece goes to another thread and back: small ones are collected first. */
const pieceBytes = { compressed: 1024 * 1024, decompressed: 128 * 1024 };

const parameters = {
  [constants.ZSTD_c_compressionLevel]: 1,
  [constants.ZSTD_c_strategy]: constants.ZSTD_fast,
  [constants.ZSTD_c_minMatch]: 6,
  // The table and the window have to stay in a core's own cache. Together they take half a mebibyte. With a window four
  // times as long, and a table of twice the size, the result is 1 % smaller, and takes half as long again.
  [constants.ZSTD_c_hashLog]: 16,
  [constants.ZSTD_c_windowLog]: 18,
  // Unpacking then shows whether a bit was changed.
  [constants.ZSTD_c_checksumFlag]: 1,
};

export const compressed = (content: AsyncIterable<Buffer>): AsyncIterable<Buffer> =>
  through(createZstdCompress({ params: parameters, chunkSize: pieceBytes.compressed }), content);

/** Throws what `unreadable` makes of it where the bytes are not those that were compressed. */
export async function* decompressed(
  content: AsyncIterable<Buffer>,
  unreadable: (cause: Error) => Error,
): AsyncGenerator<Buffer> {
  try {
    yield* through(createZstdDecompress({ chunkSize: pieceBytes.decompressed }), content);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw typeof code === 'string' && /^(ZSTD_|Z_|ERR_STREAM_PREMATURE)/.test(code)
      ? unreadable(error as Error)
      : error;
  }
}

async function* through(transform: Transform, content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const feeding = feed(transform, content);
  // It also rejects with errors of the transform, which are reported below.
  feeding.catch(() => undefined);
  yield* transform as AsyncIterable<Buffer>;
  await feeding;
}

/**
 * While one piece is worked on in its thread, the next one is asked for; no further one before the first is done with.
 */
async function feed(transform: Transform, content: AsyncIterable<Buffer>): Promise<void> {
  let settle: (error?: Error | null) => void = () => undefined;
  // One that breaks or is left does not call back.
  finished(transform, (error) => settle(error));
  let taken = Promise.resolve();
  try {
    for await (const piece of content) {
      await taken;
      taken = new Promise<void>((resolve, reject) => {
        settle = (error) => (error ? reject(error) : resolve());
        transform.write(piece, settle);
      });
      taken.catch(() => undefined);
    }
    await taken;
    transform.end();
  } catch (error) {
    transform.destroy(error as Error);
    throw error;
  }
}
