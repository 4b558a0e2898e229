// The apps of a shop, for the pictures: `shop.ts web|worker|admin`. They find the primary through the Sentinels.
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const name = process.argv[2] ?? '';
const sentinels = [26379, 26380, 26381].map((port) => ({ host: '127.0.0.1', port }));
const connection = { sentinels, name: 'shop', connectionName: name };
const ignore = (): undefined => undefined;
const anyId = (): number => Math.floor(Math.random() * 20_000);
process.on('unhandledRejection', ignore);

async function repeat(everyMs: number, work: () => Promise<unknown>): Promise<never> {
  for (;;) await Promise.all([work().catch(ignore), sleep(everyMs)]);
}

if (name === 'worker') new Worker('mail', async () => undefined, { connection }).on('error', ignore);
else {
  const redis = new Redis(connection).on('error', ignore);
  if (name === 'admin') void repeat(100, () => redis.keys('session:*:cart'));
  else {
    const queue = new Queue('mail', { connection }).on('error', ignore);
    void repeat(4, () => redis.get(`product:${anyId()}`));
    void repeat(15, () => redis.set(`session:${anyId()}`, 'x'.repeat(200), 'EX', 3600));
    void repeat(200, () => queue.add('welcome', {}, { removeOnComplete: true }));
  }
}
