import { z } from 'zod';
import { jsonText } from '../../../common/values/json.ts';
import { type ContentTransform, encryptedEnding } from '../../backup/encryption/index.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { digestOf, documentIn, whole } from '../format/document.ts';
import { once } from '../format/segment.ts';

/**
 * The usual names of commands that a server has under others (`rename-command`), both in upper case. Its stream has the
 * new names, which no other server knows.
 */
export type RenamedCommands = ReadonlyMap<string, string>;

const Stored = z.object({ schema: z.literal(1), target: z.string(), commands: z.record(z.string(), z.string()) });

const folder = 'archive/commands/';
const maxBytes = 64 * 1024;
/** `TIMELINE-DIGEST.json`, with `.age` if it is encrypted. */
const form = /-([0-9a-f]{16})\.json(\.age)?$/;

/** People rename commands so that others can't guess them: the names are encrypted as the stream is. */
export async function storeRenamed(
  { store, encrypt }: { store: BackupStore; encrypt: ContentTransform | null },
  { id, target }: { id: string; target: string },
  renamed: RenamedCommands,
  signal: AbortSignal,
): Promise<void> {
  const text = Buffer.from(jsonText({ schema: 1, target, commands: Object.fromEntries(renamed) }));
  const bytes = encrypt === null ? text : await whole(encrypt(once(text)));
  const ending = encrypt === null ? '' : encryptedEnding;
  await store.put(`${folder}${id}-${digestOf(bytes)}.json${ending}`, once(bytes), { signal });
}

/** All that is known of the commands of a target. What can't be read counts as missing: a restore needs it rarely. */
export async function readRenamed(
  { store, decrypt }: ReadableStore,
  target: string,
  signal: AbortSignal,
): Promise<Map<string, string>> {
  const renamed = new Map<string, string>();
  for await (const { name } of store.list(folder, { signal })) {
    const [, digest, isEncrypted] = form.exec(name) ?? [];
    if (digest === undefined || (isEncrypted !== undefined && decrypt === null)) continue;
    const bytes = await whole(store.get(name, { signal, length: maxBytes }));
    if (digestOf(bytes) !== digest) continue;
    const text = isEncrypted === undefined || decrypt === null ? bytes : await whole(decrypt(once(bytes)));
    const stored = documentIn(Stored, text.toString('utf8'));
    if (stored?.target === target)
      for (const [name, usual] of Object.entries(stored.commands)) renamed.set(name, usual);
  }
  return renamed;
}

/** Takes away what belongs to a timeline that is removed. */
export async function removeRenamed(store: BackupStore, timeline: string, signal: AbortSignal): Promise<void> {
  for await (const { name } of store.list(`${folder}${timeline}-`, { signal })) await store.remove(name, { signal });
}
