import { createHash } from 'node:crypto';
import { restoreCommand } from '../../../common/redis/restore-commands.ts';
import { type Command, RedisError, type Reply } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { keysErrors } from '../../keys/errors.ts';
import { batchesOf, bytesOf } from '../../keys/pace/batches.ts';
import { weightOf } from '../../keys/pace/governor.ts';
import { type Ask, Pacer } from '../../keys/pace/pacer.ts';
import { readValue, type ValueSource } from '../sources/read-value.ts';
import { settledSources } from '../sources/reshard.ts';
import { oldestFormat, wholeValues } from '../sources/scan.ts';
import type { KeyName } from './key-names.ts';
import { type LateWrites, Overwriter } from './overwriter.ts';
import type { RestoredName } from './restored-names.ts';
import { openDestination } from './to-server.ts';
import { valueDigests } from './value-digest.ts';
import { type Destination, destinationOf } from './write-backup.ts';

const answerMs = 120_000;

type Names = readonly RestoredName[];
interface Servers {
  target: Target;
  signal: AbortSignal;
}
interface Database extends ValueSource {
  /** Error replies are values. */
  all(commands: readonly Command[]): Promise<Reply[]>;
}

/** No write of the app can come between the comparison and the deletion. -1: the value has changed. */
const deleteIfSame = `local dump = redis.call('DUMP', KEYS[1])
if dump and redis.sha1hex(dump) ~= ARGV[1] then return -1 end
return redis.call('UNLINK', KEYS[1])`;

const comparisonWeight = ({ bytes }: RestoredName): number => weightOf(4, bytes);

/** Deletes keys, whatever their values. Returns how many there were. */
export async function deleteNames(names: Names, servers: Servers, late: LateWrites | null): Promise<number> {
  let deleted = 0;
  if (late !== null) {
    const unlinks = names.map(({ db, key }) => ({ db, key, command: [restoreCommand.unlink, key] }));
    await overwriteKeys(unlinks, servers, late, (_, reply, server) => {
      if (reply instanceof RedisError) throw keysErrors.refused({ server, reply: reply.text });
      deleted += Number(reply);
    });
    return deleted;
  }
  await inSlices(
    names,
    servers,
    () => 2,
    async (at, some) => {
      const replies = await at.ask(...some.map(({ key }) => ['UNLINK', key]));
      deleted += replies.filter((reply) => reply === 1).length;
    },
  );
  return deleted;
}

/** A RESTORE or an UNLINK. */
export interface KeyCommand extends KeyName {
  command: Command;
}

export const overwriteKeys = (
  commands: readonly KeyCommand[],
  servers: Servers,
  late: LateWrites,
  onReply: (name: KeyName, reply: Reply, server: string) => void,
): Promise<void> =>
  byServer(commands, servers, async (server, pacer, own) => {
    const overwriter = new Overwriter(pacer, server, late);
    const writes = own.map(({ command, ...name }) => ({
      ...name,
      commands: [command],
      dump: Buffer.isBuffer(command[3]) ? command[3] : null,
      bytes: bytesOf(command),
      read: ([reply = null]: Reply[]) => onReply(name, reply, server),
    }));
    for (const batch of batchesOf(writes)) await overwriter.write(batch);
  });

/** Deletes the keys that still have the value of the backup. `changed`: those with another one. */
export async function deleteUnchanged(names: Names, servers: Servers): Promise<{ deleted: number; changed: Names }> {
  let deleted = 0;
  const changed: RestoredName[] = [];
  await inSlices(names, servers, comparisonWeight, async (at, some) => {
    const values = await valuesOf(some, at);
    changed.push(...values.filter(({ isSame }) => !isSame).map(({ name }) => name));
    const same = values.filter(({ isSame }) => isSame);
    const replies = await at.all(
      same.map(({ name, dump }) => [
        'EVAL',
        deleteIfSame,
        '1',
        name.key,
        createHash('sha1').update(dump).digest('hex'),
      ]),
    );
    // Without scripts or DUMP, the comparison from a moment ago has to do.
    const refused = same.filter((_, index) => replies[index] instanceof RedisError);
    const plain = await at.ask(...refused.map(({ name }) => ['UNLINK', name.key]));
    deleted += [...replies, ...plain].filter((reply) => reply === 1).length;
    changed.push(...same.filter((_, index) => replies[index] === -1).map(({ name }) => name));
  });
  return { deleted, changed };
}

/** The keys that have the value of the backup. */
export async function unchangedOf(names: Names, servers: Servers): Promise<Names> {
  const same: RestoredName[] = [];
  await inSlices(names, servers, comparisonWeight, async (at, some) => {
    for (const { name, isSame } of await valuesOf(some, at)) if (isSame) same.push(name);
  });
  return same;
}

/** Of those keys that exist. */
async function valuesOf(names: Names, at: Database): Promise<{ name: RestoredName; dump: Buffer; isSame: boolean }[]> {
  const replies = await at.all(names.map(({ key }) => ['DUMP', key]));
  const values: { name: RestoredName; dump: Buffer }[] = [];
  for (const [index, name] of names.entries()) {
    const reply = replies[index];
    const dump = reply instanceof RedisError ? await dumpByCommands(name.key, at) : reply;
    if (Buffer.isBuffer(dump)) values.push({ name, dump });
  }
  const digests = valueDigests(values.map(({ dump }) => dump));
  return values.map(({ name, dump }, index) => ({
    name,
    dump,
    isSame: name.digest !== null && digests[index] === name.digest,
  }));
}

/** Null: the key is gone. Empty: no command reads its value. */
async function dumpByCommands(key: Buffer, at: Database): Promise<Buffer | null> {
  const value = await readValue(key, at);
  if (typeof value === 'string') return Buffer.alloc(0);
  // A dump ends with two bytes for its format, and eight for a checksum.
  return value && Buffer.concat([Buffer.of(value.type), value.body, Buffer.of(oldestFormat, 0), Buffer.alloc(8)]);
}

const inSlices = (
  names: Names,
  servers: Servers,
  weigh: (name: RestoredName) => number,
  work: (at: Database, some: Names) => Promise<void>,
): Promise<void> =>
  byServer(names, servers, async (server, pacer, own) => {
    for (const [db, all] of Map.groupBy(own, (each) => each.db)) {
      await databaseAt(server, pacer.ask).ask(['SELECT', String(db)]);
      for (const batch of batchesOf(all))
        await pacer.each(batch, { kind: 'undo', weigh }, (some, ask) => work(databaseAt(server, ask), some));
    }
  });

async function byServer<Name extends KeyName>(
  names: readonly Name[],
  { target, signal }: Servers,
  work: (server: string, pacer: Pacer, own: Name[]) => Promise<void>,
): Promise<void> {
  if (names.length === 0) return;
  const destinations: Destination[] = [];
  try {
    const databases = new Set(names.map(({ db }) => db));
    for (const group of await settledSources(target, signal))
      destinations.push(await openDestination(group, target, databases, signal));
    for (const [{ connection, server }, own] of Map.groupBy(names, ({ key }) => destinationOf(destinations, key))) {
      connection.allow(wholeValues);
      await work(server, Pacer.on(connection, { timeoutMs: answerMs, signal }), own);
    }
  } finally {
    for (const { connection } of destinations) connection.close();
  }
}

function databaseAt(server: string, all: Ask): Database {
  const ask: Database['ask'] = async (...commands) => {
    const replies = await all(commands);
    const refusal = replies.find((reply) => reply instanceof RedisError);
    if (refusal !== undefined) throw keysErrors.refused({ server, reply: refusal.text });
    return replies;
  };
  return { all, ask, call: async (command) => (await all([command]))[0] ?? null };
}
