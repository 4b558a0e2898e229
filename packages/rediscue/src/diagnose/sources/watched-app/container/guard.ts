// A program of its own: it removes the copy of a container if Rediscue can't. Its input closes however Rediscue exits.

import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { callEngine } from '../../probes/runtime/engine-api.ts';
import type { EngineAddress } from '../../probes/runtime/sockets.ts';
import { removeCopy } from './remove-copy.ts';

/** The engine may still be creating the copy, or be busy. */
const tries = 60;
/** Nobody reads the app's output any more. */
const graceSeconds = 5;

for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const) process.on(signal, () => undefined);
const [order = '', last] = (await text(process.stdin)).split('\n');
if (order !== '' && last !== 'done') {
  const { address, name } = JSON.parse(order, (_, value) =>
    value?.type === 'Buffer' ? Buffer.from(value.data) : value,
  ) as { address: EngineAddress; name: string };
  const stop = { method: 'POST', path: `/containers/${name}/stop?t=${graceSeconds}` } as const;
  await callEngine(address, stop, AbortSignal.timeout(3 * graceSeconds * 1000)).catch(() => undefined);
  for (let left = tries; left > 0 && (await removeCopy(address, name)) !== 'removed'; left -= 1) await sleep(1000);
}
