// Cuts a network, and restores it when its parent asks for that, exits, is killed or hangs. It runs in a session of its
// own: a closed terminal doesn't stop it. The first line of standard input is an `Order`.
import '../../../common/older-node.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { ownIdentity } from '../../../common/os/identity.ts';
import { makeDrillsFolder } from '../history.ts';
import { type GuardMessage, leftoverFile, type Order, restore, runAll } from './order.ts';

/** A parent that says nothing for this long was stopped, or hangs. */
const silentMs = 10_000;
const lookMs = 500;
const againMs = 1000;
const mostTries = 120;

/** The parent may be gone. */
process.stdout.on('error', () => undefined);
const say = (message: GuardMessage) => process.stdout.write(`${JSON.stringify(message)}\n`);

const ended = Promise.withResolvers<void>();
for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, () => ended.resolve());
const input = createInterface(process.stdin);
input.once('close', () => ended.resolve());
const [line] = (await new Promise((resolve) => input.once('line', (text) => resolve([text])))) as [string];
const order: Order = JSON.parse(line);
let heardAt = performance.now();
input.on('line', () => {
  heardAt = performance.now();
});

// Should this process be killed, the next drill restores the network.
function note(): string | null {
  try {
    const folder = makeDrillsFolder(order.folder);
    const text = JSON.stringify({ ...order, guard: ownIdentity(folder) });
    writeFileSync(join(folder, leftoverFile), text, { mode: 0o600 });
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}
const failure = note() ?? (await runAll(order.cut, order));
if (failure === null) {
  say({ event: 'cut' });
  const until = performance.now() + order.limitMs;
  const isOver = () => performance.now() > Math.min(until, heardAt + silentMs);
  while (!isOver()) if (await Promise.race([ended.promise.then(() => true), sleep(lookMs)])) break;
}
let why = await restore(order);
for (let tries = 1; why !== null && tries < mostTries; tries += 1) {
  await sleep(againMs);
  why = await restore(order);
}
say(failure === null ? { event: 'healed', why } : { event: 'failed', why: failure });
process.exit(0);
