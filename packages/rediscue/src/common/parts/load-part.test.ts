import { mkdtempSync, readdirSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keepCompiledCode } from './compiled-code.ts';
import { PartLoader } from './load-part.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rediscue-parts-'));
  vi.stubEnv('NODE_COMPILE_CACHE', '');
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', '');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

/** Installs a program whose parts `a` and `b` share a counter, in a chunk that is large enough to be kept. */
function install(first = 0): PartLoader {
  const chunks = [
    `function(){return[{count:${first}}]${' '.repeat(10_000)}},`,
    'function(chunks){return{a:++chunks[0][0].count}},',
    'function(chunks){return{b:++chunks[0][0].count}},',
    'async function(chunks,meta,load){return{all:await Promise.all([load("a"),load("b"),load("a")])}},',
  ];
  writeFileSync(join(folder, 'new.js'), chunks.join(''));
  renameSync(join(folder, 'new.js'), join(folder, 'parts.js'));
  const offsets = [0, ...chunks.map((_, at) => chunks.slice(0, at + 1).join('').length)];
  return new PartLoader(folder, { version: first, offsets, parts: { a: '0-1', b: '0-0 2-2', both: '3-3' } });
}

test('parts share their chunks, and each runs once', async () => {
  expect(await install().start('both')).toEqual({ all: [{ a: 1 }, { b: 2 }, { a: 1 }] });
});

test('a running program keeps its own code after an upgrade', async () => {
  const running = install();
  install(1000);
  expect(await running.start('b')).toEqual({ b: 1 });
});

test('a new version replaces the compiled code of the old one', async () => {
  const cache = join(folder, 'compiled');
  for (const first of [1, 1, 2]) {
    expect(await install(first).start('a', cache)).toEqual({ a: first + 1 });
    keepCompiledCode();
    expect(readdirSync(cache)).toHaveLength(1);
  }
});

test('a package that is not bundled, and a file that is cut off, are errors', async () => {
  const loader = install();
  await expect(loader.start('optional-package')).rejects.toThrow('The program has no part optional-package');
  truncateSync(join(folder, 'parts.js'), 40);
  await expect(loader.start('b')).rejects.toThrow('parts.js is incomplete. Install Rediscue again.');
});
