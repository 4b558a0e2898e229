import { setTimeout as sleep } from 'node:timers/promises';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { hourMs } from '../../../common/time/duration.ts';
import { until } from '../../../common/time/wait.ts';
import { parseInfo } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { originOf } from '../../backup/catalogue/identity.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { askPrimaries } from '../../backup/sources/ask-primaries.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { usualNames } from '../commands/usual-names.ts';
import { archiveErrors } from '../errors.ts';
import { coverageOf } from '../format/coverage.ts';
import { addFailedReplays } from '../format/failed-replays.ts';
import type { Bases } from '../record/bases.ts';
import { planReplay } from '../replay/replay-plan.ts';
import { recheckFailedReplays } from './recheck.ts';
import { type Rehearsal, rehearseIfRoom } from './rehearsal.ts';

/** From when until when data can be restored, and whether that was tried. */
export interface RestorableRange {
  from: string;
  until: string;
  tested: Rehearsal | null;
  /** Why it was not tried; null if it was, and before the first test. */
  notTested: string | null;
}

export interface SelfTestOptions {
  target: Target;
  store: BackupStore;
  isEncrypted: boolean;
  bases: Bases;
  /** Null: it is never tested, and only reported how far back a restore can go. */
  test: { everyMs: number; server: () => Promise<{ program: string; scratch: string }> } | null;
  onCovered: (covered: RestorableRange) => void;
  onFailed: (error: unknown) => void;
  signal: AbortSignal;
}

const firstMs = 60_000;
const pollMs = 250;
/** A test that takes longer than this is made less often: at most one part in so many of the time goes to tests. */
const [longMs, share] = [10_000, 20];
/** Another backup helps against a damaged one, but not if this machine's server is too old for the archive. */
const replaceEveryMs = 6 * hourMs;

/** Restores the archive into a scratch server from time to time, and reports how far back one can go. */
export async function testRegularly(options: SelfTestOptions): Promise<void> {
  const { target, store, bases, test, onCovered, onFailed, signal } = options;

  await until(() => bases.current !== null, Number.POSITIVE_INFINITY, { signal, everyMs: pollMs }).catch(
    () => undefined,
  );
  let replacedAt = 0;
  const report = async (tried: Pick<RestorableRange, 'tested' | 'notTested'>) => {
    const covered = await coverageOf(store, originOf(target), signal);
    if (covered !== null) onCovered({ from: covered.from.toISOString(), until: covered.until.toISOString(), ...tried });
  };
  const everyMs = test?.everyMs ?? hourMs;
  let tried: Pick<RestorableRange, 'tested' | 'notTested'> = { tested: null, notTested: null };
  for (let waitMs = Math.min(firstMs, everyMs); !signal.aborted;) {
    const started = performance.now();
    // A store that can't be read is reported by those who write to it.
    await report(tried).catch(() => undefined);
    await sleep(waitMs, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return;
    try {
      tried = test === null ? tried : await tryOnce(options, test.server);
    } catch (error) {
      if (signal.aborted) return;
      onFailed(error);
      tried = { tested: null, notTested: null };
      if (Date.now() - replacedAt > replaceEveryMs) {
        bases.replace();
        replacedAt = Date.now();
      }
    }
    const tookMs = performance.now() - started - waitMs;
    waitMs = tookMs < longMs ? everyMs : Math.max(everyMs, share * tookMs);
  }
}

async function tryOnce(
  { target, store, isEncrypted, signal }: SelfTestOptions,
  server: () => Promise<{ program: string; scratch: string }>,
): Promise<Pick<RestorableRange, 'tested' | 'notTested'>> {
  const not = (notTested: string) => ({ tested: null, notTested });
  if (isEncrypted) return not("it is encrypted, and the archive doesn't have the private key");
  const place = await server().catch((error: unknown) => {
    if (isRediscueError(error)) return error;
    throw error;
  });
  if (isRediscueError(place)) return not(place.message);
  const readable = { store, decrypt: null };
  const { backups } = await listBackups(store, signal);
  const own = backups.filter(({ manifest }) => manifest.target === originOf(target) && !manifest.incident);
  const { manifest, routes } = await planReplay(readable, own, { at: 'latest' }, signal);
  if (manifest.encryption !== null) return not('the latest backup is encrypted');
  const usedBytes = await usedBy(target, signal).catch(() => null);
  const usualName = usualNames(null, target, signal);
  const onStep = () => undefined;
  const request = { ...place, readable, manifest, routes, usedBytes, usualName, onStep, signal };
  const done = await rehearseIfRoom(request).catch(async (error: unknown) => {
    // Older backups lead through the same damage.
    const ids = own.map((each) => each.manifest.id);
    if (isRediscueError(error) && error.code === archiveErrors.table.unreadable.code)
      // A store that can't be written must not hide the damage.
      await addFailedReplays(store, ids.slice(ids.indexOf(manifest.id)), signal).catch(() => undefined);
    throw error;
  });
  if (typeof done === 'string') return not(done);
  // Damage that is still there was reported when it was found.
  await recheckFailedReplays(readable, own, { manifest, routes }, signal).catch(() => undefined);
  return { tested: done, notTested: null };
}

/** Memory of the largest server; null if none may be asked. */
async function usedBy(target: Target, signal: AbortSignal): Promise<number | null> {
  let most = 0;
  for await (const { replies } of askPrimaries(target, [['INFO', 'memory']], signal))
    most = Math.max(most, Number(parseInfo(replies[0] ?? null)?.get('used_memory') ?? 0));
  return most || null;
}
