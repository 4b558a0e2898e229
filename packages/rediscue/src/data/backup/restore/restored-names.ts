import { isFullBatch } from '../../keys/pace/batches.ts';
import { Pacer } from '../../keys/pace/pacer.ts';
import { findSources } from '../sources/find.ts';
import { readDumps } from './dumps.ts';
import type { KeyName } from './key-names.ts';
import { nameFor, type RestoreKeysRequest } from './some-keys.ts';
import { openDestination } from './to-server.ts';
import { valueDigests } from './value-digest.ts';
import { type Destination, destinationOf } from './write-backup.ts';

const answerMs = 30_000;

/** A key that a restore writes, as the target names it. */
export interface RestoredName extends KeyName {
  /** The target had it before. */
  isThere: boolean;
  /** The digest and the size of its value in the backup. Null: unknown. */
  digest: string | null;
  bytes: number;
}

/** Gives the names of all keys that a restore is about to write, in batches. */
export async function listNames(
  { target, selection, databases, ...backup }: Omit<RestoreKeysRequest, 'overwrite' | 'onProgress'>,
  onNames: (names: RestoredName[]) => unknown,
): Promise<void> {
  const { signal } = backup;
  const destinations: Destination[] = [];
  try {
    for (const group of await findSources(target, signal))
      destinations.push(await openDestination(group, target, databases, signal));
    const found: (KeyName & { dump: Buffer })[] = [];
    let bytes = 0;
    const pacers = new Map(destinations.map((at) => [at, Pacer.on(at.connection, { timeoutMs: answerMs, signal })]));
    const pacerOf = (key: Buffer) => pacers.get(destinationOf(destinations, key)) as Pacer;
    const flush = async (): Promise<void> => {
      const digests = valueDigests(found.map(({ dump }) => dump));
      const names = found
        .splice(0)
        .map(({ db, key, dump }, index) => ({ db, key, digest: digests[index] ?? null, bytes: dump.length }));
      bytes = 0;
      if (names.length > 0) await onNames(await arePresent(names, pacerOf));
    };
    await readDumps(backup, {
      wants: (key) => nameFor(selection, key) !== null,
      onDump: (key, dump) => {
        const name = nameFor(selection, key);
        if (name !== null) found.push({ db: selection.into ?? key.db, key: Buffer.from(name), dump });
        bytes += dump.length;
      },
      onPause: async () => {
        if (isFullBatch(found.length, bytes)) await flush();
      },
    });
    await flush();
  } finally {
    for (const { connection } of destinations) connection.close();
  }
}

async function arePresent(
  names: readonly Omit<RestoredName, 'isThere'>[],
  pacerOf: (key: Buffer) => Pacer,
): Promise<RestoredName[]> {
  const known: RestoredName[] = [];
  for (const [pacer, some] of Map.groupBy(names, ({ key }) => pacerOf(key)))
    for (const [db, asked] of Map.groupBy(some, (each) => each.db)) {
      const commands = [['SELECT', String(db)], ...asked.map(({ key }) => ['EXISTS', key])];
      const [, ...replies] = await pacer.ask(commands);
      // After an error, the key counts as present: an undo must not delete it.
      for (const [index, each] of asked.entries()) known.push({ ...each, isThere: replies[index] !== 0 });
    }
  return known;
}
