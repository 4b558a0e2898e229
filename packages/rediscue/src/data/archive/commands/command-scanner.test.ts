import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeCommand } from '../../../redis/index.ts';
import { CommandScanner, type ScannedCommand } from './command-scanner.ts';

const found = (scanner: CommandScanner, stream: Buffer, cuts: readonly number[]): ScannedCommand[] => {
  const all: ScannedCommand[] = [];
  const ends = [...new Set([...cuts.map((cut) => cut % stream.length), stream.length])].toSorted((a, b) => a - b);
  let from = 0;
  for (const end of ends) {
    all.push(...scanner.scan(stream.subarray(from, end)));
    from = end;
  }
  return all;
};

const value = fc.uint8Array({ maxLength: 60 }).map((bytes) => Buffer.from(bytes));
const command = fc.tuple(fc.constantFrom('SET', 'del', 'FLUSHALL', 'other'), fc.array(value, { maxLength: 4 }));

it('finds the same commands, however the stream is cut', async () => {
  await fc.assert(
    fc.property(fc.array(command, { minLength: 1 }), fc.array(fc.nat()), (commands, cuts) => {
      const stream = Buffer.concat(commands.map(([name, values]) => Buffer.from(encodeCommand([name, ...values]))));
      const scanner = new CommandScanner({
        wants: (name) => (name === 'DEL' ? 2 : null),
        argumentBytes: 20,
        offset: 7,
      });
      let offset = 7;
      const expected = commands.flatMap(([name, values]) => {
        const at = offset;
        offset += encodeCommand([name, ...values]).length;
        const kept = values.slice(0, 2).map((each) => each.subarray(0, 20));
        return name === 'del' ? [{ name, offset: at, count: values.length, arguments: kept }] : [];
      });
      expect(found(scanner, stream, cuts)).toMatchObject(expected);
    }),
  );
});

it('gets into step if the beginning of a stream is missing', () => {
  const first = Buffer.from(encodeCommand(['SET', 'key', '*1\r\n$3\r\nno*3\r\n$9']));
  const rest = Buffer.from(encodeCommand(['PING']));
  const last = Buffer.from(encodeCommand(['renamed', 'a']));
  for (let cut = 1; cut < first.length; cut += 1) {
    const scanner = new CommandScanner({ wants: (name) => (name === 'RENAMED' ? 0 : null), isWhole: false });
    expect(found(scanner, Buffer.concat([first.subarray(cut), rest, last]), [3, 9])).toMatchObject([
      { name: 'renamed', offset: first.length - cut + rest.length },
    ]);
  }
});

it('places a command of a transaction where that begins', () => {
  const stream = ['SET a 1', 'MULTI', 'DEL a', 'DEL b', 'EXEC', 'DEL c'].map((line) =>
    Buffer.from(encodeCommand(line.split(' '))),
  );
  const starts = stream.map((_, index) => Buffer.concat(stream.slice(0, index)).length);
  const scanner = new CommandScanner({ wants: (name) => (name === 'DEL' ? 1 : null) });
  const offsets = [...scanner.scan(Buffer.concat(stream))].map(({ offset }) => offset);
  expect(offsets).toEqual([starts[1], starts[1], starts[5]]);
});

it('finds a renamed command with which a resumed stream begins', () => {
  const scanner = new CommandScanner({ wants: () => 0, offset: 7, isWhole: false });
  expect(found(scanner, Buffer.from(encodeCommand(['wipe'])), [3, 9])).toMatchObject([{ name: 'wipe', offset: 7 }]);
});
