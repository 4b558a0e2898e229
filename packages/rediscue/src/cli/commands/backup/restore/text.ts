import { clean, plural } from '../../../../common/text/layout.ts';
import { quoted } from '../../../../common/text/quoted.ts';
import { total } from '../../../../data/backup/format/contents.ts';
import { joinLines } from '../../../../data/backup/restore/join-cluster.ts';
import { lossLines } from '../../../../data/backup/restore/losses.ts';
import { previewLines } from '../../../../data/backup/restore/preview.ts';
import type { RefusedWrites } from '../../../../data/backup/restore/refused-writes.ts';
import { shortageLines } from '../../../../data/backup/restore/shortage-lines.ts';
import { strayLines } from '../../../../data/backup/restore/stray-keys.ts';
import type { RestoredData } from '../../../../data/backup/restore/to-server.ts';
import type { Restore } from '../../../../run/commands/restore/index.ts';
import type {
  FolderPlan,
  KeysPlan,
  RestorePlan,
  ServerPlan,
  SomeKeys,
} from '../../../../run/commands/restore/request.ts';
import type { RestoredKeys } from '../../../../run/commands/restore/some-keys.ts';
import type { RestoredFolders } from '../../../../run/commands/restore/to-folder.ts';
import type { RestoredServer } from '../../../../run/commands/restore/to-server.ts';
import { lateWritesFailure, lateWritesNotes } from '../../../../run/keys/late-writes.ts';
import { aftermathLines, shortfallsOf } from '../../../../run/keys/restored-whole.ts';
import { shrunkWarning } from '../shrunk-warning.ts';

export function planText(plan: RestorePlan): string {
  if (plan.kind === 'folder') return folderPlan(plan);
  return plan.kind === 'server' ? serverPlan(plan) : keysPlan(plan);
}

export function question(plan: RestorePlan): string {
  if (plan.kind === 'keys') return `${planText(plan)}\n\nRestore these keys now?`;
  const asked = plan.kind === 'server' && !plan.isEmpty ? 'Replace all data now?' : 'Restore it now?';
  return `${planText(plan)}\n\n${asked}`;
}

export function restoredLines(restore: Restore & { outcome: 'restored' }): string[] {
  if (restore.kind === 'folder') return folderLines(restore.plan, restore.data, restore.undoId);
  if (restore.kind === 'server') return serverLines(restore.plan, restore.data, restore.undoId);
  return keysLines(restore.plan, restore.data, restore.undoId);
}

const undoLine = (id: string | null): string[] => (id === null ? [] : [`To undo this: rediscue undo ${id}`]);

function folderPlan({ source, folder, limits, group, restarting }: FolderPlan): string {
  const { manifest, title, fuller } = source;
  const beside =
    manifest.extras.length === 0 ? '' : ' Users and configuration are restored too, if the folder has none.';
  return [
    ...groupLines(group),
    `This restores ${title} into ${folder}. Existing data is moved to a subfolder.${beside}`,
    ...restarting.map(({ name }) => `The container ${name} keeps restarting on this folder, and is stopped first.`),
    ...limits,
    ...source.notes,
    ...shrunkWarning(manifest, fuller),
  ].join('\n');
}

function folderLines(
  { source, names, limits, group, newNodes, ownerCommand, restarting }: FolderPlan,
  { folders: restored, written, left }: RestoredFolders,
  undoId: string | null,
): string[] {
  const { manifest, title } = source;
  const start =
    group === null
      ? `Now start the ${manifest.shards.length === 1 ? 'server' : 'servers'}.`
      : 'Start the server only if all others of its group are stopped.';
  return [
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
    ...undoLine(undoId),
    ...groupLines(group),
    ...(ownerCommand === null ? [] : ["First give the files to the container's user:", `  ${ownerCommand}`]),
    ...(newNodes.length === 0
      ? [start, ...restarting.map(({ runtime, name }) => `  ${runtime} start ${name}`)]
      : joinLines(newNodes)),
  ];
}

/** A restored server doesn't stay as it is if its Sentinels have another primary meanwhile. */
const groupLines = (group: string | null): string[] =>
  group === null
    ? []
    : [
        'Warning: this data comes from a Sentinel group. If one of its other servers is running, ' +
          'Sentinel makes it the primary. This server then becomes its replica, and loses the restored data. ' +
          `To restore the whole group, use --to ${quoted(group)} instead of --dir.`,
      ];

function serverPlan(plan: ServerPlan): string {
  const { source, name, isKept, shortage, present, isEmpty, isInUse, refused, expiredKeys: expiredNow, preview } = plan;
  const { manifest, title, fuller, store } = source;
  return [
    isEmpty
      ? `${name} is empty. This restores ${plural(total(manifest).keys, 'key')} from ${title}.`
      : `This replaces everything in ${name} ` +
        `(${present === null ? 'unknown number of keys' : plural(present, 'key')}) with ` +
        `${plural(total(manifest).keys, 'key')} from ${title}.`,
    expiredNow
      ? `${plural(expiredNow, 'key')} of the backup ${expiredNow === 1 ? 'has' : 'have'} expired since then, so you ` +
        `get ${plural(total(manifest).keys - expiredNow, 'key')}.`
      : '',
    ...previewLines(name, preview),
    isKept ? `A verified copy of the current data is saved first, in ${store.address}.` : '',
    isEmpty || isKept ? '' : 'The current data is not saved first: it will be lost.',
    ...plan.leftBehind,
    refused === null ? '' : refusedLine(refused),
    ...shortageLines(name, shortage),
    ...source.notes,
    ...shrunkWarning(manifest, fuller),
    isInUse
      ? 'Programs are writing to it now. Stop them first: they would see half the data. ' +
        "If you can't, add --keys '*': that only adds the keys that are missing."
      : 'Stop your apps first. They would see half the data, and their writes would mix with the restore.',
  ]
    .filter(Boolean)
    .join('\n');
}

function serverLines(
  { source, name, leftBehind }: ServerPlan,
  restored: RestoredServer,
  undoId: string | null,
): string[] {
  const { title } = source;
  const { keys, expired, missing, keptAs: kept, losses, strayKeys } = restored;
  return [
    `Restored ${plural(keys, 'key')} to ${name}. ${proofText(restored)}`,
    ...shortfallsOf(restored).map((why) => `But ${why}.`),
    ...lossLines(name, losses),
    ...strayLines(strayKeys),
    `The data is from ${title}.`,
    ...leftBehind,
    ...(expired === 0 ? [] : [`${plural(expired, 'key')} of the backup had expired since then.`]),
    ...(missing ? [`These programs have deleted ${plural(missing, 'key')} of the backup again.`] : []),
    ...(kept === null ? [] : [`The old data is in backup ${kept}.`]),
    ...aftermathLines(restored),
    ...undoLine(undoId),
    ...source.notes,
  ];
}

function proofText({ missing, isCompared = true, isUnreadable, losses }: RestoredData): string {
  if (missing !== null) return 'Programs were writing to it, so some data differs from the backup.';
  if (isUnreadable)
    return "It accepted every write. Nothing was compared: it has no replication, and won't DUMP all keys.";
  if (!isCompared) return "Values of modules couldn't be compared. All other data matches the backup.";
  return losses
    ? 'The restore is incomplete. Apart from the following, all data matches the backup.'
    : 'All data matches the backup.';
}

const refusedLine = ({ server, why }: RefusedWrites): string =>
  `Warning: ${server} refuses all writes, so the restore will fail. ` +
  (why === 'too-few-replicas'
    ? 'It has fewer replicas than `min-replicas-to-write`. Start them, or set it to 0 for the restore.'
    : "It can't save its data. `rediscue diagnose` says why.");

/** `20 keys like cart:* of database 1, renamed to begin with old:,` */
function chosenKeys(count: number, { patterns, databases, prefix }: SomeKeys): string {
  return [
    plural(count, 'key'),
    patterns.length === 0 ? '' : ` like ${patterns.map((pattern) => clean(pattern)).join(' or ')}`,
    databases.length === 0 ? '' : ` of database ${databases.join(' and ')}`,
    prefix === null ? '' : `, renamed to begin with ${clean(prefix)},`,
  ].join('');
}

function keysPlan(plan: KeysPlan): string {
  const { source, name, isKept, shortage, keys, chosen, into, overwrite, isWaived, losses, strayKeys } = plan;
  const { title, store } = source;
  return [
    `This restores ${chosenKeys(keys, chosen)} to ${name}${into === null ? '' : `, database ${into}`}, from ` +
      `${title}. ${overwrite ? 'It replaces keys that exist.' : 'Keys that exist stay as they are.'}`,
    ...(isWaived ? ['Their current values are not saved first: they will be lost.'] : []),
    ...(isKept ? [`A verified copy of the current data is saved first, in ${store.address}.`] : []),
    ...(isKept && overwrite
      ? ['Values that your app writes after that copy are saved too, in an unencrypted file.']
      : []),
    ...lossLines(name, losses),
    ...strayLines(strayKeys),
    ...shortageLines(name, shortage),
    ...source.notes,
  ].join('\n');
}

function keysLines(
  { source, name, chosen, strayKeys }: KeysPlan,
  { keys, left, losses, keptAs: kept, lateWrites }: RestoredKeys,
  undoId: string | null,
): string[] {
  const { title } = source;
  return [
    `Restored ${chosenKeys(keys, chosen)} to ${name}, from ${title}.`,
    ...lossLines(name, losses),
    ...strayLines(strayKeys),
    ...(left === 0
      ? []
      : [`${plural(left, 'key')} already existed and didn't change. To replace them, add --overwrite.`]),
    ...(kept === null ? [] : [`The old data is in backup ${kept}.`]),
    ...(lateWrites ? [lateWritesFailure(lateWrites) ?? [], lateWritesNotes(lateWrites)].flat() : []).map(
      (note) => `${note}.`,
    ),
    ...source.notes,
    ...undoLine(undoId),
  ];
}
