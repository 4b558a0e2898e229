// A client with its defaults that is given REDIS_URL and nothing else. It writes a new key 50 times a second, and
// prints `ok KEY` for each acknowledged write and `error WORD` for each failed one.
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@redis/client';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const [name = '', prefix = ''] = process.argv.slice(2);
const url = process.env.REDIS_URL ?? '';
const ignore = (): undefined => undefined;
const acknowledge = (key: string): void => console.log(`ok ${key}`);

const clients: Record<string, () => Promise<(key: string) => Promise<unknown>>> = {
  'node-redis': async () => {
    const client = await createClient({ url }).on('error', ignore).connect();
    return (key) => client.set(key, '1').then(() => acknowledge(key));
  },
  ioredis: async () => {
    const client = new Redis(url).on('error', ignore);
    return (key) => client.set(key, '1').then(() => acknowledge(key));
  },
  // A write is a job that the worker has finished.
  bullmq: async () => {
    const queue = new Queue(prefix, { connection: { url } }).on('error', ignore);
    new Worker(prefix, async () => undefined, { connection: { url } })
      .on('error', ignore)
      .on('completed', (job) => acknowledge(queue.toKey(job.id ?? '')));
    return (key) => queue.add('write', {}, { jobId: key });
  },
};

const write = await (clients[name] as (typeof clients)[string])();
for (let number = 0; ; number += 1) {
  await write(`${prefix}-${number}`).catch((error: Error) => console.log(`error ${error.message.split(' ')[0]}`));
  await sleep(20);
}
