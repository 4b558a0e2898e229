// A client with its defaults that is given a URL and nothing else, in its own process. It writes all the time.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@redis/client';
import { Redis } from 'ioredis';
import type { World } from '../../testbed/index.ts';

type Write = () => Promise<unknown>;

const connect = {
  'node-redis': async (url: string): Promise<Write> => {
    const client = createClient({ url });
    client.on('error', () => undefined);
    await client.connect();
    return () => client.incr('bench:node-redis');
  },
  ioredis: async (url: string): Promise<Write> => {
    const client = new Redis(url);
    client.on('error', () => undefined);
    return () => client.incr('bench:ioredis');
  },
};

type WriterName = keyof typeof connect;
export const writerNames = Object.keys(connect) as WriterName[];

export class UrlWriter {
  readonly name: WriterName;
  readonly #child: ChildProcess;

  private constructor(name: WriterName, child: ChildProcess) {
    this.name = name;
    this.#child = child;
  }

  static async start(world: World, name: WriterName, url: string): Promise<UrlWriter> {
    const child = fork(import.meta.filename, { execArgv: [] });
    world.defer(() => child.kill('SIGKILL'));
    child.send({ name, url });
    const writer = new UrlWriter(name, child);
    await writer.longestWait();
    return writer;
  }

  /** The longest time between two acknowledged writes since the last call, in ms. */
  async longestWait(): Promise<number> {
    this.#child.send('report');
    const [ms] = await once(this.#child, 'message');
    return ms as number;
  }
}

async function keepWriting({ name, url }: { name: WriterName; url: string }): Promise<void> {
  let isAsked = false;
  process.on('message', () => {
    isAsked = true;
  });
  const write = await connect[name](url);
  let longest = 0;
  for (let last = performance.now(); ; await sleep(1)) {
    try {
      await write();
    } catch {
      // The write was under way when the connection broke. An application tries again.
      continue;
    }
    const now = performance.now();
    longest = Math.max(longest, now - last);
    last = now;
    if (!isAsked) continue;
    isAsked = false;
    process.send?.(longest);
    longest = 0;
  }
}

if (process.argv[1] === import.meta.filename && process.send !== undefined) {
  process.once('message', (message) => void keepWriting(message as Parameters<typeof keepWriting>[0]));
  process.on('disconnect', () => process.exit(0));
}
