import { setTimeout as sleep } from 'node:timers/promises';
import type { BackupStore } from '../../backup/stores/index.ts';
import type { Bases } from './bases.ts';
import type { Follower } from './follower.ts';

/** A part that the archive needs and that is missing from the store. */
export type MissingPart = 'archive' | 'backup';

interface StoreWatchOptions {
  store: BackupStore;
  followers: readonly Follower[];
  bases: Bases;
  onMissing: (missing: MissingPart) => void;
  signal: AbortSignal;
}

/** Listing names in a bucket costs money. */
const everyMs = ({ address }: BackupStore): number => (address.includes('://') ? 60_000 : 2000);
/** A part that is still missing after this delay was not just being replaced or read too early. */
const recheckDelayMs = 500;

/**
 * Notices that somebody emptied the store, or that its disk is gone, and begins again: without its beginning, nothing
 * that is stored from then on could be restored.
 */
export async function watchStore({ store, followers, bases, onMissing, signal }: StoreWatchOptions): Promise<void> {
  const isGone = async (check: () => Promise<boolean>): Promise<boolean> => {
    // The followers report a store that can't be read.
    const isThere = () => check().catch(() => true);
    if (await isThere()) return false;
    await sleep(recheckDelayMs, undefined, { signal });
    return !(await isThere());
  };
  for (;;) {
    await sleep(everyMs(store), undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return;
    try {
      const lost: Follower[] = [];
      for (const follower of followers) if (await isGone(() => follower.isInStore())) lost.push(follower);
      const isBaseGone = await isGone(() => bases.isInStore(signal));
      if (lost.length > 0) onMissing('archive');
      else if (isBaseGone) onMissing('backup');
      // The new timelines ask for a backup themselves.
      for (const follower of lost) follower.startAgain();
      if (isBaseGone && lost.length === 0) bases.checkAgain();
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }
}
