import { access, constants } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { hasConsent } from '../../../common/command/consent.ts';
import type { Context } from '../../../common/command/context.ts';
import { errors, isRediscueError } from '../../../common/errors/errors.ts';
import { bytes } from '../../../common/text/bytes.ts';
import { plural } from '../../../common/text/plural.ts';
import { fullerDocument } from '../../../data/backup/catalogue/emptied.ts';
import { backupErrors } from '../../../data/backup/errors.ts';
import { total } from '../../../data/backup/format/contents.ts';
import type { Manifest } from '../../../data/backup/format/manifest.ts';
import type { ReadableStore } from '../../../data/backup/format/shard-content.ts';
import { type DataNames, defaultNames } from '../../../data/backup/restore/data-folder.ts';
import { extraContent, type RestoredExtras } from '../../../data/backup/restore/extras.ts';
import { newNodes } from '../../../data/backup/restore/join-cluster.ts';
import { assertUnused } from '../../../data/backup/restore/running-server.ts';
import { shortageAtStart } from '../../../data/backup/restore/shortage.ts';
import { foldersOf, type RestoredFolder } from '../../../data/backup/restore/to-folder.ts';
import { bytesIn } from '../../../diagnose/judge/causes/config/own-file.ts';
import { parseRedisConf, type RedisConf } from '../../../diagnose/sources/files/redis-conf/index.ts';
import { restoreFolder } from '../../operations/restore-folder.ts';
import { assertStopped, containersIn } from '../../runners/containers/folder-users.ts';
import { stop } from '../../runners/containers/stop.ts';
import { namedConfiguration } from './configuration.ts';
import type { FolderDocument } from './document.ts';
import { ownerCommand } from './mounted-folder.ts';
import type { FolderPlan, RestoreRequest, RestoreResult } from './request.ts';
import type { RestoreSource } from './source.ts';
import { performRestore } from './step.ts';

export type FolderRestore = RestoreResult<FolderPlan, RestoredFolders, FolderDocument>;
export type RestoredFolders = RestoredExtras & { folders: RestoredFolder[] };

export async function restoreIntoFolder(
  dir: string,
  source: RestoreSource,
  request: RestoreRequest,
  context: Context,
): Promise<FolderRestore> {
  const { manifest, fuller, extras } = source;
  const { signal } = context;
  const folder = resolve(context.folder, dir);
  const places = foldersOf(manifest, folder);
  if (!request.dryRun) for (const each of places) await refuseClosed(each);
  const restarting = await restartingIn(places, context);
  for (const each of places)
    await assertUnused(each).catch((error: unknown) => {
      // Such a server runs for a moment at each start. The restore checks again once it is stopped.
      const isInUse = isRediscueError(error) && error.code === backupErrors.table.folderInUse.code;
      if (!isInUse || restarting.length === 0) throw error;
    });
  const own = await namedConfiguration(request.config, context);
  const names = own === null ? await savedNames(extras, manifest, signal) : namesIn(own);
  const limits = own === null ? [] : await limitLines(own, source, signal);
  const group = groupOf(manifest);
  const nodes = await newNodes({ ...source, signal }, folder, own);
  const document = {
    schema: 1 as const,
    id: manifest.id,
    to: folder,
    fullerBackup: fullerDocument(fuller),
    sentinelGroup: group,
    newNodes: nodes,
    ...source.about,
  };
  const kind = 'folder';
  const plan: FolderPlan = {
    kind,
    source,
    folder,
    names,
    limits,
    group,
    newNodes: nodes,
    ownerCommand: await ownerCommand(folder, context),
    restarting: restarting.map(({ name, runtime }) => ({ name, runtime })),
  };
  if (request.dryRun) return { kind, plan, outcome: 'planned', document: { ...document, restored: false } };
  if (!(await hasConsent(plan, request, errors.noConsent({ what: folder }), request)))
    return { kind, plan, outcome: 'declined' };
  // One may have recovered while the question was open.
  for (const { engine, id, name, runtime } of restarting.length === 0 ? [] : await restartingIn(places, context)) {
    await stop(engine, id);
    request.note?.(`Stopped the container ${name}. If the restore fails, start it again: ${runtime} start ${name}\n`);
  }
  const ownFiles = own === null ? null : { file: own.file, users: own.setting('aclfile') || null };
  const operation = restoreFolder({
    source: source.inJournal,
    folder,
    names,
    own: ownFiles,
    keys: total(manifest).keys,
  });
  const done = await performRestore<RestoredFolders>(operation, null, source, request, context);
  const { folders, written, left } = done.data;
  return {
    kind,
    plan,
    outcome: 'restored',
    ...done,
    document: { ...document, restored: true, folders, written, left },
  };
}

/** Before any container is stopped. Throws `backup/not-written`. */
async function refuseClosed(folder: string): Promise<void> {
  try {
    await access(folder, constants.R_OK | constants.W_OK | constants.X_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' && dirname(folder) !== folder) return refuseClosed(dirname(folder));
    if (code === 'EACCES') throw backupErrors.notWritten({ folder, why: 'permission denied', needsRoot: true });
  }
}

/** The containers to stop first. Throws `backup/folder-in-use` for one that runs normally. */
async function restartingIn(folders: readonly string[], context: Context) {
  const containers = await containersIn(folders, context);
  assertStopped(containers.filter(({ isRestarting }) => !isRestarting));
  return containers;
}

/** The Sentinel group that a backup comes from; null if there is none. */
const groupOf = ({ target }: Manifest): string | null => (/^sentinels?:/.test(target) ? target : null);

/** How the configuration of the server names its files. */
function namesIn(conf: RedisConf): DataNames {
  const usesLog = conf.setting('appendonly');
  return {
    snapshot: conf.setting('dbfilename') ?? defaultNames.snapshot,
    log: conf.setting('appendfilename') ?? defaultNames.log,
    logFolder: conf.setting('appenddirname') ?? defaultNames.logFolder,
    usesLog: usesLog === undefined ? null : usesLog === 'yes',
  };
}

/** How the server named them that was saved. It may have got a log since. */
async function savedNames(readable: ReadableStore, { extras }: Manifest, signal: AbortSignal): Promise<DataNames> {
  const saved = extras.find(({ what }) => what === 'configuration');
  if (saved === undefined) return defaultNames;
  const names = namesIn(parseRedisConf(saved.file, String(await extraContent(readable, saved, signal))));
  return { ...names, usesLog: names.usesLog || null };
}

/** As many as a server has if its file doesn't say. */
const usualDatabases = 16;

/**
 * What a server with this configuration would do to the data when it starts. Throws `backup/no-such-database`: it would
 * not start.
 */
async function limitLines(
  conf: RedisConf,
  { readable, manifest }: RestoreSource,
  signal: AbortSignal,
): Promise<string[]> {
  const isCluster = conf.setting('cluster-enabled')?.toLowerCase() === 'yes';
  const databases = Number(
    isCluster ? (conf.setting('cluster-databases') ?? 1) : (conf.setting('databases') ?? usualDatabases),
  );
  const last = Math.max(0, ...manifest.shards.flatMap((shard) => shard.databases.map(({ database }) => database)));
  if (last >= databases)
    throw backupErrors.noSuchDatabase({
      server: conf.file,
      database: last,
      isCluster,
      reply:
        `a ${isCluster ? 'cluster node' : 'server'} with this file has ${plural(databases, 'database')}, ` +
        'and would not start',
    });
  const slots =
    isCluster && manifest.shards.every((shard) => shard.slots === null)
      ? [
          `Warning: ${conf.file} is that of a cluster node, which serves only the keys of its own slots. Unless this ` +
            "is the node's own data, start the cluster, and restore with --to.",
        ]
      : [];
  const limit = bytesIn(conf.setting('maxmemory') ?? '0') ?? 0;
  const policy = conf.setting('maxmemory-policy') ?? 'noeviction';
  const shortage =
    limit === 0 ? null : await shortageAtStart(limit * manifest.shards.length, policy, readable, manifest, signal);
  if (shortage === null) return slots;
  const effect = policy === 'noeviction' ? 'refuse all writes' : `delete keys after its start (${policy})`;
  return [
    ...slots,
    `Warning: this data needs more memory than \`maxmemory\` in ${conf.file} allows (${bytes(limit)}). Redis will ` +
      `${effect}. Raise \`maxmemory\` before you start it.`,
  ];
}
