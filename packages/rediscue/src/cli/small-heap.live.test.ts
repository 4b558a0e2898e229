import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** It exits while V8 compiles in the background, and while the heap is at its limit. */
const program = (arrays: number): string => `
  require(${JSON.stringify(`${import.meta.dirname}/small-heap.ts`)}).keepHeapSmall();
  const body = (at) => Array.from({ length: 400 }, (_, k) => 'o.a = (o.a + o.b * ' + (k + at) + ') | 0;').join('');
  const functions = Array.from({ length: 120 }, (_, at) => new Function('o', body(at)));
  for (let round = 0; round < 10; round++) for (const each of functions) each({ a: 1, b: 2 });
  globalThis.kept = Array.from({ length: ${arrays} }, () => new Array(300000));
  process.exit(0);`;

test.each([1, 2, 3, 4, 5, 6, 7, 8])('a process with a small heap exits (%d large arrays)', (arrays) => {
  const { status } = spawnSync(process.execPath, ['-e', program(arrays)], { timeout: 25_000, killSignal: 'SIGKILL' });
  expect(status).toBe(0);
});
