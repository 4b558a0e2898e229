import { url as debuggerUrl } from 'node:inspector';
import { Worker } from 'node:worker_threads';

/**
 * A loop without an end, or a program that never returns, keeps vitest from ending a test that takes too long: the
 * whole run would stand still. A thread of this process notices it, says where it hangs, and ends the process.
 */
const started = globalThis as { rediscueStandstill?: Worker };
// Somebody who debugs a test stops it for as long as they like.
if (started.rediscueStandstill === undefined && debuggerUrl() === undefined) {
  const beats = new Int32Array(new SharedArrayBuffer(4));
  setInterval(() => Atomics.add(beats, 0, 1), 1000).unref();
  started.rediscueStandstill = new Worker(new URL('./standstill-watcher.ts', import.meta.url), {
    // As long as a test may take.
    workerData: { beats, limitMs: Number(process.env.STANDSTILL_MS ?? 300_000) },
    execArgv: [],
  });
  started.rediscueStandstill.unref();
}
