import { open, stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { StackEvent } from './contract.ts';
import { layout } from './layout.ts';

const everyMs = 50;
/** The last events are read from this much of the journal's end. */
const tailBytes = 64 * 1024;

/** The current end of the journal. Later events are new. */
export const journalEnd = async (folder: string): Promise<number> =>
  (await stat(layout(folder).journal).catch(() => null))?.size ?? 0;

/** Yields events from byte `from` of the journal on, as they are written, until the signal is aborted. */
export async function* followEvents(folder: string, from: number, signal: AbortSignal): AsyncGenerator<StackEvent> {
  let at = from;
  while (!signal.aborted) {
    const { events, end } = await readFrom(folder, at);
    at = end;
    yield* events;
    if (events.length === 0) await sleep(everyMs);
  }
}

/** The last events, the oldest first. */
export async function lastEvents(folder: string, count: number): Promise<StackEvent[]> {
  const end = await journalEnd(folder);
  return (await readFrom(folder, Math.max(0, end - tailBytes))).events.slice(-count);
}

async function readFrom(folder: string, from: number): Promise<{ events: StackEvent[]; end: number }> {
  const handle = await open(layout(folder).journal).catch(() => null);
  if (handle === null) return { events: [], end: from };
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(tailBytes), 0, tailBytes, from);
    // A line that is still being written is read next time.
    const whole = buffer.subarray(0, buffer.subarray(0, bytesRead).lastIndexOf(10) + 1);
    return { events: whole.toString().split('\n').flatMap(parsed), end: from + whole.length };
  } finally {
    await handle.close();
  }
}

function parsed(line: string): StackEvent[] {
  try {
    return line === '' ? [] : [JSON.parse(line)];
  } catch {
    // The first line may be cut off where the last 64 KiB begin.
    return [];
  }
}
