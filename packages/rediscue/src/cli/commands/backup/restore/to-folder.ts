import { resolve } from 'node:path';
import { hasConsent } from '../../../../common/consent.ts';
import { errors } from '../../../../common/errors.ts';
import { jsonText } from '../../../../common/json-text.ts';
import type { Manifest } from '../../../../data/backup/manifest.ts';
import { type DataNames, defaultNames } from '../../../../data/backup/restore/data-folder.ts';
import { extraContent, type RestoredExtras } from '../../../../data/backup/restore/extras.ts';
import { assertUnused } from '../../../../data/backup/restore/running-server.ts';
import { foldersOf, type RestoredFolder } from '../../../../data/backup/restore/to-folder.ts';
import type { ReadableStore } from '../../../../data/backup/shard-content.ts';
import { total } from '../../../../data/backup/total.ts';
import { parseRedisConf, type RedisConf } from '../../../../diagnose/files/redis-conf/index.ts';
import { dropRebuilt } from '../../../../run/backup-source.ts';
import { restoreFolder } from '../../../../run/operations/restore-folder.ts';
import { performStep } from '../../../../run/single-step.ts';
import type { Outcome, World } from '../../../command.ts';
import { fullerDocument, fullerLines } from '../fuller.ts';
import { namedConfiguration } from './configuration.ts';
import { limitLines } from './limits-in-file.ts';
import type { RestoreCall } from './options.ts';
import { groupLines, groupOf } from './sentinel-group.ts';
import { keepRebuilt, type RestoreSource } from './source.ts';
import { undoLine } from './undo-line.ts';

export async function runRestoreToFolder(
  dir: string,
  source: RestoreSource,
  { options }: RestoreCall,
  world: World,
): Promise<Outcome> {
  const { manifest, title, fuller, extras } = source;
  const { signal } = world;
  const folder = resolve(world.folder, dir);
  for (const each of foldersOf(manifest, folder)) await assertUnused(each);
  const own = await namedConfiguration(options, world);
  const names = own === null ? await savedNames(extras, manifest, signal) : namesIn(own);
  const limits = own === null ? [] : await limitLines(own, source, signal);
  const group = groupOf(manifest);
  const document = {
    schema: 1,
    id: manifest.id,
    to: folder,
    fullerBackup: fullerDocument(fuller),
    sentinelGroup: group,
    ...source.about,
  };
  const beside =
    manifest.extras.length === 0 ? '' : ' Users and configuration are restored too, if the folder has none.';
  const plan = [
    ...groupLines(group),
    `This restores ${title} into ${folder}. Existing data is moved to a subfolder.${beside}`,
    ...limits,
    ...source.notes,
    ...fullerLines(manifest, fuller),
  ].join('\n');
  if (options['dry-run'])
    return {
      status: 0,
      stdout: options.json ? jsonText({ ...document, restored: false }) : `${plan}\nNothing was changed.\n`,
    };
  if (!(await hasConsent(`${plan}\n\nRestore it now?`, options, errors.noConsent({ what: folder }), world)))
    return { status: 0, stdout: 'Nothing was changed.\n' };
  const ownFiles = own === null ? null : { file: own.file, users: own.setting('aclfile') || null };
  const operation = restoreFolder({
    ...{ source: source.inJournal, folder, names, own: ownFiles, keys: total(manifest).keys },
  });
  const { id, data } = await performStep(
    {
      ...{ runbook: 'restore-backup', operation, target: null, named: undefined },
      prepare: (runFolder) => keepRebuilt(source, runFolder),
      tidy: dropRebuilt,
    },
    world,
  );
  const { folders: restored, written, left } = data as unknown as RestoredExtras & { folders: RestoredFolder[] };
  if (options.json)
    return { status: 0, stdout: jsonText({ ...document, restored: true, folders: restored, written, left }) };
  const lines = [
    `Restored ${title}`,
    ...restored.map(
      ({ folder: each, aside, usesLog }) =>
        `Data: ${each}${usesLog ? ', with its append-only file' : ''}` +
        `${aside === null ? '' : `. The old data is in ${aside}`}`,
    ),
    ...(names.usesLog === null
      ? [
          'An append-only file was written too. If the server has `appendonly no`, delete it, or restore again ' +
            'with --config and its redis.conf.',
        ]
      : []),
    ...written.map((file) => `Wrote ${file}`),
    ...left.map(({ what, why }) => `Skipped ${what}: ${why}`),
    ...limits,
    ...source.notes,
    ...fullerLines(manifest, fuller),
    ...undoLine(id, operation),
    ...groupLines(group),
    group === null
      ? `Now start the ${manifest.shards.length === 1 ? 'server' : 'servers'}.`
      : 'Start the server only if all others of its group are stopped.',
  ];
  return { status: 0, stdout: `${lines.join('\n')}\n` };
}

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
