import { slotOf } from '../../../redis/index.ts';
import type { KeyRecord } from '../../../redis/rdb/index.ts';
import { type BackupToRead, readDumps } from './dumps.ts';
import { isIn } from './stray-keys.ts';
import type { Transfer } from './transfer.ts';
import type { TriedServer } from './trial.ts';
import type { KeyWriter, Placement } from './writer.ts';

/** A primary that takes keys: all, or those of its slots. */
export interface Destination extends TriedServer {
  writer: KeyWriter;
}

export function destinationOf(destinations: readonly Destination[], key: Buffer): Destination {
  const [first] = destinations;
  if (first?.slots === null) return first;
  const slot = slotOf(key);
  const found = destinations.find(({ slots }) => slots !== null && isIn(slots, slot));
  // Every slot was seen to be served before anything was written.
  if (found === undefined) throw new Error(`no node serves slot ${slot}`);
  return found;
}

interface WriteRequest extends BackupToRead {
  destinations: readonly Destination[];
  transfer: Transfer;
  /** The key's destination; null to skip it. */
  place: (key: KeyRecord) => Placement | null;
  onProgress: () => void;
}

/** Writes keys of a backup, each in the way that its server takes, and waits for all replies. */
export async function writeBackup({
  destinations,
  transfer,
  place,
  onProgress,
  ...backup
}: WriteRequest): Promise<void> {
  let placement: Placement | null = null;
  /** A value may take any number of commands, so they are sent between two pieces of the backup. */
  const rewrites: (() => Promise<void>)[] = [];
  await readDumps(backup, {
    wants: (key) => {
      placement = place(key);
      return placement !== null && transfer.wayOf(key) !== 'none';
    },
    onDump: (key, dump) => {
      const to = placement as Placement;
      const { writer } = destinationOf(destinations, to.name);
      const { type, expiresAt } = key;
      if (transfer.wayOf(key) === 'dump') writer.add(key, dump, to);
      else if (expiresAt === null || expiresAt > transfer.dialect.now)
        rewrites.push(() => writer.addByCommands({ type, expiresAt }, dump, to, transfer.dialect));
    },
    onPause: async () => {
      for (const rewrite of rewrites.splice(0)) await rewrite();
      for (const { writer } of destinations) if (writer.isFull) await writer.flush();
      onProgress();
    },
  });
  for (const { writer } of destinations) await writer.finish();
}
