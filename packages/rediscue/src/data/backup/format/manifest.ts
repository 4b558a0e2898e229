import { digestOf } from './manifest-digest.ts';
import type { Manifest, Verification } from './manifest-schema.ts';

export type { Extra, Manifest, Shard, Verification } from './manifest-schema.ts';

/** A manifest as it is stored: with a digest of its contents, as a changed bit would otherwise go unnoticed. */
export const sealed = (manifest: Manifest): Manifest & { digest: string } => ({
  ...manifest,
  digest: digestOf(manifest),
});

/** Its data is that of some time between `createdAt` and this one. */
export const completeAt = ({ createdAt, durationMs }: Pick<Manifest, 'createdAt' | 'durationMs'>): Date =>
  new Date(Math.ceil((Date.parse(createdAt) + durationMs) / 1000) * 1000);

/** A whole backup. */
export interface KeptBackup {
  manifest: Manifest;
  /** Null until it was restored into a scratch server and found equal. */
  verified: Verification | null;
}
