import { parentPort, workerData } from 'node:worker_threads';
import { isRediscueError } from '../../common/errors/errors.ts';
import { changeOf, queryOf } from './operations.ts';
import { type PackedSamples, Unpacker } from './packed-samples.ts';
import { readSeries, type SeriesQuery } from './series/read.ts';
import { Store, type StoreState } from './store.ts';

export interface Call {
  id: number;
  name: string;
  values: unknown[];
}

export interface Answer {
  /** Null if no answer is expected. */
  id: number | null;
  result?: unknown;
  /** An error of ours has to be made again on the other side: only its fields arrive there. */
  error?: unknown;
  state: StoreState;
}

/** With the second that samples wait in the agent, a crash loses five at most. */
const flushEveryMs = 4000;

const port = parentPort;
const unpacker = new Unpacker();
if (port === null) throw new Error('the store runs in a thread of its own');
const send = (answer: Answer) => port.postMessage(answer);
const failed = (id: number, error: unknown, state: StoreState) => {
  const { code, exit, message, hint } = error as Record<string, unknown>;
  send({ id, error: isRediscueError(error) ? { code, exit, message, hint } : error, state });
};

try {
  serve(await Store.in(workerData.folder));
} catch (error) {
  failed(0, error, { problem: null, dropped: 0 });
}

function serve(store: Store): void {
  const timer = setInterval(() => {
    store.flush();
    send({ id: null, state: store.state });
  }, flushEveryMs);
  port?.on('message', ({ id, name, values }: Call) => {
    try {
      send({ id, result: answer(store, name, values), state: store.state });
    } catch (error) {
      failed(id, error, store.state);
    }
    if (name !== 'close') return;
    clearInterval(timer);
    port.close();
  });
  send({ id: 0, state: store.state });
}

function answer(store: Store, name: string, values: unknown[]): unknown {
  if (name === 'record') return store.record((values[0] as PackedSamples[]).map((parcel) => unpacker.unpack(parcel)));
  if (name === 'flush') return store.flush();
  if (name === 'close') return store.close();
  if (name === 'series')
    return store.read((database, { names }) => readSeries(database, names, values[0] as SeriesQuery));
  const query = queryOf(name);
  return query === undefined
    ? store.change(changeOf(name)?.(...values) ?? [])
    : store.read((database) => query(database, ...values));
}
