import { signalWithin } from '../../../common/time/deadline.ts';
import { dayMs } from '../../../common/time/duration.ts';
import { jsonText } from '../../../common/values/json.ts';
import { manifestOf, timeOf } from '../catalogue/identity.ts';
import type { BackupStore } from '../stores/index.ts';

const removalMs = 10_000;

/** One piece of text as the content of an object. */
export async function* textContent(text: string | Buffer): AsyncGenerator<Buffer> {
  yield Buffer.from(text as string);
}

export const jsonContent = (value: object): AsyncGenerator<Buffer> => textContent(jsonText(value));

/**
 * Takes away what a failed work had put below a folder, also when that was interrupted. What stays is no backup, and is
 * swept up by the next one.
 */
export async function discard(store: BackupStore, folder: string): Promise<void> {
  const signal = signalWithin(removalMs, new AbortController().signal);
  try {
    for await (const { name } of store.list(folder, { signal })) await store.remove(name, { signal });
  } catch {
    // The failure itself is what is reported.
  }
}

/** How names begin that we put. */
const ours = ['redis_', 'archive/', 'drills/', 'last-failure.json'];
/** No backup is written for longer than this. */
const abandonedMs = dayMs;

/** Takes away what backups that were killed have left: files that are old, and have no manifest. */
export async function sweep(store: BackupStore, signal: AbortSignal, now = new Date()): Promise<void> {
  const before = new Date(now.getTime() - abandonedMs);
  // Not every account may list them.
  await Promise.all(
    ours.map((prefix) => store.removeUnfinished(prefix, before, { signal }).catch(() => signal.throwIfAborted())),
  );
  const found = new Map<string, string[]>();
  const kept = new Set<string>();
  for await (const { name, modifiedAt, changedAt } of store.list('redis_', { signal, onDenied: () => undefined })) {
    const id = name.slice(0, name.indexOf('/'));
    // An old backup with new files is being copied here, and its manifest may be still to come.
    if (name === manifestOf(id) || (changedAt ?? modifiedAt) >= before) kept.add(id);
    found.getOrInsert(id, []).push(name);
  }
  for (const [id, names] of found) {
    const began = timeOf(id);
    if (began === null || began >= before || kept.has(id)) continue;
    await store.removeLink?.(id);
    for (const name of names) await store.remove(name, { signal });
  }
}
