import { z } from 'zod';
import { FilePlace, SecretShape } from '../shared.ts';
import { logKinds } from './log-kinds.ts';

/** The local process that serves an endpoint, from /proc. Absent when the server is not on this machine. */
export const ProcessFact = z.object({
  pid: z.number(),
  /**
   * How it was tied to the endpoint: its listening socket, the server's own INFO, or a configuration with the same
   * port.
   */
  tiedBy: z.enum(['listener', 'info', 'config']),
  executable: z.string().nullable(),
  /**
   * Arguments with secrets masked; those of the shell that started it, where the server has put a title in the place of
   * its own.
   */
  arguments: z.array(z.string()),
  /** An argument holds a password (`--requirepass x`, `-a x`). */
  secretInArguments: z.boolean(),
  /** R running, S sleeping, D disk, T stopped, t traced, Z zombie. */
  state: z.string(),
  startedAt: z.string().nullable(),
  user: z.string().nullable(),
  uid: z.number().nullable(),
  residentBytes: z.number().nullable(),
  swapBytes: z.number().nullable(),
  openFiles: z.number().nullable(),
  openFilesLimit: z.number().nullable(),
  processLimit: z.number().nullable().optional(),
  /** Whatever started it has exited, or is the system's service manager. */
  isDetached: z.literal(true).optional(),
  workingDirectory: z.string().nullable(),
  containerId: z.string().nullable(),
  /**
   * It shares our network: false in a container or another network namespace, whose loopback is not ours; null when it
   * cannot be seen.
   */
  ownNetwork: z.boolean().nullable(),
  /** Redis or Valkey by executable or arguments; false: something else owns the port. */
  isServer: z.boolean(),
  name: z.string(),
});
export type ProcessFact = z.infer<typeof ProcessFact>;

/** Who on this machine has the most connections to a server: `count` of `total`. */
const ConnectionHolder = z.object({
  count: z.number(),
  total: z.number(),
  user: z.string(),
  /** Null: only root and that user can see it. */
  program: z.object({ pid: z.number(), name: z.string(), folder: z.string().nullable() }).nullable(),
  unit: z.object({ name: z.string(), isUser: z.boolean() }).nullable(),
});
export type ConnectionHolder = z.infer<typeof ConnectionHolder>;

/** Every listening TCP socket of interest: those on the target's port and those of Redis-like processes. */
export const ListenersFact = z.object({
  /** Only for a server that has no connection left. */
  holder: ConnectionHolder.optional(),
  onPort: z.array(
    z.object({ address: z.string(), port: z.number(), pid: z.number().nullable(), name: z.string().nullable() }),
  ),
  servers: z.array(
    z.object({ address: z.string(), port: z.number(), pid: z.number().nullable(), name: z.string().nullable() }),
  ),
});

/** A redis.conf, valkey.conf or sentinel.conf that belongs to the endpoint. Secrets as shapes. */
export const ConfigFileFact = z.object({
  file: z.string(),
  /** Only in saved facts without a `unit`: the unit of systemd that starts a stopped server with this file. */
  unit: z.string().optional(),
  /** Only for a file of Homebrew: the installed formula whose service reads it. Null: there is none. */
  formula: z.string().nullable().optional(),
  /** How it was found: the server's own word, its arguments, the project's folder, a common place. */
  foundBy: z.enum(['info', 'arguments', 'project', 'common-place']),
  readable: z.boolean(),
  /** Its relative `dir` is found from the file's folder, and not from the current one. */
  needsOwnFolder: z.literal(true).optional(),
  /** The folder and file can be rewritten by the server's user; null when it cannot be judged. */
  writable: z.boolean().nullable(),
  /** The file itself is a mount point, so a rename over it fails. */
  singleFileMount: z.boolean(),
  /** By its length, the hidden start command names this file and nothing else. */
  isOnlyArgument: z.literal(true).optional(),
  modifiedAt: z.string().nullable(),
  directives: z.array(
    z.object({ name: z.string(), values: z.array(z.string()), place: FilePlace, secret: SecretShape.nullable() }),
  ),
  sentinel: z.boolean(),
  /** Problems that a reader finds, for example a directive that no version knows. */
  problems: z.array(
    z.object({
      place: FilePlace,
      reason: z.string(),
      /** Only our reading ended there: a server may read on. */
      isOurLimit: z.literal(true).optional(),
      /** The line is right up to its first `#`. */
      endsInComment: z.literal(true).optional(),
      /** The most likely correction. An empty `find` means the whole line. */
      correction: z.object({ find: z.string(), replace: z.string() }).optional(),
    }),
  ),
  /**
   * The target's password against the one that this file (or the ACL file it names) gives the target's user, compared
   * in memory. `other` also when the user is off there. Null: one of the two sets none, or it cannot be compared.
   */
  declaredPassword: z
    .object({
      is: z.enum(['same', 'other']),
      place: FilePlace,
      /** When the file of `place` was last written. */
      changedAt: z.string().nullable(),
    })
    .nullable()
    .default(null),
});
export type ConfigFileFact = z.infer<typeof ConfigFileFact>;

/** Lines of the server's log that say why: newest last. `since` the last start unless it never came up. */
export const LogFact = z.object({
  file: z.string(),
  foundBy: z.enum(['config', 'arguments', 'project', 'common-place', 'stdout']),
  modifiedAt: z.string().nullable(),
  /** Recognised lines, masked, at most 60; `kind` names what the line says. */
  events: z.array(
    z.object({
      kind: z.enum(logKinds),
      text: z.string(),
      at: z.string().nullable(),
      line: z.number().int().nullable(),
      afterLastStart: z.boolean(),
      /**
       * Named parts of the line, as `log-kinds.ts` says for each kind: `errno`, `reason`, `path`, `port`, … Never a
       * secret.
       */
      detail: z.record(z.string(), z.string()),
    }),
  ),
  /** The last line of a log file, whatever it says; masked. */
  lastLine: z.string().optional(),
  /** The last line of the log says that it ended, is ready, or neither. */
  ended: z.enum(['ready', 'exited', 'crashed', 'shutdown', 'unknown']),
});
export type LogFact = z.infer<typeof LogFact>;

/** The check of one data file: healthy, or damaged with the offset. */
const FileCheck = z.object({
  file: z.string(),
  bytes: z.number(),
  modifiedAt: z.string().nullable(),
  state: z.enum(['ok', 'damaged', 'truncated', 'format-too-new', 'unreadable', 'not-checked', 'missing']),
  /** The offset of the first damaged byte. */
  offset: z.number().nullable(),
  /** Bytes that a cut at the damage would lose. */
  lossBytes: z.number().nullable(),
  reason: z.string().nullable(),
  /** RDB version, or the kind of the part. */
  version: z.string().nullable(),
  keys: z.number().nullable(),
  /** A snapshot with `VALKEY` in its header: no Redis loads it. */
  isValkey: z.boolean().optional(),
  /** Its snapshot has a newer version than Rediscue knows fully, or is compressed. Rediscue doesn't repair it. */
  newerFormat: z.enum(['version', 'compressed']).optional(),
  /** A key that a snapshot names twice: no server loads it. */
  repeatedKey: z.string().optional(),
  /** The file ends in so many zero bytes, as after a power cut: they are no loss. */
  zeroBytes: z.number().optional(),
  /** A part of a log is cut inside the snapshot that it begins with: no server loads it, even as the last part. */
  isInSnapshot: z.literal(true).optional(),
  /** Damage in a log that a server takes for a torn end: with aof-load-truncated, it drops all later writes. */
  looksTorn: z.literal(true).optional(),
});

/**
 * The log to which a running server appends, by its open files. `read`: its next start reads this file; `elsewhere`: it
 * was moved, or another log has its place. Not recorded where the server's open files can't be seen.
 */
const WrittenLog = z.object({ file: z.string(), state: z.enum(['read', 'deleted', 'elsewhere']) });

/** A log with commands that is older than the server's start, and that this start did not load. */
const UnreadLog = z.object({
  file: z.string(),
  bytes: z.number(),
  modifiedAt: z.string(),
  /** The server appends to it since then, so that its next start loads the old commands too. */
  isContinued: z.boolean(),
});

/**
 * The last command in a log that deleted everything. `bytesBefore`: what was written until then, since the one before
 * it; `count`: how many there are.
 */
const Flushed = z.object({
  command: z.enum(['FLUSHALL', 'FLUSHDB']),
  bytesBefore: z.number(),
  bytesAfter: z.number(),
  count: z.number(),
  /** The only database that FLUSHDB emptied, and how much of `bytesBefore` is surely from it. */
  database: z.object({ number: z.number(), bytesBefore: z.number() }).optional(),
});

/** Unexpired keys of a snapshot from before the server's start, and how many of them its log never names. */
const SnapshotKeys = z.object({
  sampled: z.number(),
  unlogged: z.number(),
  /** The log began before the snapshot was written, so it would have the keys of the server's own snapshot. */
  isLogOlder: z.boolean(),
  /** There was no log before this start. It may have been rewritten since. */
  isLogNew: z.boolean(),
});

/** The largest files on a disk, without the data of Redis. */
const LargeFiles = z.object({
  files: z.array(
    z.object({
      path: z.string(),
      bytes: z.number(),
      /** Its start and end are lines of text. Only files that are named like a log are opened. */
      isText: z.boolean().optional(),
    }),
  ),
  /** Folders that many smaller files fill. */
  folders: z.array(z.object({ path: z.string(), bytes: z.number() })).optional(),
  /** Where the disk is mounted. */
  top: z.string(),
  isCutShort: z.boolean(),
});
export type LargeFiles = z.infer<typeof LargeFiles>;

/** The data directory as seen from this machine. */
export const DataFact = z.object({
  directory: z.string(),
  state: z.enum(['ok', 'missing', 'not-a-directory', 'unreadable']),
  owner: z.string().nullable(),
  mode: z.string().nullable(),
  /** The server's user may write here; null when it cannot be judged. */
  writableByServer: z.boolean().nullable(),
  /** False if the user who ran the check may not change files here. */
  writableByUs: z.literal(false).optional(),
  /** This check ran under sudo, and the folder isn't that of the user who typed it. */
  needsSudo: z.literal(true).optional(),
  freeBytes: z.number().nullable(),
  totalBytes: z.number().nullable(),
  freeInodes: z.number().nullable(),
  /**
   * Of a running server: a low and a likely estimate of its next snapshot (null: unknown), and the free space together
   * with what a running save has taken.
   */
  nextSnapshot: z
    .object({ leastBytes: z.number(), likelyBytes: z.number().nullable(), roomBytes: z.number() })
    .optional(),
  /** Only for a disk that is full, or has no room for the next snapshot. */
  largeFiles: LargeFiles.optional(),
  readOnly: z.boolean().nullable(),
  /**
   * The read-only mount of the folder, as the server sees it. `isOnlyServers`: the same folder is writable from here,
   * so that what starts the server makes it read-only.
   */
  readOnlyMount: z.object({ point: z.string(), isOnlyServers: z.boolean() }).optional(),
  /** The folder of a running server was deleted; `made-again`: another one has its name now. */
  deleted: z.enum(['gone', 'made-again']).optional(),
  /** Another folder, where the next start looks for the data: the configuration file names it. */
  configured: z.string().optional(),
  /** When that folder was made, if the file system knows; null: it doesn't exist. */
  configuredMadeAt: z.string().nullable().optional(),
  /** Data files of a stopped server that have another owner than the folder, or that their owner may not use. */
  oddFiles: z.array(z.object({ file: z.string(), owner: z.string(), mode: z.string() })).optional(),
  /**
   * It was read through the engine, so paths and owners are those in the container. `user`: the ID of the running
   * server's user. `usesLog`: `appendonly` of a stopped one. `paths`: the data files and folders that exist.
   */
  inContainer: z
    .object({ user: z.string().nullable(), usesLog: z.boolean().nullable(), paths: z.array(z.string()) })
    .optional(),
  /**
   * A stopped server used an append-only file that its configuration doesn't turn on. `older`: it has written a
   * snapshot since, which has at least the same data.
   */
  hiddenLog: z.enum(['newest', 'older']).optional(),
  snapshot: FileCheck.nullable(),
  /** The newest whole copy beside the damaged snapshot of a stopped server. */
  wholeCopy: FileCheck.optional(),
  appendOnly: z
    .object({
      present: z.boolean(),
      manifest: z.string().nullable(),
      parts: z.array(FileCheck),
      /** The parts of a log that is turned off. They are only checked if a stopped server can't load its snapshot. */
      unusedParts: z.array(FileCheck).optional(),
      written: WrittenLog.optional(),
      unread: z.array(UnreadLog).optional(),
      /** A log that is turned off, has data, and was last written before the running server started. */
      skipped: UnreadLog.omit({ isContinued: true }).optional(),
      flushed: Flushed.optional(),
      snapshotKeys: SnapshotKeys.optional(),
    })
    .nullable(),
});
export type DataFact = z.infer<typeof DataFact>;

/** The control group of the server's process. */
export const CgroupFact = z.object({
  version: z.union([z.literal(1), z.literal(2)]),
  path: z.string(),
  memoryLimitBytes: z.number().nullable(),
  memoryUsedBytes: z.number().nullable(),
  oomKills: z.number().nullable(),
  /** Cores that the quota grants; null without a quota. */
  cpuQuotaCores: z.number().nullable(),
  /** The file that sets the quota, in this group or in a parent group. */
  quotaFile: z.string().nullable().default(null),
  /** Increase over the window: periods in which the group was held back, of all periods. */
  throttledPeriods: z.number().nullable(),
  periods: z.number().nullable(),
});

/** CPU of the server's main thread over the window, as a share of one core (0 to 1). */
export const CpuFact = z.object({
  windowMs: z.number(),
  mainThreadShare: z.number().nullable(),
  /**
   * Share of the window in which the main thread had work and no core ran it; null where the kernel does not count
   * that.
   */
  mainThreadWaitShare: z.number().nullable(),
  processShare: z.number().nullable(),
});

/** Settings of the kernel and the memory of this machine. Subject `this machine`. */
export const KernelFact = z.object({
  platform: z.string(),
  overcommitMemory: z.number().nullable(),
  transparentHugePages: z.enum(['always', 'madvise', 'never']).nullable(),
  somaxconn: z.number().nullable(),
  memoryTotalBytes: z.number().nullable(),
  memoryAvailableBytes: z.number().nullable(),
  swapTotalBytes: z.number().nullable(),
  cores: z.number(),
  load1: z.number().nullable(),
  /** Processes that it killed since it started, because memory ran out: its own, or that of a container. */
  memoryKills: z.number().nullable().optional(),
  enforcesSelinux: z.literal(true).optional(),
});

/** The stack that `rediscue up` keeps in the project's folder. */
export const OwnStackFact = z.object({
  /** Its folder, as a person in the current one would write it; null where that is what commands take by themselves. */
  folder: z.string().nullable(),
  host: z.string(),
  /** Of its servers and Sentinels. */
  ports: z.array(z.number()),
  /** Its proxy, if the primary has answered through it. */
  proxy: z.object({ port: z.number(), primaryPort: z.number() }).optional(),
  /** False after `rediscue down`. */
  isWanted: z.boolean(),
  isSupervised: z.boolean(),
  /** Some of its servers run. */
  isRunning: z.boolean(),
  /** The file that has the credentials for applications. */
  credentials: z.string(),
  /** Keys that were there before a start and not after it, by the servers that had them. */
  missing: z
    .object({
      data: z
        .array(z.object({ servers: z.array(z.string()), keys: z.number(), at: z.string(), left: z.number() }))
        .min(1),
      /** The newest backup that holds keys; null where there is none. */
      backup: z.object({ id: z.string(), at: z.string(), keys: z.number(), isEncrypted: z.boolean() }).nullable(),
    })
    .optional(),
});
export type OwnStackFact = z.infer<typeof OwnStackFact>;

/** A service manager's, unit's or Procfile's word on a server that should run here. */
export const ExpectedFact = z.object({
  by: z.array(
    z.object({
      kind: z.enum(['redis.conf', 'unit', 'procfile', 'container']),
      place: FilePlace,
      text: z.string(),
      /** systemd doesn't run here, as in WSL: this script of /etc/init.d does the work of the unit. */
      script: z.string().optional(),
    }),
  ),
});

/**
 * Asked only after the declared port was refused: other ports of this machine where a Redis answers to a PING without
 * credentials.
 */
export const ElsewhereFact = z.object({
  candidates: z.array(
    z.object({
      host: z.string(),
      port: z.number(),
      /**
       * `open`: it needs no credentials; `not-tried`: it does. Earlier releases tried them: the facts that they saved
       * have `accepted` and `rejected`.
       */
      login: z.enum(['accepted', 'rejected', 'open', 'not-tried']),
      /** The redis.conf of the project that names this port; null where none does. */
      configInProject: z.string().nullable(),
      /** As that file says; null if it doesn't. */
      role: z.enum(['primary', 'replica']).nullable(),
      /** The container that publishes this port. */
      container: z
        .object({
          name: z.string(),
          /** The engine chose the port, and chooses another one at the next start. */
          isRandom: z.boolean(),
          composeProject: z.object({ name: z.string(), folder: z.string() }).nullable(),
        })
        .optional(),
    }),
  ),
  /** A redis.conf of the project names the refused port too. */
  hasOwnConfig: z.literal(true).optional(),
  /**
   * Ports of further servers of this machine that were not asked, or did not answer in time: nothing is known of them.
   */
  unknown: z.array(z.number()).default([]),
});

/** Servers of this machine that copy a dead or blocked primary: by their own word, or else by their file. */
export const LocalReplicasFact = z.object({
  replicas: z.array(
    z.object({
      subject: z.string(),
      /** Null: it couldn't be asked. */
      keys: z.number().nullable(),
      offset: z.number(),
      /** How long its link has been down; negative if it was never up. */
      downSeconds: z.number().nullable(),
      version: z.string().nullable(),
    }),
  ),
});
