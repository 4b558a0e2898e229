import { expect, test } from 'vitest';
import { seeded } from '../../../../../../../testbed/index.ts';
import { frameReader } from '../../probes/runtime/frames.ts';
import type { HookEvent } from '../events.ts';
import { RecordFilter, Reporters } from './streams.ts';

const record = (reporter: string, text: string) => `\x1erediscue ${reporter} ${Buffer.from(text).toString('hex')}\n`;

function frame(stream: 1 | 2, bytes: Buffer): Buffer {
  const header = Buffer.from([stream, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(bytes.length, 4);
  return Buffer.concat([header, bytes]);
}

function pieces(bytes: Buffer, random: (below: number) => number): Buffer[] {
  const all: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += all.at(-1)?.length ?? 1)
    all.push(bytes.subarray(at, at + 1 + random(1 + random(80))));
  return all;
}

test('output and records come apart, wherever frames and reads cut them', () => {
  const words = ['plain\n', 'no line end', '\x1e', '\x1eredis', 'größe ✓', '\n', 'rediscue 1 00\n'];
  for (let seed = 1; seed <= 300; seed += 1) {
    const random = seeded(seed);
    const parts = Array.from({ length: 30 }, (_, index) =>
      random(5) < 2 ? { secret: `pässword-${index}` } : { text: words[random(words.length)] },
    );
    const written = `${parts.map(({ secret, text }) => (secret ? record('7.0', secret) : `${text}.`)).join('')}\n`;
    const [output, records]: [Buffer[], string[]] = [[], []];
    const filter = new RecordFilter(
      (_, bytes) => records.push(bytes.toString()),
      (bytes) => output.push(bytes),
    );
    const read = frameReader((stream, bytes) => stream === 'stderr' && filter.add(bytes));
    const frames = pieces(Buffer.from(written), random).flatMap((piece) => [
      frame(2, piece),
      frame(1, Buffer.from(random(2) === 0 ? '' : 'other')),
    ]);
    for (const piece of pieces(Buffer.concat(frames), random)) read(piece);
    expect(records).toEqual(parts.flatMap(({ secret }) => secret ?? []));
    expect(Buffer.concat(output).toString()).toBe(`${parts.map(({ text }) => (text ? `${text}.` : '')).join('')}\n`);
  }
});

test('no part of a damaged or endless record is shown', () => {
  let output = '';
  const records: string[] = [];
  const filter = new RecordFilter(
    (reporter) => records.push(reporter),
    (bytes) => {
      output += bytes;
    },
  );
  for (const text of ['a\x1erediscue 1 70617373 oops\nb\x1erediscue 1 ', '70'.repeat(9000), '61\nc', record('2', 'x')])
    filter.add(Buffer.from(text));
  expect([output, records]).toEqual(['abc', ['2']]);
});

test('each process has its own source, and a new one after exec', () => {
  const sources: { events: HookEvent[]; isClosed: boolean }[] = [];
  const reporters = new Reporters(
    () => {
      const source = { events: [] as HookEvent[], isClosed: false };
      sources.push(source);
      return { send: (event) => source.events.push(event), close: () => Object.assign(source, { isClosed: true }) };
    },
    (event) => event,
  );
  const hello = '{"event":"hello","by":"node","pid":1}\n';
  for (const [name, text] of [
    ['1', `${hello}{"event":"file",`],
    ['2', hello],
    ['1', '"path":"/app/.env"}\n'],
    ['1', hello],
  ] as const)
    reporters.add(name, Buffer.from(text));
  expect(sources.map(({ events, isClosed }) => [events.length, isClosed])).toEqual([
    [2, true],
    [1, false],
    [1, false],
  ]);
});
