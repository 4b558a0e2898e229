// A BullMQ app with the default settings of ioredis: `app.ts web|worker SENTINEL-PORTS`. The web process adds ten jobs
// a second, and prints the time of each one that Redis accepted.
import { setTimeout as sleep } from 'node:timers/promises';
import { type ConnectionOptions, Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const [name = '', ports = ''] = process.argv.slice(2);
// BullMQ's own ioredis 5 never reconnects if it hears of a failover while it asks a Sentinel for the primary.
const connection = new Redis({
  sentinels: ports.split(',').map((port) => ({ host: '127.0.0.1', port: Number(port) })),
  name: 'mymaster',
  password: process.env.REDIS_PASSWORD ?? '',
  sentinelPassword: process.env.REDIS_PASSWORD ?? '',
  connectionName: name,
  // Without this, a client stays on a primary that is frozen or cut off.
  failoverDetector: true,
  protocol: 2,
  ...(name === 'worker' && { maxRetriesPerRequest: null }),
}) as unknown as ConnectionOptions;
const ignore = (): undefined => undefined;
process.on('unhandledRejection', ignore);

if (name === 'worker') new Worker('mail', async () => undefined, { connection }).on('error', ignore);
else {
  const queue = new Queue('mail', { connection }).on('error', ignore);
  for (;;) {
    await queue.add('welcome', {}, { removeOnComplete: true }).then(() => console.log(Date.now()), ignore);
    await sleep(100);
  }
}
