import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Context, Progress } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { isConfPath } from '../../facts/targets/source-name.ts';
import type { Target } from '../../redis/target/index.ts';
import { targetInUse } from '../../stack/one-target.ts';
import type { DecryptionKeys } from '../backup/encryption/index.ts';
import { readableStore } from '../backup/format/readable-store.ts';
import { shardContent } from '../backup/format/shard-content.ts';
import { attach } from '../backup/sources/attach.ts';
import { findSources } from '../backup/sources/find.ts';
import { assertNoneLost } from '../backup/sources/own-snapshot.ts';
import { withoutReplicas } from '../backup/sources/source-group.ts';
import { assertFile } from '../keys/file.ts';
import { grouped, inspectSnapshots, type KeysReport, type Pace, paces, snapshotTime, toReport } from '../keys/index.ts';
import { liveReport } from '../keys/live/live-report.ts';
import { reportGently } from '../keys/live/step-back.ts';
import { namedBackup } from '../keys/named-backup.ts';
import { serverWords } from '../keys/server-words.ts';

export interface KeysRequest extends Partial<DecryptionKeys>, Progress {
  /** A snapshot file, the ID of a backup, or a server. Default: the Redis that the project uses. */
  source?: string | undefined;
  match?: string | undefined;
  /** On a live server: checks this many random keys, and estimates the others. */
  sample?: number | undefined;
  /** Default: gentle. */
  pace?: Pace;
  viaReplication?: boolean;
  onlyPrimary?: boolean;
  /** The backup store. */
  store?: string | undefined;
}

/** `rediscue keys`: reports on a file, a backup or a server. */
export async function keysReport(request: KeysRequest, context: Context): Promise<KeysReport> {
  const started = performance.now();
  const { signal } = context;
  const { source: text, match, sample, pace = paces.gentle, onlyPrimary = false, identityFiles = [] } = request;
  let progress = 'finding the servers';
  using _ = request.progress?.(() => `${text ?? 'keys'}: ${progress}`);
  const count = (keys: number, of?: number) => {
    progress = of === undefined ? `${grouped(keys)} keys` : `${grouped(keys)} of ${grouped(of)} keys`;
  };
  const ended = () => performance.now() - started;
  const file = text === undefined || isConfPath(text) ? null : await snapshotFile(resolve(context.folder, text), text);
  if (text !== undefined && file !== null) {
    refuseDatabase(context, 'a snapshot');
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
  const backup = text === undefined ? null : await namedBackup(text, request, context);
  if (backup !== null) {
    refuseDatabase(context, 'a backup');
    const { store, manifest } = backup;
    const readable = await readableStore(store, manifest, { identityFiles, passphraseFile: request.passphraseFile });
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
  const target = await targetInUse(text, context);
  if (request.viaReplication)
    return await viaReplication(target, serverWords(text, target), request, ended, signal, count);
  const live = { text, target, pace, match, sample, onlyPrimary };
  const report = await (pace.yields ? reportGently : liveReport)(live, signal, count);
  return { ...report, durationMs: Math.round(ended()) };
}

function refuseDatabase({ database }: Context, source: string): void {
  if (database !== undefined)
    throw errors.conflictingOptions({ options: `-n and ${source}`, why: '-n chooses a database of a live server.' });
}

async function viaReplication(
  target: Target,
  words: ReturnType<typeof serverWords>,
  { match, onlyPrimary }: KeysRequest,
  ended: () => number,
  signal: AbortSignal,
  count: (keys: number) => void,
): Promise<KeysReport> {
  const { database } = target.fact;
  const servers: string[] = [];
  const groups = (await findSources(target, signal)).map((group) => (onlyPrimary ? withoutReplicas(group) : group));
  await assertNoneLost(target, groups, signal);
  const sources = groups.map((group) => ({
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
    database,
    signal,
    onProgress: count,
  });
  return toReport({
    ...inspection,
    source: { kind: 'replication', name: target.fact.name, ...(database !== null && { database }), servers },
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
