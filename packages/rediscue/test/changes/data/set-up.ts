// The data of a trial, and the traits that come after its earlier backups.
import { hash } from 'node:crypto';
import { statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { infoOf } from '../connect.ts';
import type { Group } from './group.ts';

/** Enough to hold a command halfway. */
export const cartCount = 3000;

export const commandsFor = (count: number, commandOf: (id: number) => string[], from = 0): string[][] =>
  Array.from({ length: count }, (_, index) => commandOf(from + index));

/** It can't be compressed, so a snapshot has a known size. */
export const valueFor = (name: string): string => hash('sha384', name, 'base64url');

export async function fillServers(group: Group): Promise<void> {
  await group.awaitReplicas();
  await group.write([
    ...commandsFor(cartCount, (id) => ['set', `cart:${id}`, valueFor(`cart ${id}`)]),
    ...commandsFor(100, (id) => ['set', `session:${id}`, `s${id}`, 'EX', '540']),
    ...commandsFor(20, (id) => ['hset', `user:${id}`, 'name', `n${id}`, 'city', `c${id}`]),
    ...commandsFor(20, (id) => ['rpush', 'queue', `v${id + 1}`]),
    ...commandsFor(20, (id) => ['zadd', 'scores', String(id), `p${id}`]),
    ...commandsFor(20, (id) => ['xadd', 'events', `${id + 1}-0`, 'kind', 'paid']),
  ]);
  if (group.trial.layout !== 'cluster')
    await group.write([['select', '3'], ...commandsFor(600, (id) => ['set', `stock:${id}`, `old${id}`])]);
  await group.awaitReplicas();
}

/** What happens between a backup and its restore: keys are deleted, changed and added. */
export async function changeData(group: Group): Promise<void> {
  await group.write([
    ...commandsFor(cartCount / 2, (id) => ['del', `cart:${id * 2}`]),
    ...commandsFor(cartCount / 4, (id) => ['set', `cart:${id * 4 + 1}`, valueFor(`newer cart ${id}`)]),
    ...commandsFor(1000, (id) => ['set', `invoice:${id}`, valueFor(`invoice ${id}`)]),
  ]);
  if (group.trial.layout !== 'cluster')
    await group.write([['select', '3'], ...commandsFor(300, (id) => ['set', `stock:${id}`, `new${id}`])]);
}

export async function applyTraits(group: Group): Promise<void> {
  await group.awaitReplicas();
  await spoilReplica(group);
  const { littleDisk } = group.trial;
  if (littleDisk === null) return;
  const folder = join(group.first.world.folder, littleDisk, 'data');
  const { bavail, bsize } = statfsSync(folder);
  writeFileSync(join(folder, 'ballast'), Buffer.alloc(bavail * bsize - 32 * 1024));
}

async function spoilReplica(group: Group): Promise<void> {
  const [, replica] = group.servers;
  const difference = group.trial.replica;
  if (!replica || difference === null) return;
  await group.on(replica, async (redis) => {
    if (difference === 'evicts') {
      const limit = String(Number((await infoOf(redis)).used_memory) - 150_000);
      await redis.call('CONFIG', 'SET', 'replica-ignore-maxmemory', 'no', 'maxmemory-policy', 'allkeys-lru');
      await redis.call('CONFIG', 'SET', 'maxmemory', limit);
      return;
    }
    await redis.call('CONFIG', 'SET', 'replica-read-only', 'no');
    const keys = (await redis.keys('cart:*')).toSorted().slice(0, 300);
    await redis.pipeline(keys.map((key) => (difference === 'lacks keys' ? ['del', key] : ['set', key, 'x']))).exec();
  });
}
