import { url as debuggerUrl } from 'node:inspector';
import { Worker } from 'node:worker_threads';
import { beforeEach } from 'vitest';

/**
 * A loop without an end, or a program that never returns, keeps vitest from ending a test that takes too long: the
 * whole run would stand still. A thread of this process notices it, says where it hangs, and ends the process.
 */
function startWatcher(): () => void {
  const beats = new Int32Array(new SharedArrayBuffer(4));
  const beat = (): void => void Atomics.add(beats, 0, 1);
  setInterval(beat, 1000).unref();
  new Worker(new URL('./standstill-watcher.ts', import.meta.url), {
    // As long as a test may take.
    workerData: { beats, limitMs: Number(process.env.STANDSTILL_MS ?? 300_000) },
    execArgv: [],
  }).unref();
  return beat;
}

const started = globalThis as { rediscueBeat?: () => void };
// Somebody who debugs a test stops it for as long as they like.
if (debuggerUrl() === undefined) {
  started.rediscueBeat ??= startWatcher();
  // Between tests that only compute, no timer gets its turn.
  beforeEach(started.rediscueBeat);
}
