import { bytes } from '../../../common/text/bytes.ts';
import { plural } from '../../../common/text/layout.ts';
import { contentsOf } from '../../../data/backup/format/contents.ts';
import type { Manifest } from '../../../data/backup/format/manifest.ts';

/** Warns that `fuller`, an older backup, has far more data. No lines if it is null. */
export function shrunkWarning(manifest: Manifest, fuller: Manifest | null): string[] {
  if (fuller === null) return [];
  const [own, other] = [contentsOf(manifest), contentsOf(fuller)];
  const held = `${plural(other.keys, 'key')} (${bytes(other.bytes)}): ${fuller.id}`;
  if (own.keys === 0) return [`Warning: this backup is empty. The last one with data has ${held}`];
  return [`Warning: this backup has only ${plural(own.keys, 'key')} (${bytes(own.bytes)}). An older one has ${held}`];
}
