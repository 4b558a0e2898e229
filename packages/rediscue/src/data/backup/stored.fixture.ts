import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { manifestOf, newId, verificationOf } from './catalogue/identity.ts';
import type { Manifest, Verification } from './format/manifest.ts';

interface StoredBackupOptions {
  isProven?: boolean;
  incident?: boolean;
  target?: string;
  replicationId?: string;
  /** Keys of each part. */
  parts?: readonly number[];
  databases?: Manifest['shards'][number]['databases'];
}

export const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000);

/**
 * Puts a backup of some time ago into a folder, as `create` and `verify` of the first release left it. Returns its ID.
 */
export function storeBackup(
  folder: string,
  ageDays: number,
  {
    isProven = true,
    incident = false,
    target = 'redis://127.0.0.1:6379',
    parts = [0],
    databases = [],
    replicationId = '0'.repeat(40),
  }: StoredBackupOptions = {},
): string {
  const createdAt = daysAgo(ageDays);
  const id = newId(createdAt, incident);
  const shards = parts.map((keys, index): Manifest['shards'][number] => ({
    file: `${id}/shard-${index + 1}.rdb.zst`,
    bytes: 4,
    sha256: '0'.repeat(64),
    source: { server: '127.0.0.1:6379', role: 'primary' },
    replicationId,
    offset: 1,
    rdbVersion: 10,
    sourceBytes: 100 + 20 * keys,
    keys,
    functions: 0,
    databases,
    slots: parts.length === 1 ? null : [[index * 1000, index * 1000 + 999]],
  }));
  const manifest: Manifest = {
    schema: 1,
    id,
    createdAt: createdAt.toISOString(),
    durationMs: 1,
    incident,
    target,
    server: { software: 'redis', version: '7.0.15' },
    writtenBy: '0.1.0',
    compression: 'zstd',
    encryption: null,
    shards,
    extras: [],
    notSaved: [],
  };
  const verification: Verification = {
    schema: 1,
    verifiedAt: createdAt.toISOString(),
    server: 'redis 7.0.15',
    keys: 0,
    durationMs: 1,
    recoveryMs: 1,
  };
  mkdirSync(join(folder, id), { recursive: true });
  for (const { file } of shards) writeFileSync(join(folder, file), 'data');
  writeFileSync(join(folder, manifestOf(id)), JSON.stringify(manifest));
  if (isProven) writeFileSync(join(folder, verificationOf(id)), JSON.stringify(verification));
  return id;
}
