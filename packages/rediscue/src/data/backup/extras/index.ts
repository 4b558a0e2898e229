import type { Target } from '../../../redis/target/index.ts';
import { type ContentTransform, encryptedEnding } from '../encryption/index.ts';
import { compressed } from '../format/compression.ts';
import type { Extra, Manifest } from '../format/manifest.ts';
import { textContent } from '../format/objects.ts';
import type { SourceGroup } from '../sources/find.ts';
import type { BackupStore } from '../stores/index.ts';
import { gatherExtras } from './gather.ts';

/** The description and the usual file name of each kind. */
export const extraKinds: Readonly<Record<Extra['what'], { words: string; file: string }>> = {
  acl: { words: 'users', file: 'users.acl' },
  configuration: { words: 'configuration', file: 'redis.conf' },
  sentinel: { words: 'Sentinel configuration', file: 'sentinel.conf' },
  indexes: { words: 'definitions of search indexes', file: 'search-indexes.json' },
};

export interface ExtrasRequest {
  groups: readonly SourceGroup[];
  target: Target;
  store: BackupStore;
  /** Of the backup. */
  id: string;
  encrypt: ContentTransform | null;
  signal: AbortSignal;
}

/** Saves what a server needs beside its data. `notSaved` lists what the server refused to show. Throws `store/…`. */
export async function saveExtras({
  groups,
  target,
  store,
  id,
  encrypt,
  signal,
}: ExtrasRequest): Promise<Pick<Manifest, 'extras' | 'notSaved'>> {
  const extras: Extra[] = [];
  const notSaved: Manifest['notSaved'] = [];
  for (const { what, shard, server, text, why } of await gatherExtras(groups, target, signal)) {
    const { words, file } = extraKinds[what];
    if (text === null) {
      notSaved.push({ what: `${words} of ${server}`, why });
      continue;
    }
    const part = shard === null || groups.length === 1 ? '' : `shard-${shard + 1}.`;
    const name = `${id}/${part}${file}.zst${encrypt === null ? '' : encryptedEnding}`;
    const content = compressed(textContent(text));
    extras.push({
      what,
      shard,
      file: name,
      ...(await store.put(name, encrypt === null ? content : encrypt(content), { signal })),
    });
  }
  return { extras, notSaved };
}
