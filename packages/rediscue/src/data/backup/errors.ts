import type { DoubtDetail } from '../../common/command/doubt.ts';
import { defineErrors } from '../../common/errors/errors.ts';
import { withoutBrackets } from '../../common/network/address.ts';
import { againWithSudo } from '../../common/os/root.ts';
import { bytes } from '../../common/text/bytes.ts';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { replyClass } from '../../redis/errors/reply.ts';
import { shortId } from './catalogue/identity.ts';
import { grantText } from './sources/errors.ts';

interface DamageDetails {
  server: string;
  why: string;
  /** `server` is the name of a file that a person gave. */
  isFile?: boolean;
}

interface Unknown {
  id: string;
  store: string;
  /** For `latest`: those that it can't use, the newest first. */
  damaged?: readonly { id: string; why: string }[];
  /** There are good backups of other servers, or of incidents. */
  hasOthers?: boolean;
  /** How this command is given a store. */
  option?: string;
}

function unknownText({ id, store, damaged: [newest, ...older] = [], hasOthers }: Unknown): string {
  if (id !== 'latest') return `there is no backup ${id} in ${store}`;
  if (newest === undefined) return `there are ${hasOthers ? 'only incident' : 'no'} backups in ${store}`;
  const more =
    older.length === 0 ? '' : `. ${plural(older.length, 'older backup is', 'older backups are')} damaged too`;
  return `the newest backup, ${shortId(newest.id)}, is damaged: ${newest.why}${more}`;
}

function unknownHint({ id, store, damaged = [], hasOthers, option = '--store' }: Unknown): string {
  const list = `rediscue backup list --store ${quoted(store)}`;
  if (id !== 'latest') return `See all backups: ${list}`;
  if (damaged.length === 0 && !hasOthers)
    return `If your backups are elsewhere, add ${option}. To make the first one, run \`rediscue backup create\`.`;
  if (damaged.length === 0) return `\`latest\` skips them. Name one by its ID: ${list}`;
  return [
    'If you have a copy of this backup, replace its folder with the copy.',
    'If the server still has its data, run `rediscue backup create`.',
    ...(hasOthers ? [`Backups of incidents or of other servers can be named by their ID: ${list}`] : []),
  ].join('\n');
}

interface NoSuchDatabase {
  server: string;
  database: number;
  reply: string;
  isCluster?: boolean;
}

function noSuchDatabaseHint({ reply, isCluster }: NoSuchDatabase): string {
  if (replyClass(reply) === 'no-right') return 'Nothing was changed.';
  return isCluster
    ? 'Nothing was changed. To restore only database 0, start the cluster, and use --to with --db 0. To get all ' +
        "databases, restore to a server that isn't a cluster node."
    : 'Nothing was changed. Raise `databases` if the server has that setting, and restart it. To restore only ' +
        'some databases, use --to with --db.';
}

interface Ambiguous {
  text: string;
  /** The newest first. */
  candidates: readonly { id: string; at: string }[];
}
const maxCandidates = 10;

interface NotWritten {
  folder: string;
  why: string;
  /** It is the folder for temporary files. */
  isScratch?: boolean;
  needsRoot?: true;
}

interface NoPrimary {
  target: string;
  why: string;
  /** Primaries of the same cluster that work. `tls`: their options for redis-cli. */
  others?: readonly { host: string; port: number; tls?: readonly string[] }[];
}

interface NotTaken {
  server: string;
  reply: string;
  isTooLong?: boolean;
  /** It could store the rest. */
  isPartial?: boolean;
}

function notTakenHint({ reply, isTooLong, isPartial }: NotTaken): string {
  if (replyClass(reply) === 'no-right') return 'Nothing was changed.';
  if (reply.startsWith('MISCONF'))
    return 'Nothing was changed. Until it can save again, send it `CONFIG SET stop-writes-on-bgsave-error no`.';
  if (isTooLong) return 'Nothing was changed. Raise `proto-max-bulk-len` with CONFIG SET, or restore with --dir.';
  return isPartial
    ? "Nothing was changed. Use a server like the backup's. To restore the rest anyway, run `rediscue backup " +
        "restore` without --no-backup, or add --keys '*' to keep the current data."
    : "Nothing was changed. Use a server that takes writes and is like the backup's.";
}

interface NotPrimary {
  server: string;
  primary?: string | undefined;
}

interface OpenSlot {
  server: string;
  /** Null: some have just moved. */
  slot: number | null;
  /** Its options for redis-cli. */
  tls?: readonly string[];
}
/** Set if this user may not read whether the server sends its data by way of its snapshot file. */
interface Blind {
  blindUser?: string;
}
interface EmptyServer extends Blind {
  server: string;
  isEmpty: boolean;
}
const seeingText = ({ blindUser }: Blind): string =>
  blindUser === undefined ? '' : `\nThe user has to see that setting. ${grantText(blindUser, '+config|get')}`;

interface DiskShortage extends Blind {
  server: string;
  freeBytes: number;
  neededBytes: number;
  work: 'snapshot' | 'restore';
}
interface NotRestored {
  server: string;
  why: string;
  keptAs: string | null;
  /** Its memory was too small. */
  isFull: boolean;
}
export const scratchHint =
  'The folder for temporary files needs space for the unpacked snapshot. Name another one with --scratch.';
const memoryHint = 'Raise `maxmemory`, and run the restore again.';

export const backupErrors = defineErrors({
  noPrimary: {
    code: 'backup/no-primary',
    exit: 3,
    when: "The Sentinels don't know the primary, or a part of the cluster has none.",
    say: ({ why }: NoPrimary) => `no primary to back up: ${why}`,
    hint: ({ target, others = [] }: NoPrimary) =>
      [
        `Find the cause: rediscue diagnose ${quoted(target)}`,
        ...(others.length === 0 ? [] : ['Until then, copy the data of the nodes that work:']),
        ...others.map(({ host, port, tls = [] }) => {
          const options = ['-h', host, '-p', String(port), ...tls, '--rdb', `node-${host}-${port}.rdb`];
          return `  redis-cli ${options.map(quoted).join(' ')}`;
        }),
      ].join('\n'),
  },
  slotOpen: {
    code: 'backup/slot-open',
    exit: 3,
    when: 'A slot of the cluster is on its way to another node, and the command would miss some of its keys.',
    say: ({ server, slot }: OpenSlot) =>
      slot === null
        ? 'a reshard is moving slots'
        : `slot ${slot} is open on ${server}: a reshard is running, or was interrupted`,
    hint: ({ server, tls = [] }: OpenSlot) =>
      'Try again when it is done. If none is running, close the slot: ' +
      ['redis-cli', ...tls, '--cluster', 'fix', withoutBrackets(server)].map(quoted).join(' '),
  },
  slotsHidden: {
    code: 'backup/slots-hidden',
    exit: 3,
    when: "A restore would empty a cluster, but its user can't see whether a reshard has left a slot open.",
    say: ({ server }: { server: string }) => `${server} refuses CLUSTER NODES, which shows whether a slot is open`,
    hint: () => 'Nothing was deleted. Give the user +cluster|nodes, and try again.',
  },
  serverEmpty: {
    code: 'backup/server-empty',
    exit: 3,
    when:
      'A server with an append-only file started without any keys. A backup would make it overwrite its snapshot ' +
      'file, which may still have the data.',
    say: ({ server, isEmpty, blindUser }: EmptyServer) =>
      isEmpty
        ? `${server} has no keys, and a backup ${blindUser === undefined ? 'would' : 'could'} overwrite its snapshot ` +
          'file, which may still have your data'
        : `${server} didn't load the keys in its snapshot file, and a backup would overwrite that file`,
    hint: (detail: EmptyServer) =>
      "Copy the files in the server's data folder first. After `CONFIG SET repl-diskless-sync yes`, backups no " +
      `longer touch them.${seeingText(detail)}`,
  },
  sharedDisk: {
    code: 'backup/shared-disk',
    exit: 3,
    when: 'A backup or a copy of keys would take the disk space that the server needs to save its data.',
    say: ({ server, path }: { server: string; path: string }) =>
      `writing more to ${path} would leave ${server} too little disk space to save its data`,
    hint: 'Free some space, or use a folder on another disk.',
  },
  noDiskSpace: {
    code: 'backup/no-disk-space',
    exit: 3,
    when: "The server's disk is too small for the restored data, or for the snapshot file that it writes for a backup.",
    say: ({ server, freeBytes, neededBytes, work }: DiskShortage) =>
      `the disk of ${server} has ${bytes(freeBytes)} free, and the ${work} needs about ${bytes(neededBytes)} there`,
    hint: (detail: DiskShortage) =>
      detail.work === 'snapshot'
        ? `After \`CONFIG SET repl-diskless-sync yes\`, a backup writes no file there.${seeingText(detail)}`
        : 'Nothing was deleted. Free some space first. To try it anyway, add --accept-data-loss to ' +
          '`backup restore`, `run resume` or `undo`.',
  },
  plantedFile: {
    code: 'backup/planted-file',
    exit: 3,
    when: 'The server sends its data by way of its snapshot file, and an intruder seems to have chosen that file.',
    say: ({ server, file }: { server: string; file: string }) =>
      `a backup would make ${server} write ${file}, which an intruder may have chosen`,
    hint: 'After `CONFIG SET repl-diskless-sync yes`, a backup writes no file there. Then run `rediscue diagnose`.',
  },
  notLoadable: {
    code: 'backup/not-loadable',
    exit: 3,
    when: "The temporary server can't load the backup.",
    say: ({ program, why }: { program: string; why: string }) => `${program} can't load the backup: ${why}`,
    hint:
      'Name another redis-server or valkey-server with --server. It needs the version that wrote the data or a newer ' +
      'one, the same modules, and enough memory.',
  },
  moduleMissing: {
    code: 'backup/module-missing',
    exit: 3,
    when: 'The backup has data of a module that the temporary server lacks.',
    say: ({ program, module }: { program: string; module: string }) =>
      `${program} can't load the backup, because it lacks ${module}`,
    hint:
      '`--server` names another redis-server. Modules that were installed with it, in ../lib/redis/modules, are ' +
      'loaded. A restore without --at, --before-offset and --before-command needs no temporary server.',
  },
  snapshotDamaged: {
    code: 'backup/snapshot-damaged',
    exit: 3,
    when: 'The server sent an incomplete snapshot, or its checksum is wrong.',
    say: ({ server, why, isFile }: DamageDetails) => `the snapshot ${isFile ? '' : 'of '}${server} is damaged: ${why}`,
    hint: ({ isFile }: DamageDetails) =>
      isFile
        ? 'Nothing was changed. Use another copy of the file, or copy it again.'
        : "Nothing was saved. Try again. If it happens again, check the server's log and the machine's memory.",
  },
  unreadable: {
    code: 'backup/unreadable',
    exit: 3,
    when: 'A file of the backup is damaged or missing.',
    say: ({ file, why }: { file: string; why: string }) => `can't use ${file}: ${why}`,
    hint: 'This backup is damaged. `rediscue backup list` shows the others.',
  },
  packed: {
    code: 'backup/packed',
    exit: 2,
    when: 'The file is compressed, or an archive of several files.',
    say: ({ file }: { file: string; command: string }) => `${file} is packed`,
    hint: ({ command }: { file: string; command: string }) => `Unpack it first: ${command}`,
  },
  noDataFile: {
    code: 'backup/no-data-file',
    exit: 2,
    when: 'What was named instead of a backup has no data of a server.',
    say: ({ file }: { file: string }) => `${file} has no data of a Redis server`,
    hint: 'Name a dump.rdb, an appendonlydir, or the data folder of a server.',
  },
  unknown: {
    code: 'backup/unknown',
    exit: 2,
    when: 'There is no backup with this ID. For `latest`: there is no regular backup, or all of them are damaged.',
    say: unknownText,
    hint: unknownHint,
  },
  ambiguous: {
    code: 'backup/ambiguous',
    exit: 2,
    when: 'Several backups have an ID that begins like this.',
    say: ({ text, candidates }: Ambiguous) => `${candidates.length} backups begin with ${text}`,
    hint: ({ candidates }: Ambiguous) =>
      `Use one of these IDs: ${candidates
        .slice(0, maxCandidates)
        .map(({ id, at }) => `${id} (${at.slice(0, 16).replace('T', ' ')} UTC)`)
        .join(', ')}${candidates.length > maxCandidates ? ', …' : ''}.`,
  },
  whichLatest: {
    code: 'backup/which-latest',
    exit: 2,
    when:
      "A restore can't know what `latest` means: keys were lost before the newest backup, the store has backups of " +
      'several servers and none is the one in `--to`, or a backup is dated in the future.',
    say: ({ why }: DoubtDetail) => why,
    hint: ({ hint }: DoubtDetail) => hint,
  },
  whichFile: {
    code: 'backup/which-file',
    exit: 2,
    when: 'The data folder to restore has a snapshot and an append-only file, and either may have the right data.',
    say: ({ why }: DoubtDetail) => why,
    hint: ({ hint }: DoubtDetail) => hint,
  },
  different: {
    code: 'backup/different',
    exit: 3,
    when: "The restored data isn't the data that was backed up.",
    say: ({ what }: { what: string }) => `the restored data differs from the backup: ${what}`,
  },
  interrupted: {
    code: 'backup/interrupted',
    exit: 130,
    when: 'You pressed Ctrl-C, or the process got SIGTERM, during a backup, a check or a restore.',
    say: ({ left }: { left: string }) => `interrupted: ${left}`,
  },
  refused: {
    code: 'backup/refused',
    exit: 3,
    when: 'The server refused some of the restored data.',
    say: ({ server, reply }: { server: string; reply: string }) => `${server} refuses the restored data: ${reply}`,
    hint: 'The server now has only part of the backup. Run the restore again: it starts from the beginning.',
  },
  memoryFull: {
    code: 'backup/memory-full',
    exit: 3,
    when: 'The server has too little memory for the restored data: it refused a part of it, or deleted keys again.',
    say: ({ server, deleted }: { server: string; deleted: number }) =>
      `the memory of ${server} is full${deleted === 0 ? '' : `, so it has deleted ${plural(deleted, 'key')} again`}`,
    hint: memoryHint,
  },
  notTaken: {
    code: 'backup/not-taken',
    exit: 3,
    when:
      "The server can't store the values of this backup: its version is too old, a module is missing, or a limit " +
      'is too low.',
    say: ({ server, reply, isPartial }: NotTaken) =>
      `${server} can't store ${isPartial ? '' : 'the values of this backup: '}${reply}`,
    hint: notTakenHint,
  },
  newerData: {
    code: 'backup/newer-data',
    exit: 3,
    when: 'The backup has data of a newer server. This version of Rediscue can only restore it as a whole.',
    say: ({ why }: { why: string }) => `this version of Rediscue can't restore single keys of this backup: ${why}`,
    hint:
      'Nothing was changed. Restore the backup to a data folder with --dir, and start a server there. Or use a newer ' +
      'version of Rediscue.',
  },
  newerFormat: {
    code: 'backup/newer-format',
    exit: 3,
    when: "A snapshot has a format that this version of Rediscue can't read. That is no sign of damage.",
    say: ({ what }: { what: string }) => `this version of Rediscue can't read ${what}`,
    hint: 'Load it in the version of Valkey that wrote it, and save it again with `rdbcompression yes`.',
  },
  notCleared: {
    code: 'backup/not-cleared',
    exit: 3,
    when: "The user isn't allowed to delete the data that the restore replaces.",
    say: ({ server, reply }: { server: string; reply: string }) =>
      `can't delete the current data of ${server}: ${reply}`,
    hint: 'Nothing was changed. The user needs access to all keys, and +flushall +select +restore +function.',
  },
  noSuchKeys: {
    code: 'backup/no-such-keys',
    exit: 2,
    when: 'The backup has none of these keys, or they have all expired.',
    say: ({ what }: { what: string }) => `${what} has none of these keys, or they have expired`,
    hint: '`rediscue keys latest` shows what the newest backup has. Key names are case-sensitive.',
  },
  noSuchDatabase: {
    code: 'backup/no-such-database',
    exit: 3,
    when: "The server doesn't have the database of these keys, or the user isn't allowed to select it.",
    say: ({ server, database, reply }: NoSuchDatabase) => `can't use database ${database} of ${server}: ${reply}`,
    hint: noSuchDatabaseHint,
  },
  notRestored: {
    code: 'backup/not-restored',
    exit: 3,
    when:
      'The restore failed after the old data was deleted: the server ran out of memory, the connection was lost, ' +
      'or other clients wrote to it.',
    say: ({ server, why }: NotRestored) => `the restore to ${server} is incomplete: ${why}`,
    hint: ({ keptAs, isFull }: NotRestored) =>
      `${isFull ? memoryHint : 'Stop your apps, and run the restore again.'}` +
      `${keptAs === null ? '' : ` The old data is in backup ${keptAs}.`}`,
  },
  replicaNotWritable: {
    code: 'backup/replica-not-writable',
    exit: 2,
    when: "Replicas can't be written to.",
    say: ({ server }: NotPrimary) => `${server} is a replica`,
    hint: ({ primary }: NotPrimary) => `Use the URL of its primary${primary ? `, which it knows as ${primary}` : ''}.`,
  },
  notWritten: {
    code: 'backup/not-written',
    exit: 3,
    when: "The restored files can't be written, for example because the disk is full.",
    say: ({ folder, why }: NotWritten) => `can't write to ${folder}: ${why}`,
    hint: ({ isScratch, needsRoot }: NotWritten) => {
      if (needsRoot) return `Nothing was changed. ${againWithSudo}`;
      return isScratch
        ? `Nothing was changed. ${scratchHint}`
        : 'The folder needs space for the unpacked snapshot, and write permission. The old data is unchanged.';
    },
  },
  notScanned: {
    code: 'backup/not-scanned',
    exit: 3,
    when: 'The server allows neither replication nor reading its keys one by one.',
    say: ({ server, reply }: { server: string; reply: string }) =>
      `${server} allows no replication, and refuses to give its keys: ${reply}`,
    hint: ({ reply }: { server: string; reply: string }) =>
      replyClass(reply) === 'unknown-command'
        ? 'No user or right changes that. If this is a proxy, back up the servers behind it.'
        : 'The user needs access to all keys, and +scan +dump +pttl +select +info +dbsize +time. Many services can ' +
          'also export a snapshot: `rediscue backup restore dump.rdb --to …` restores it.',
  },
  notDumped: {
    code: 'backup/not-dumped',
    exit: 3,
    when: 'The server allows no replication, and has a value that neither DUMP nor other commands give.',
    say: ({ server, what, reply }: { server: string; what: string; reply: string }) =>
      `${server} allows no replication, and has ${what} that it doesn't DUMP: ${reply}`,
    hint: ({ reply }: { server: string; what: string; reply: string }) =>
      'A backup without that key would be incomplete, so none was made. ' +
      (replyClass(reply) === 'no-right' ? 'Give the user +dump.' : "Use the server's own backups."),
  },
  notInLog: {
    code: 'backup/not-in-log',
    exit: 2,
    when: "The append-only file doesn't have the command in --before-command, or was rewritten since.",
    say: ({ command, file }: { command: string; file: string }) => `${file} has no command ${command}`,
    hint: 'A rewrite removes old commands. Without --before-command, you get the newest data.',
  },
  folderInUse: {
    code: 'backup/folder-in-use',
    exit: 2,
    when: 'The data folder belongs to a running server.',
    say: ({ folder, server }: { folder: string; server: string }) =>
      `a server is running in ${folder} (${server}), and would overwrite the restored data`,
    hint: 'Stop the server first, or restore to the running server: use --to with its URL instead of --dir.',
  },
  folderNotChecked: {
    code: 'backup/folder-not-checked',
    exit: 2,
    when: "A server may be using the data folder, and this system doesn't show whether one does.",
    say: ({ folder, why }: { folder: string; why: string }) =>
      `can't check whether a server is running in ${folder}: ${why}`,
    hint:
      "Stop the server and rename its folder, then restore: a folder that doesn't exist yet is safe. Or restore to " +
      'the running server with --to.',
  },
});
