import { plural } from '../../../common/text/plural.ts';
import type { UsedDatabase } from '../../../redis/index.ts';
import { Keyspace } from '../keyspace.ts';
import type { Pace } from '../pace/governor.ts';
import { scanDatabase, type Unseen } from './scan.ts';
import { LiveServer, type ServerAddress } from './server.ts';

export interface InspectOptions {
  pace: Pace;
  match?: string | undefined;
  /** Number of keys to inspect; all of them if it is undefined. */
  sample?: number | undefined;
  /** The only database that counts; all where it is null. */
  database: number | null;
  signal: AbortSignal;
  onProgress?: (seen: number, of: number) => void;
}

export interface Inspection {
  keyspace: Keyspace;
  /** Keys that the servers say they have, without those that can't be read. */
  total: number;
  servers: { name: string; role: 'primary' | 'replica'; version: string | null; info: ReadonlyMap<string, string> }[];
  /** No key of these servers was left out, by a pattern, a database or a missing right. */
  isWhole: boolean;
  notChecked: { what: string; why: string }[];
  /** What a server answered for the first key that it lists, but hides. */
  refusal?: string | undefined;
}

/** Servers that hold the same keys: the first that can be used is asked. */
export type Holders = readonly ServerAddress[];

/** Inspects the keys of live servers, one group after the other (the shards of a cluster). */
export async function inspectServers(groups: readonly Holders[], options: InspectOptions): Promise<Inspection> {
  const servers: LiveServer[] = [];
  try {
    for (const holders of groups) servers.push(await openFirst(holders, options));
    const keyspace = new Keyspace(Date.now());
    const used: (UsedDatabase & { server: LiveServer })[] = [];
    for (const server of servers) used.push(...(await server.usedDatabases()).map((each) => ({ server, ...each })));
    const parts = used.filter(({ database }) => options.database === null || options.database === database);
    let total = parts.reduce((sum, { keys }) => sum + (keys ?? 0), 0);
    // Without a count, a sample can't be scaled up: all keys are read.
    const sample = parts.some(({ keys }) => keys === null) ? undefined : options.sample;
    const notChecked: Inspection['notChecked'] = [];
    let hidden = 0;
    let refusal: string | undefined;
    for (const { server, database, keys, expires } of parts) {
      await server.select(database);
      // Each part gives as much of the sample as it has of the keys; what is less than one key is left to chance, so
      // that small parts do not count for more.
      const atMost = sample === undefined ? undefined : Math.floor((sample * (keys ?? 0)) / total + Math.random());
      if (atMost === 0) continue;
      const unseen = await scanDatabase(server, database, expires !== 0, { match: options.match, atMost }, (key) => {
        keyspace.add(key);
        if (keys === null) total += 1;
        if (keyspace.keys % 1000 === 0) options.onProgress?.(keyspace.keys, total);
      });
      if (atMost !== undefined) unseen.hidden = Math.round(unseen.hidden * Math.max(1, (keys ?? 0) / atMost));
      refusal ??= unseen.refusal;
      if (keys !== null) hidden += unseen.hidden;
      notChecked.push(...unseenOf(unseen, `${server.name} database ${database}`));
    }
    return {
      keyspace,
      total: total - hidden,
      servers: servers.map(({ name, role, version, info }) => ({ name, role, version, info })),
      isWhole: options.match === undefined && parts.length === used.length && hidden === 0,
      notChecked,
      refusal,
    };
  } finally {
    for (const server of servers) server.close();
  }
}

function unseenOf({ hidden, whyHidden, noMemory, noTtl }: Unseen, where: string): Inspection['notChecked'] {
  return [
    ...(hidden > 0
      ? [{ what: `${plural(hidden, 'key')} of ${where}`, why: whyHidden ?? "the user isn't allowed to read them" }]
      : []),
    ...(noMemory === null ? [] : [{ what: `the size of keys of ${where}`, why: noMemory }]),
    ...(noTtl ? [{ what: `the TTL of keys of ${where}`, why: noTtl }] : []),
  ];
}

/** Throws the error of the last one: the primary, whose answer counts. */
async function openFirst(holders: Holders, { signal, pace }: InspectOptions): Promise<LiveServer> {
  let failure: unknown;
  for (const address of holders) {
    try {
      return await LiveServer.open(address, signal, pace);
    } catch (error) {
      signal.throwIfAborted();
      failure = error;
    }
  }
  throw failure;
}
