import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRediscueError } from '../../src/common/errors/errors.ts';
import { archiveErrors } from '../../src/data/archive/errors.ts';
import { digestOf } from '../../src/data/archive/format/document.ts';
import { encodeSegment, readSegment } from '../../src/data/archive/format/segment.ts';
import { openStore } from '../../src/data/backup/stores/index.ts';
import { CommandReader } from '../../src/redis/rdb/index.ts';
import type { FuzzTarget } from './target.ts';

const never = new AbortController().signal;
const log = (name: string) => readFileSync(new URL(`../../src/redis/rdb/fixtures/${name}`, import.meta.url));

const transaction = Buffer.from(
  '*1\r\n$5\r\nMULTI\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$2\r\n\r\n\r\n#TS:1700000000\r\n*2\r\n$4\r\nINCR\r\n$1\r\n' +
    'b\r\n*1\r\n$4\r\nEXEC\r\n*1\r\n$4\r\nPING\r\n',
);
const commands = log('aof-multi/appendonlydir/appendonly.aof.2.incr.aof');
const marks = [0, 40, 100].map((offset) => ({ offset, at: 1_700_000_000_000 + offset }));
const segments = await Promise.all(
  [transaction, commands].map((bytes) =>
    encodeSegment('t', { from: 0, marks, keys: [{ offset: 0, at: 1, keys: 2 }], bytes }, null),
  ),
);

/** What is read of a stream that comes in pieces of such sizes, with the commands or without them. */
function readStream(input: Buffer, pieceBytes: () => number, isHeard: boolean) {
  const heard: string[] = [];
  const reader = isHeard
    ? new CommandReader(({ arguments: parts, offset, end, transaction: from }) =>
        heard.push(`${offset} ${end} ${from} ${parts.map((part) => part.toString('latin1')).join(' ')}`),
      )
    : new CommandReader();
  for (let at = 0; at < input.length;) {
    const end = at + pieceBytes();
    reader.write(input.subarray(at, end));
    at = end;
  }
  const { boundary, damage } = reader;
  if (boundary > input.length || (damage !== null && !(damage.offset >= 0 && damage.offset <= input.length)))
    throw new Error(`a place outside the ${input.length} bytes`);
  return { heard, place: JSON.stringify({ boundary, damage }) };
}

export const archiveTargets: readonly FuzzTarget[] = [
  {
    name: 'archive/stream',
    seeds: () => [transaction, commands],
    run: (input, { random, count }) => {
      const whole = readStream(input, () => input.length, true);
      const pieceBytes = () => 1 + random.below(random.below(4) === 0 ? 40 : 5_000);
      const pieces = readStream(input, pieceBytes, true);
      if (whole.place !== pieces.place || whole.heard.join('\n') !== pieces.heard.join('\n'))
        throw new Error(`in pieces it ends at ${pieces.place}, and as a whole at ${whole.place}`);
      const unheard = readStream(input, pieceBytes, false);
      if (unheard.place !== whole.place)
        throw new Error(`without a listener it ends at ${unheard.place}, and with one at ${whole.place}`);
      count(whole.place.includes('null') ? 'sound' : 'damaged');
    },
  },
  {
    name: 'archive/segment',
    seeds: () => segments.map(({ object }) => object),
    run: async (input, { folder, random, count }) => {
      const { to } = random.pick(segments);
      // As another program with access to the store could write it: the digest in its name fits.
      const name = `x-${digestOf(input)}.zst`;
      const file = join(folder, name);
      writeFileSync(file, input);
      try {
        const { bytes } = await readSegment(
          { store: await openStore(folder, {}), decrypt: null },
          { name, from: 0, to, endedAt: 0 },
          never,
        );
        if (bytes.length !== to) throw new Error('it is not as long as was asked for');
        count('read');
      } catch (error) {
        if (!isRediscueError(error) || error.code !== archiveErrors.table.unreadable.code) throw error;
        count('refused');
      } finally {
        rmSync(file);
      }
    },
  },
];
