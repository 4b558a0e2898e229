import { randomBytes } from 'node:crypto';
import { CheckFailed, CheckLeftOut } from '../../../redis/checks/check.ts';
import { keySeconds } from '../../../redis/checks/writer.ts';
import { text } from '../../../redis/index.ts';
import type { Session } from '../session.ts';
import { type Shard, shardsOf } from '../shards.ts';
import type { StackCheck, Trial } from '../trial.ts';

/** Sets a test key, calls `use`, and always removes the key. */
export async function withKey<T>(session: Session, key: string, use: (value: string) => Promise<T>): Promise<T> {
  const value = randomBytes(8).toString('hex');
  await session.call('SET', key, value, 'EX', String(keySeconds));
  try {
    return await use(value);
  } finally {
    await session.ask('DEL', key);
  }
}

/** Does the same on each primary, one after the other. */
async function atEach(
  trial: Trial,
  purpose: string,
  use: (app: Session, key: string, value: string, shard: Shard) => Promise<void>,
): Promise<Shard[]> {
  const shards = await shardsOf(trial);
  for (const shard of shards) {
    const app = await trial.enter(shard.primary, 'app');
    const key = trial.key(purpose, shard.tag);
    await withKey(app, key, (value) => use(app, key, value, shard));
  }
  return shards;
}

const names = (nodes: readonly { name: string }[]): string => nodes.map(({ name }) => name).join(', ');

export const write: StackCheck = {
  name: 'write',
  what: 'Writes work',
  run: async (trial) =>
    `${names((await atEach(trial, 'write', async () => undefined)).map(({ primary }) => primary))} accepted a write`,
};

export const read: StackCheck = {
  name: 'read',
  what: 'Reads return what was written',
  run: async (trial) => {
    const shards = await atEach(trial, 'read', async (app, key, value) => {
      const found = text(await app.call('GET', key));
      if (found !== value)
        throw new CheckFailed(`${app.server} returned ${found === undefined ? 'nothing' : 'another value'}`);
    });
    return `${names(shards.map(({ primary }) => primary))} returned the same value`;
  },
};

export const replication: StackCheck = {
  name: 'replication',
  what: 'Every replica receives new writes',
  run: async (trial) => {
    if (trial.stack.nodes.length === trial.stack.primaries) throw new CheckLeftOut('there are no replicas');
    const shards = await atEach(trial, 'replication', async (_, key, value, { replicas }) => {
      for (const node of replicas) {
        const replica = await trial.enter(node, 'app');
        // A cluster replica redirects reads to its primary until the client sends READONLY.
        if (trial.stack.topology === 'cluster') await replica.call('READONLY');
        const isThere = async () => (text(await replica.ask('GET', key)) === value ? true : null);
        await trial.until(isThere, () => `${node.name} (${replica.server}) doesn't have the new key`);
      }
    });
    const replicas = shards.flatMap((shard) => shard.replicas);
    if (replicas.length === 0) throw new CheckFailed('no replica is running');
    return `${names(replicas)} received the write`;
  },
};
