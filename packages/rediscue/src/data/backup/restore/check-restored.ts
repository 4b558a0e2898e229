import { isDeepStrictEqual } from 'node:util';
import { numberText } from '../../../common/text/number-text.ts';
import { plural } from '../../../common/text/plural.ts';
import { minuteMs } from '../../../common/time/duration.ts';
import { ContentDigest, isNewerThanReader, readSnapshot } from '../../../redis/rdb/index.ts';
import { Replica } from '../../../redis/replication/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import { shardContent } from '../format/shard-content.ts';
import { openSnapshot } from '../sources/open-snapshot.ts';
import { type SourceGroup, withoutReplicas } from '../sources/source-group.ts';
import { comparable } from './comparable.ts';
import type { BackupToRead } from './dumps.ts';
import { findStrays } from './stray-keys.ts';
import type { Transfer } from './transfer.ts';

/** A backup that was written to the primaries of a target. */
export interface Restored extends BackupToRead {
  groups: readonly SourceGroup[];
  target: Target;
  transfer: Pick<Transfer, 'libraries' | 'wayOf' | 'losesFieldTtls' | 'losses'> & { dialect: { now: number } };
}

/**
 * Keys that expire before a server's snapshot are left out on both sides. One snapshot has begun when it arrives.
 * Several take a while, and so does reading key by key.
 */
const soonMs = { snapshot: 3000, more: minuteMs };

/** The present data of one shard's primary. */
export const openRestored = (
  group: SourceGroup,
  target: Target,
  signal: AbortSignal,
): ReturnType<typeof openSnapshot> => openSnapshot(withoutReplicas(group), target, signal, { mayScanInstead: true });

/**
 * Compares what the primaries hold, by snapshots of their own, with what a backup holds, apart from the losses of the
 * transfer. Throws `backup/different`.
 * `isCompared` is false if a module saved other bytes: only the module knows whether they mean other data.
 */
export async function assertHolds({
  groups,
  target,
  readable,
  manifest,
  transfer,
  signal,
}: Restored): Promise<{ isCompared: boolean }> {
  const strays = await findStrays(readable, manifest, signal);
  for (let aheadMs = 0; ;) {
    let [aliveAt, lateMs] = [0, 0];
    let found: ContentDigest | undefined;
    // Each part of a cluster has all of them.
    const libraries = { saved: new Set(transfer.libraries), found: new Set<string>() };
    for (const group of groups) {
      const { replica, hasExactExpiry, streamRefusal } = await openRestored(group, target, signal);
      using _ = replica;
      if (found === undefined) {
        const isOneSnapshot = groups.length === 1 && replica instanceof Replica;
        aheadMs ||= isOneSnapshot ? soonMs.snapshot : soonMs.more;
        aliveAt = Date.now() + aheadMs;
      }
      // Then only keys that never expire can be compared.
      if (!hasExactExpiry && found === undefined) aliveAt = Number.POSITIVE_INFINITY;
      else if (!hasExactExpiry && Number.isFinite(aliveAt)) lateMs = Number.POSITIVE_INFINITY;
      found ??= new ContentDigest({ aliveAt });
      const report = await readSnapshot(replica.snapshot(), {
        contents: comparable(found),
        onLibrary: (code) => libraries.found.add(code.toString('latin1')),
        signal,
      });
      const reply = streamRefusal();
      // Its counters and times would differ.
      if (reply !== null) throw backupErrors.notScanned({ server: target.fact.name, reply });
      const { damage } = report;
      if (isNewerThanReader(report))
        throw backupErrors.different({ what: 'the server has data that is newer than this version of Rediscue' });
      if (damage !== null) throw backupErrors.snapshotDamaged({ server: target.fact.name, why: damage.reason });
      // By the server's own clock, in whole seconds.
      const takenAt = (Number(report.auxiliary.get('ctime')) + 1) * 1000 || Date.now();
      lateMs = Math.max(lateMs, takenAt - aliveAt);
    }
    if (lateMs > 0) {
      // The server may have dropped keys that were counted.
      aheadMs = 2 * (aheadMs + lateMs);
      continue;
    }
    const saved = new ContentDigest({ aliveAt });
    for (const shard of manifest.shards) {
      const contents = comparable(saved, {
        isLeftOut: (key) => strays.isSkipped(shard, key) || transfer.wayOf(key) === 'none',
        losesFieldTtls: transfer.losesFieldTtls,
        now: transfer.dialect.now,
      });
      await readSnapshot(shardContent(readable, shard, signal), { contents, signal });
    }
    const [before, after] = [saved.result(), (found ?? new ContentDigest()).result()];
    for (const database of new Set([...Object.keys(before.databases), ...Object.keys(after.databases)])) {
      const [wanted, there] = [before.databases[database], after.databases[database]];
      if (wanted?.digest !== there?.digest)
        throw backupErrors.different({
          what:
            wanted?.keys === there?.keys
              ? `database ${database} has other values or TTLs`
              : `database ${database} has ${plural(there?.keys ?? 0, 'key')}, but the backup has ` +
                `${numberText(wanted?.keys ?? 0)}`,
        });
    }
    if (!isDeepStrictEqual(libraries.saved, libraries.found))
      throw backupErrors.different({
        what:
          `the server has ${libraries.found.size} function libraries, the backup has ${libraries.saved.size}, and ` +
          'they differ',
      });
    return { isCompared: before.modules === after.modules };
  }
}
