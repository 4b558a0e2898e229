import { Worker } from 'node:worker_threads';
import type { Behaviour, Done, Order } from './listener-thread.ts';
import { freePort } from './ports.ts';
import type { World } from './world.ts';

let thread: Worker | undefined;
let count = 0;
const waiting = new Map<number, (done: Done) => void>();

/** Starts a listener that answers in time, whatever this process does meanwhile. Returns its port. */
export async function listenApart(
  world: Pick<World, 'defer'>,
  behaviour: Behaviour,
  host = '127.0.0.1',
): Promise<number> {
  count += 1;
  const id = count;
  const port = behaviour.kind === 'names' ? 53 : await freePort();
  world.defer(() => order({ id, close: true }));
  await order({ id, host, port, behaviour });
  return port;
}

function order(what: Order): Promise<void> {
  if (thread === undefined) {
    thread = new Worker(new URL('./listener-thread.ts', import.meta.url), {
      execArgv: [],
    });
    thread.on('message', (done: Done) => {
      waiting.get(done.id)?.(done);
      waiting.delete(done.id);
      if (waiting.size === 0) thread?.unref();
    });
  }
  thread.ref();
  const done = new Promise<void>((resolve, reject) =>
    waiting.set(what.id, ({ error }) => (error === undefined ? resolve() : reject(error))),
  );
  thread.postMessage(what);
  return done;
}
