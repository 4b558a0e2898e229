import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { afterAll, expect, test, vi } from 'vitest';
import { readStream, tailOf } from './tail.ts';

const folder = mkdtempSync(join(tmpdir(), 'rediscue-tail-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const patient = { nextMs: 60_000, totalMs: 60_000 };

const saved = {
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with a mark': (text: string) => Buffer.from(`\uFEFF${text}`),
  'UTF-16LE': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16BE': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
};

test.each(Object.entries(saved))('the end of a log in %s', async (name, save) => {
  const last = 'für REDIS_URL: ECONNREFUSED 127.0.0.1:6379\n';
  const file = join(folder, name);
  for (const before of ['', 'started\n', 'a line that is old\n'.repeat(130_000)]) {
    const bytes = save(before + last);
    writeFileSync(file, bytes);
    const pieces = Array.from({ length: Math.ceil(bytes.length / 65_537) }, (_, index) =>
      bytes.subarray(index * 65_537, (index + 1) * 65_537),
    );
    const streamed = await readStream(Readable.from(pieces), patient, new AbortController().signal);
    for (const tail of [await tailOf(file), streamed]) {
      expect(tail.text.endsWith(`\n${last}`) || tail.text === last).toBe(true);
      expect(tail.text).not.toMatch(/[\0\uFEFF\uFFFD]/);
      expect(tail.skippedLines).toBe(before.split('\n').length + 1 - tail.text.split('\n').length);
    }
  }
});

test('a pipe may take long to begin, and ends when it goes quiet', async ({ onTestFinished }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const pipe = new PassThrough();
  const read = readStream(pipe, { nextMs: 1000, totalMs: 7000 }, new AbortController().signal);
  await vi.advanceTimersByTimeAsync(4000);
  pipe.write('late\n');
  await vi.advanceTimersByTimeAsync(1500);
  expect(pipe.destroyed).toBe(true);
  expect((await read).text).toBe('late\n');
});
