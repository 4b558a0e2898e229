// The program of an app that writes all the time, one write after the other. It gets a `Setup`, and answers when it
// writes, or exits if it can't. After the next message it answers when it writes again: with what it waited meanwhile.
import '../../../../common/older-node.ts';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientWait } from '../../../../stack/contract.ts';
import { clientOf, type Setup } from './client.ts';

const everyMs = 5;
/** A failover must not wait for an app that can't reach Redis. */
const startMs = 5000;
/** A client that needs longer has given up. */
const recoveredMs = 25_000;
/** Our keys expire after this time, even if we die. */
const expiry = { expiration: { type: 'EX', value: 60 } } as const;

process.on('disconnect', () => process.exit());
const [setup] = (await once(process, 'message')) as [Setup];
const key = `rediscue:drill:${setup.tag === '' ? '' : `{${setup.tag}}:`}app:${process.pid}`;
const client = clientOf(setup);
// Without a listener, an error would end the process.
client.on('error', () => undefined);

/** When the last acknowledged write was sent, and when it was acknowledged. */
let last = { sentAt: 0, at: 0 };
let longestMs = 0;
let errors = 0;

async function write(): Promise<void> {
  await client.connect().catch(() => undefined);
  for (let count = 0; ; count += 1) {
    const sentAt = performance.now();
    try {
      await client.set(key, String(count), expiry);
      const at = performance.now();
      longestMs = Math.max(longestMs, at - last.at);
      last = { sentAt, at };
    } catch {
      errors += 1;
    }
    await sleep(everyMs);
  }
}

/** Waits until a write that is sent from now on is acknowledged. False if none is in time. */
async function nextWrite(withinMs: number): Promise<boolean> {
  const since = performance.now();
  while (last.sentAt <= since && performance.now() < since + withinMs) await sleep(everyMs);
  return last.sentAt > since;
}

void write();
if (!(await nextWrite(startMs))) process.exit();
// What happened until now doesn't count.
[longestMs, errors] = [0, 0];
process.send?.('started');
await once(process, 'message');
const isWriting = await nextWrite(recoveredMs);
const wait: ClientWait = { by: setup.by, waitedMs: isWriting ? longestMs : null, errors };
await Promise.race([client.del(key).catch(() => undefined), sleep(everyMs * 20)]);
process.send?.(wait);
