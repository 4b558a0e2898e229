// Cuts a network, and restores it when its parent asks for that, exits, is killed or hangs. It runs in a session of its
// own: a closed terminal doesn't stop it. The first line of standard input is a `CutPlan`.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { ownIdentity } from '../../../common/os/identity.ts';
import { makeDrillsFolder } from '../history.ts';
import { type CutPlan, type GuardMessage, leftoverFile, restore, runAll } from './cut-plan.ts';

/** A parent that says nothing for this long was stopped, or hangs. */
const silentMs = 10_000;
const checkEveryMs = 500;
const retryMs = 1000;
const maxTries = 120;

/** The parent may be gone. */
process.stdout.on('error', () => undefined);
const send = (message: GuardMessage) => process.stdout.write(`${JSON.stringify(message)}\n`);

const ended = Promise.withResolvers<void>();
for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, () => ended.resolve());
const input = createInterface(process.stdin);
input.once('close', () => ended.resolve());
const [line] = (await new Promise((resolve) => input.once('line', (text) => resolve([text])))) as [string];
const plan: CutPlan = JSON.parse(line);
let heardAt = performance.now();
input.on('line', () => {
  heardAt = performance.now();
});

// Should this process be killed, the next drill restores the network.
function savePlan(): string | null {
  try {
    const folder = makeDrillsFolder(plan.folder);
    const text = JSON.stringify({ ...plan, guard: ownIdentity(folder) });
    writeFileSync(join(folder, leftoverFile), text, { mode: 0o600 });
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}
const failure = savePlan() ?? (await runAll(plan.cut, plan));
if (failure === null) {
  send({ event: 'cut' });
  const until = performance.now() + plan.limitMs;
  const isOver = () => performance.now() > Math.min(until, heardAt + silentMs);
  while (!isOver()) if (await Promise.race([ended.promise.then(() => true), sleep(checkEveryMs)])) break;
}
let why = await restore(plan);
for (let tries = 1; why !== null && tries < maxTries; tries += 1) {
  await sleep(retryMs);
  why = await restore(plan);
}
send(failure === null ? { event: 'healed', why } : { event: 'failed', why: failure });
process.exit(0);
