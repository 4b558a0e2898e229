import { setTimeout as sleep } from 'node:timers/promises';
import { dayMs, hourMs, isInFuture } from '../../../common/time/duration.ts';
import type { Target } from '../../../redis/target/index.ts';
import { manifestOf } from '../../backup/catalogue/identity.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { createBackup } from '../../backup/create/index.ts';
import type { ContentTransform } from '../../backup/encryption/index.ts';
import type { Manifest } from '../../backup/format/manifest.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { listLimits } from '../format/limits.ts';
import { isBaseOf, lineageOf } from '../format/lineage.ts';
import { sweepArchive } from '../format/sweep.ts';
import { listTimelines } from '../format/timeline.ts';
import type { Follower } from './follower.ts';

export interface BasesOptions {
  target: Target;
  store: BackupStore;
  encrypt: ContentTransform | null;
  /** How old the latest backup may become. */
  everyMs: number;
  /** Called with each backup that the archive continues from. */
  onBackup: (manifest: Manifest) => void;
  onTrouble: (error: unknown) => void;
  /** The archive has a backup that is recent enough. */
  onWorks: () => void;
}

/** Time for the first backup of a new timeline, however large it is. */
const unusedMs = dayMs;
const retry = { firstMs: 500, maxMs: hourMs };

/** Makes the backups that the timelines begin with: the first at once, others when the latest is old. */
export class Bases {
  readonly #options: BasesOptions;
  #changed = new AbortController();
  /** The latest backup that all shards can continue from. */
  #current: Manifest | null = null;
  /** One that was made, and is not reported yet. */
  #made: Manifest | null = null;
  #isRefused = false;

  constructor(options: BasesOptions) {
    this.#options = options;
  }

  get current(): Manifest | null {
    return this.#current;
  }

  /** A timeline has begun, or a backup is missing. */
  checkAgain(): void {
    this.#changed.abort();
  }

  /** The archive can't be replayed from the current backup: makes another one, so that later times can be restored. */
  replace(): void {
    this.#isRefused = true;
    this.checkAgain();
  }

  /** Whether all files of the current backup are there. */
  async isInStore(signal: AbortSignal): Promise<boolean> {
    if (this.#current === null) return true;
    const { id, shards, extras } = this.#current;
    const names = new Set<string>();
    for await (const { name } of this.#options.store.list(`${id}/`, { signal })) names.add(name);
    return [manifestOf(id), ...[...shards, ...extras].map(({ file }) => file)].every((name) => names.has(name));
  }

  /** Whether a backup leads to what the followers have stored last. False if the store doesn't say. */
  async covers(followers: readonly Follower[], signal: AbortSignal): Promise<boolean> {
    return (await this.#latest(followers, signal).catch(() => 0)) > 0;
  }

  async run(followers: readonly Follower[], signal: AbortSignal): Promise<void> {
    const { target, store, encrypt, everyMs, onBackup, onTrouble, onWorks } = this.#options;
    let retryMs = retry.firstMs;
    while (!signal.aborted) {
      this.#changed = new AbortController();
      let waitMs = retry.maxMs;
      try {
        // Before all parts are followed, a backup could lie before what is kept of them.
        if (followers.every(({ timeline }) => timeline !== null))
          waitMs = (await this.#latest(followers, signal)) + everyMs - Date.now();
        if (waitMs <= 0 || this.#isRefused) {
          const made = await createBackup({
            target,
            store,
            encrypt,
            incident: false,
            onProgress: () => undefined,
            signal,
          });
          this.#isRefused = false;
          // It does not count where the replica that gave it was behind, or another primary took over meanwhile.
          this.#made = made;
          waitMs = (await this.#latest(followers, signal)) + everyMs - Date.now();
          await sweepArchive(store, new Date(Date.now() - unusedMs), signal);
        }
        if (waitMs > 0) retryMs = retry.firstMs;
        // A timeline may have begun while the backup was made, so that it counted only later.
        if (this.#made !== null && this.#made.id === this.#current?.id) onBackup(this.#made);
        if (waitMs > 0) this.#made = null;
        if (waitMs > 0 && this.#current !== null) onWorks();
      } catch (error) {
        if (signal.aborted) return;
        onTrouble(error);
        waitMs = 0;
      }
      if (waitMs <= 0) {
        waitMs = retryMs;
        retryMs = Math.min(2 * retryMs, retry.maxMs);
      }
      await sleep(Math.min(waitMs, retry.maxMs), undefined, {
        signal: AbortSignal.any([signal, this.#changed.signal]),
      }).catch(() => undefined);
    }
  }

  /** When the latest backup that all shards can continue from was made: Unix time in milliseconds, 0 without one. */
  async #latest(followers: readonly Follower[], signal: AbortSignal): Promise<number> {
    const { store } = this.#options;
    const { timelines } = await listTimelines(store, signal);
    const lineages = followers.map(({ timeline }) => (timeline === null ? [] : lineageOf(timelines, timeline)));
    const { backups } = await listBackups(store, signal);
    const limits = await listLimits(store, signal);
    // After one that is dated in the future, no other would ever be due.
    const latest = backups
      .filter(({ manifest }) => !isInFuture(manifest.createdAt, Date.now()) && !limits.has(manifest.id))
      .find(({ manifest }) => !manifest.incident && isBaseOf(manifest, lineages));
    this.#current = latest?.manifest ?? null;
    return latest === undefined ? 0 : Date.parse(latest.manifest.createdAt);
  }
}
