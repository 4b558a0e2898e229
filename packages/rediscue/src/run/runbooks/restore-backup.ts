import { resolve } from 'node:path';
import { settleDoubt } from '../../common/command/doubt.ts';
import { detailOf, isRediscueError } from '../../common/errors/errors.ts';
import { age } from '../../common/text/layout.ts';
import { plural } from '../../common/text/plural.ts';
import { printable } from '../../common/text/printable.ts';
import { quoted } from '../../common/text/quoted.ts';
import { readTime } from '../../common/time/written-time.ts';
import { occurrenceNotes } from '../../data/archive/restore.ts';
import { findLatestDoubt } from '../../data/backup/catalogue/doubts.ts';
import { originOf } from '../../data/backup/catalogue/identity.ts';
import { findBackup } from '../../data/backup/catalogue/index.ts';
import { skippedLines } from '../../data/backup/catalogue/skipped-lines.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import type { KeptBackup, Manifest } from '../../data/backup/format/manifest.ts';
import { notDumpedLines } from '../../data/backup/format/not-dumped.ts';
import { readCurrentData } from '../../data/backup/restore/current-data.ts';
import { leftBehindLines } from '../../data/backup/restore/left-behind.ts';
import { shortageOf } from '../../data/backup/restore/shortage.ts';
import { shardsOf, wholeClusterLines } from '../../data/backup/restore/slot-coverage.ts';
import { assertWritable } from '../../data/backup/restore/to-server.ts';
import { programOf } from '../../data/backup/scratch/image-program.ts';
import { scratchOf } from '../../data/backup/scratch/index.ts';
import { findSources } from '../../data/backup/sources/find.ts';
import { missingHint, storeErrors } from '../../data/backup/stores/errors.ts';
import { openStore } from '../../data/backup/stores/index.ts';
import { withHint } from '../../data/backup/stores/no-room.ts';
import { storeAddress } from '../../data/backup/stores/project-store.ts';
import { isCovered, namedMounts } from '../../diagnose/judge/causes/fixes/keep-data.ts';
import { runnerOf } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { serverContainer } from '../../diagnose/judge/causes/live/containers.ts';
import { directive, isDown } from '../../diagnose/judge/causes/live/server.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { runErrors } from '../contract/errors.ts';
import { refuseShortage } from '../harms/harms.ts';
import { type BackupSource, openBackup } from '../keys/backup-source.ts';
import { routeTo } from '../keys/point-in-time.ts';
import { restoreVolume } from '../operations/containers/restore-volume.ts';
import { restoreFolder } from '../operations/restore-folder.ts';
import { restoreServer } from '../operations/restore-server.ts';
import { defineRunbook, type Plan, type Situation } from '../plan/runbook.ts';
import { wholeTarget } from '../servers/by-hand.ts';
import { archiveNotes } from './steps/newest-backup.ts';
import { dataOfStopped, stampOf, starting, startNote, stopping } from './steps/stopped-server.ts';

export const restoreBackup = defineRunbook({
  name: 'restore-backup',
  what: 'Replace the data of Redis with a backup',
  fits: ['persistence/snapshot-corrupt', 'persistence/log-corrupt'],
  changesKeys: true,
  minutes: 5,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    backup: {
      what: 'ID of the backup. Default: the newest one, unless it may lack data.',
      example: 'redis_backup_20261120T090000Z_a1b2c3',
    },
    at: {
      what: 'A point in time to go back to. Needs `rediscue archive`. Default: when the backup was made.',
      example: '2026-11-20T10:31:07Z',
    },
    occurrence: {
      what: "If the archive's clock was set back over that time: 1 for before the jump, 2 for after it.",
      example: '1',
    },
    store: { what: 'Where the backups are. Default: backup.store in rediscue.yaml.', example: 's3://backups/shop' },
    identity: { what: 'File with the private key of an encrypted backup.', example: 'key.txt' },
    'accept-data-loss': { what: 'yes: restore even if `maxmemory` is too low for the data.', example: 'yes' },
    'passphrase-file': { what: 'File with the passphrase of an encrypted backup.', example: 'passphrase.txt' },
  },
  plan: async (situation, given) => {
    const { target, view } = situation;
    const { source, manifest, notes } = await chosen(situation, given).catch(adviseParameter);
    const keys = manifest.shards.reduce((sum, shard) => sum + shard.keys, 0);
    const made = age(Math.max(0, (view.nowMs - Date.parse(manifest.createdAt)) / 1000));
    const title = source.point
      ? `Bring ${wholeTarget(target)} back to ${source.point.at}`
      : `Restore ${plural(keys, 'key')} to ${wholeTarget(target)}, from a backup that is ${made} old`;
    const isStopped = view.entries.every(isDown);
    if (!isStopped && given['accept-data-loss'] !== 'yes') await assertFits(situation, source);
    const plan = isStopped ? await toFolder(situation, source, keys) : await toServer(situation, source, keys);
    return { title, operations: plan.operations, notes: [...notes, ...notDumpedLines(manifest), ...plan.notes] };
  },
});

/** `run` has no --store. The `backup` commands in a hint keep theirs. */
function adviseParameter(error: unknown): never {
  const option = '--set store=FOLDER';
  if (isRediscueError(error) && error.code === storeErrors.table.missing.code)
    throw withHint(error, missingHint(option));
  const detail = detailOf(error, backupErrors.table.unknown);
  throw detail === null ? error : backupErrors.unknown({ ...detail, option });
}

type Steps = Required<Pick<Plan, 'operations' | 'notes'>>;

async function toServer(situation: Situation, source: BackupSource, keys: number): Promise<Steps> {
  const { target, tools } = situation;
  await assertWritable(target, tools.signal);
  const { keys: present, libraries } = await readCurrentData(target, tools.signal);
  const isEmpty = present === 0 && libraries === 0;
  const backup = { ...(await openBackup(source, { ...tools, folder: '' })), signal: tools.signal };
  const safety = isEmpty ? null : await scratchFor(situation);
  return {
    operations: [
      restoreServer({ source, name: wholeTarget(target), keys, present, isEmpty, acceptsLosses: false, safety }),
    ],
    notes: [
      ...wholeClusterLines(shardsOf(await findSources(target, tools.signal))),
      ...(await leftBehindLines(target, backup, Boolean(source.point))),
      ...situation.view.entries.flatMap((at) => volumeNote(at, at.config('dir'))),
      'Stop your apps first. They would see half the data, and their writes would mix with the restore.',
    ],
  };
}

/** The restored keys last through a restart, but not through `docker compose down`. */
function volumeNote(at: EndpointView, folder: string | undefined): string[] {
  const container = serverContainer(at);
  if (container?.pod !== null || folder === undefined || isCovered(namedMounts(container), folder)) return [];
  const next =
    runnerOf(at).kind === 'compose'
      ? 'Give it one afterwards: rediscue run recreate-container'
      : 'See how to add one: rediscue diagnose';
  return [`${folder} of ${container.name} is in no named volume, so the keys are lost when it is removed. ${next}`];
}

/** The diagnosis also knows the container of a server that is down. */
const containerOf = (view: Situation['view']): string | undefined =>
  view.endpoints.map(serverContainer).find((each) => each?.pod === null)?.name;

function scratchFor({ project, target, view, tools }: Situation): ReturnType<typeof scratchOf> {
  return scratchOf({}, { folder: project, signal: tools.signal }, target, containerOf(view));
}

/** The size of a point in time is only known once it is rebuilt. */
async function assertFits({ target, tools }: Situation, source: BackupSource): Promise<void> {
  if (source.point) return;
  const { readable, manifest } = await openBackup(source, { ...tools, folder: '' });
  const shortage = await shortageOf(target, readable, manifest, tools.signal);
  refuseShortage(wholeTarget(target), shortage, '--set accept-data-loss=yes');
}

async function toFolder({ view, tools }: Situation, source: BackupSource, keys: number): Promise<Steps> {
  const [at, ...others] = view.entries;
  if (at === undefined || others.length > 0)
    throw runErrors.notPossible({
      why: `${view.name} has several servers, and all of them are down`,
      instead: 'Restore the data of each: rediscue backup restore latest --dir DIR',
    });
  const { folder, names, container } = await dataOfStopped(at, tools.signal);
  const file = at.get('configFile')?.file;
  const own = file === undefined ? null : { file, users: directive(at, 'aclfile') || null };
  const start = starting(at, 1 + Math.round(keys / 200_000));
  const keptIn = `before-restore-${stampOf(at.nowMs)}`;
  const restore = container
    ? [...stopping(at, container), restoreVolume({ source, container, folder, names, keptIn, keys })]
    : [restoreFolder({ source, folder, names, own, keys })];
  return {
    operations: [...restore, ...start],
    notes: [
      `What was written after this ${source.point ? 'time' : 'backup'} is lost.`,
      ...volumeNote(at, container && folder),
      ...startNote(start, at),
    ],
  };
}

/** The backup that was named, or the newest of this server. A plan asks nobody, so a doubt about that is thrown. */
async function chosen(
  situation: Situation,
  given: Readonly<Record<string, string>>,
): Promise<{ source: BackupSource; manifest: Manifest; notes: string[] }> {
  const { project, target, tools } = situation;
  const { backup: id = 'latest', at, store: named, identity, 'passphrase-file': passphrase } = given;
  if (given.occurrence !== undefined && (at === undefined || !/^[1-9]\d{0,2}$/.test(given.occurrence)))
    throw runErrors.badParameter({
      why: `occurrence can't be "${printable(given.occurrence)}"`,
      right: 'Use a number from 1, and a time: --set at=02:30 --set occurrence=2.',
    });
  const occurrence = given.occurrence === undefined ? undefined : Number(given.occurrence);
  const { environment, signal } = tools;
  const address = await storeAddress(named, project);
  const store = await openStore(address, environment);
  await store.assertExists({ signal });
  const found = await findBackup(store, id, signal, originOf(target));
  // A time from before the clock was set back may be in the future now.
  const now = occurrence !== undefined && /^\d{4}-/.test(at ?? '') ? new Date('9999-01-01') : new Date();
  const read = at === undefined ? null : readTime(at, now);
  if (read !== null && 'right' in read)
    throw runErrors.badParameter({ why: `at can't be "${printable(at ?? '')}"`, right: read.right });
  const doubt = findLatestDoubt(found, read?.at ?? false);
  if (doubt !== null) await settleDoubt(doubt, { commandOf: ({ backup }) => commandWith({ ...given, backup }) });
  const newest = found.manifest;
  const files = {
    identityFiles: identity === undefined ? [] : [resolve(project, identity)],
    passphraseFile: passphrase === undefined ? null : resolve(project, passphrase),
  };
  const sourceOf = ({ id, encryption }: Manifest): BackupSource => ({
    store: address,
    id,
    isRebuilt: false,
    isEncrypted: encryption !== null,
    ...files,
    point: null,
  });
  if (read !== null) {
    const time = read.at.toISOString().replace('.000Z', 'Z');
    const isMeant = ({ manifest }: KeptBackup) =>
      id === 'latest' ? manifest.target === newest.target && !manifest.incident : manifest.id === newest.id;
    const { route } = await routeTo({ at: time, occurrence }, sourceOf(newest), tools, isMeant);
    const { manifest } = route;
    const container = containerOf(situation.view);
    const point = {
      at: time,
      ...(route.occurrence !== null && { occurrence: route.occurrence }),
      ...(await scratchFor(situation)),
      ...(container !== undefined && { image: programOf(container) }),
    };
    return {
      manifest,
      source: { ...sourceOf(manifest), point },
      notes: [...skippedLines(found), ...occurrenceNotes(route)],
    };
  }
  const isAfterCrash = Object.keys(given).length === 0 && situation.view.entries.every(isDown);
  return {
    manifest: newest,
    source: sourceOf(newest),
    notes: [...skippedLines(found), ...(isAfterCrash ? await archiveNotes(store, found, signal) : [])],
  };
}

const commandWith = (values: Readonly<Record<string, string | undefined>>): string =>
  [
    'rediscue run restore-backup',
    ...Object.entries(values).flatMap(([name, value]) => (value ? `--set ${quoted(`${name}=${value}`)}` : [])),
  ].join(' ');
