import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { shardContent } from '../../../data/backup/shard-content.ts';
import { attach } from '../../../data/backup/sources/attach.ts';
import { findSources } from '../../../data/backup/sources/find.ts';
import {
  grouped,
  inspectSnapshots,
  type KeysReport,
  type Pace,
  snapshotTime,
  toReport,
} from '../../../data/keys/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { World } from '../../command.ts';
import { readableStore } from '../backup/readable-store.ts';
import { assertFile } from './file.ts';
import { liveReport } from './live-report.ts';
import { namedBackup } from './named-backup.ts';
import { serverWords } from './server-words.ts';
import { reportGently } from './step-back.ts';

export interface Wish {
  pace: Pace;
  match: string | undefined;
  sample: number | undefined;
  viaReplication: boolean;
  onlyPrimary: boolean;
  /** Where backups lie that are named by their ids, and what opens them. */
  backups: { store: string | undefined; identity: string[]; 'passphrase-file': string | undefined };
}

/** Reports on a file, a backup or a server. */
export async function reportOn(text: string | undefined, wish: Wish, world: World): Promise<KeysReport> {
  const started = performance.now();
  const { signal } = world;
  const { match, sample, pace } = wish;
  let progress = 'finding the servers';
  using _ = world.progress(() => `${text ?? 'keys'}: ${progress}`);
  const count = (keys: number, of?: number) => {
    progress = of === undefined ? `${grouped(keys)} keys` : `${grouped(keys)} of ${grouped(of)} keys`;
  };
  const ended = () => performance.now() - started;
  const file = text === undefined ? null : await snapshotFile(resolve(world.folder, text), text);
  if (text !== undefined && file !== null) {
    const inspection = await inspectSnapshots([{ name: text, content: file }], {
      at: await snapshotTime(file),
      match,
      signal,
      onProgress: count,
    });
    return toReport({
      ...inspection,
      source: { kind: 'snapshot', name: text, servers: [] },
      total: null,
      durationMs: ended(),
    });
  }
  const backup = text === undefined ? null : await namedBackup(text, wish.backups.store, world);
  if (backup !== null) {
    const { store, manifest } = backup;
    const readable = await readableStore(store, manifest, wish.backups);
    const sources = manifest.shards.map((shard) => ({
      name: shard.file,
      content: shardContent(readable, shard, signal),
    }));
    const inspection = await inspectSnapshots(sources, {
      at: Date.parse(manifest.createdAt),
      match,
      signal,
      onProgress: count,
    });
    return toReport({
      ...inspection,
      source: { kind: 'backup', name: manifest.id, servers: manifest.shards.map(({ source }) => source.server) },
      total: null,
      durationMs: ended(),
    });
  }
  const target = await oneTarget(text, world);
  if (wish.viaReplication) return viaReplication(target, serverWords(text, target), match, ended, signal, count);
  const request = { text, target, pace, match, sample, onlyPrimary: wish.onlyPrimary };
  const report = await (pace.yields ? reportGently : liveReport)(request, signal, count);
  return { ...report, durationMs: Math.round(ended()) };
}

async function viaReplication(
  target: Target,
  words: ReturnType<typeof serverWords>,
  match: string | undefined,
  ended: () => number,
  signal: AbortSignal,
  count: (keys: number) => void,
): Promise<KeysReport> {
  const servers: string[] = [];
  const sources = (await findSources(target, signal)).map((group) => ({
    name: group.candidates.at(-1)?.endpoint.subject ?? target.fact.name,
    content: (async function* () {
      const { replica, role, endpoint } = await attach(group, target, signal);
      using _ = replica;
      servers.push(`${role} ${endpoint.subject}`);
      yield* replica.snapshot();
    })(),
  }));
  const inspection = await inspectSnapshots(sources, {
    at: Date.now(),
    match,
    database: target.fact.database,
    signal,
    onProgress: count,
  });
  return toReport({
    ...inspection,
    source: { kind: 'replication', name: target.fact.name, servers },
    total: null,
    serverWords: words,
    durationMs: ended(),
  });
}

/** Null for what names no file, but a server or a backup. */
async function snapshotFile(path: string, shown: string): Promise<string | null> {
  const found = await stat(path).catch(() => null);
  // No host has that ending.
  if (!found?.isFile() && !/^[^:]*\.rdb$/i.test(shown)) return null;
  await assertFile(path, shown);
  return path;
}
