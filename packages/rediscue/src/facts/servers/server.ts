import { z } from 'zod';
import { asked, SecretShape } from '../shared.ts';
import { ErrorCounts } from './harm.ts';

/** INFO of all sections: raw fields by name. Read numbers through `infoNumber`, never with `Number(x ?? 0)`. */
export const InfoFact = asked(z.record(z.string(), z.string()));

/** Differences of INFO counters over the window. */
export const RatesFact = asked(
  z.object({
    windowMs: z.number(),
    /**
     * Counter name → increase over the window (total_commands_processed, evicted_keys, keyspace_hits, keyspace_misses,
     * expired_keys, total_net_input_bytes, total_net_output_bytes, total_connections_received, rejected_connections,
     * sync_full, used_cpu_user_main_thread and used_cpu_sys_main_thread (microseconds), total_error_replies).
     */
    delta: z.record(z.string(), z.number()),
    /** Level → change over the window, also downwards (connected_clients). */
    change: z.record(z.string(), z.number()).optional(),
    /** Only if others than we got error replies. */
    errors: ErrorCounts.optional(),
  }),
);

/** CONFIG GET: values by name, secrets replaced by their shapes in `secrets`. */
export const ConfigFact = asked(
  z.object({ values: z.record(z.string(), z.string()), secrets: z.record(z.string(), SecretShape) }),
);

const AclLogEntry = z.object({
  count: z.number(),
  reason: z.enum(['auth', 'command', 'key', 'channel', 'database', 'other']),
  /** Command, key or channel that was refused; never an argument. */
  object: z.string(),
  username: z.string(),
  ageSeconds: z.number(),
  client: z.string(),
});

/** ACL WHOAMI, the rules of the application's user, all users, and the log. */
export const AclFact = z.object({
  whoami: asked(z.string()),
  /** Rules of the user who asks, without passwords. */
  self: asked(
    z.object({
      enabled: z.boolean(),
      noPassword: z.boolean(),
      hasSeveralPasswords: z.literal(true).optional(),
      commands: z.string(),
      keys: z.string(),
      channels: z.string(),
      /** Databases that the user may use, where the server has rules for them. */
      databases: z.string().optional(),
      /** Further sets of rules. A command runs if any one set allows all of it. */
      selectors: z.array(z.object({ commands: z.string(), keys: z.string(), channels: z.string() })).optional(),
    }),
  ),
  users: asked(
    z.array(
      z.object({
        name: z.string(),
        enabled: z.boolean(),
        noPassword: z.boolean(),
        allCommands: z.boolean(),
        allKeys: z.boolean(),
        /** It is off, and may not write all keys either. */
        noAccess: z.boolean().exactOptional(),
        hasPassword: z.boolean(),
      }),
    ),
  ),
  /** Further users, whose rules were not asked for. */
  usersLeftOut: z.number().int().optional(),
  /**
   * The users of connections that are named like a Sentinel's, with the IDs in those names. `lacks`: the rules for a
   * failover that ACL DRYRUN says it doesn't have; null if that is unknown.
   */
  sentinelUsers: z
    .array(z.object({ name: z.string(), ids: z.array(z.string()), lacks: z.array(z.string()).nullable() }))
    .optional(),
  log: asked(z.array(AclLogEntry)),
  /**
   * Categories of the commands that the log says were refused, for example `eval` → `@scripting`; none where it could
   * not be asked.
   */
  categories: z.record(z.string(), z.array(z.string())).default({}),
});

const ClientEntry = z.object({
  id: z.number(),
  address: z.string(),
  name: z.string(),
  user: z.string(),
  ageSeconds: z.number(),
  idleSeconds: z.number(),
  /** The last command's name. */
  command: z.string(),
  outputBufferBytes: z.number(),
  queryBufferBytes: z.number(),
  totalBytes: z.number(),
  database: z.number().optional(),
  /** Only of a connection to a Unix socket: those all have one address. */
  descriptor: z.number().optional(),
  flags: z.string(),
  library: z.string(),
});

/** The connections of one app: those with the same name and user, or without a name from the same host. */
const ClientGroup = z.object({
  name: z.string(),
  user: z.string(),
  library: z.string(),
  /** The host with the most of its connections, and how many hosts there are. */
  host: z.string(),
  hosts: z.number(),
  count: z.number(),
  /** Its connections by their last command, the most first. `idleSeconds`: the least of them. */
  lastCommands: z.array(z.object({ command: z.string(), count: z.number(), idleSeconds: z.number() })),
  /** Connections that are at most one second old. */
  justOpened: z.number(),
  /** Subscriptions to patterns. */
  patterns: z.number(),
  /** Connections with more than 64 KiB of unread replies, and the sum of those. */
  unread: z.object({ count: z.number(), bytes: z.number() }),
  /** Bytes a second that its connections got since they were opened. Redis 8.2 and Valkey 8 count them. */
  sentPerSecond: z.number().optional(),
  /** Connections that were only used just after they were opened. Subscribers and blocked clients are in use. */
  abandoned: z
    .object({
      count: z.number(),
      /** In how many different seconds they were opened. A pool opens its connections together. */
      openings: z.number(),
      /** Ages in seconds. A tenth of them is at most as old as `tenth`. */
      ages: z.object({ newest: z.number(), tenth: z.number(), median: z.number(), oldest: z.number() }),
    })
    .optional(),
});
export type ClientGroup = z.infer<typeof ClientGroup>;

export const ClientsFact = asked(
  z.object({
    total: z.number(),
    /** At most 100: those that hold the most memory, then the longest connected. */
    entries: z.array(ClientEntry),
    byAddress: z.array(z.object({ address: z.string(), count: z.number() })),
    byUser: z.array(z.object({ user: z.string(), count: z.number() })),
    /** Of all applications' connections. At most 100 groups: the largest ones. */
    groups: z.array(ClientGroup).optional(),
    /** The hosts from which our own connections come, as the server sees them. */
    ownHosts: z.array(z.string()).optional(),
    /** Since when each `rediscue archive` is late that does not keep up with this server. */
    lateArchives: z.array(z.iso.datetime()).optional(),
  }),
);

/** SLOWLOG GET or COMMANDLOG GET, newest first; arguments beyond the key are dropped. */
export const SlowlogFact = asked(
  z.object({
    entries: z.array(
      z.object({
        id: z.number(),
        ageSeconds: z.number(),
        micros: z.number(),
        command: z.string(),
        key: z.string().nullable(),
        arguments: z.number(),
        client: z.string(),
        clientName: z.string(),
        /** Its SHA or function name, if it was called by one, and the commands in what the log kept of its text. */
        script: z
          .object({
            name: z.string().nullable(),
            calls: z.array(z.string()),
            /** Its first words, without comments, strings and long numbers. */
            start: z.string().optional(),
          })
          .optional(),
      }),
    ),
    thresholdMicros: z.number().nullable(),
  }),
);

/** LATENCY LATEST (events by name) and INFO latencystats percentiles where the server has them. */
export const LatencyFact = asked(
  z.object({
    events: z.array(z.object({ event: z.string(), ageSeconds: z.number(), latestMs: z.number(), maxMs: z.number() })),
    percentiles: z.array(
      z.object({ command: z.string(), p50Micros: z.number(), p99Micros: z.number(), p999Micros: z.number() }),
    ),
  }),
);

export const MemoryStatsFact = asked(z.record(z.string(), z.number()));
export const ModulesFact = asked(
  z.array(z.object({ name: z.string(), version: z.string(), path: z.string().nullable() })),
);

/** PUBSUB NUMSUB for channels that the project's code names, and PUBSUB NUMPAT. */
export const ChannelsFact = asked(
  z.object({ subscribers: z.array(z.object({ channel: z.string(), count: z.number() })), patterns: z.number() }),
);

/** ROLE. */
export const RoleFact = asked(
  z.discriminatedUnion('role', [
    z.object({
      role: z.literal('primary'),
      offset: z.number(),
      replicas: z.array(z.object({ host: z.string(), port: z.number(), offset: z.number() })),
    }),
    z.object({
      role: z.literal('replica'),
      primaryHost: z.string(),
      primaryPort: z.number(),
      link: z.enum(['connect', 'connecting', 'sync', 'connected', 'handshake', 'unknown']),
      offset: z.number(),
    }),
    z.object({ role: z.literal('sentinel'), primaries: z.array(z.string()) }),
  ]),
);

/** FUNCTION STATS: a running script or function. */
export const ScriptFact = asked(
  z.object({
    running: z.object({ name: z.string(), command: z.string(), durationMs: z.number() }).nullable(),
    libraries: z.number().nullable(),
  }),
);

/** The measured keys of one pattern. */
const MeasuredPattern = z.object({
  pattern: z.string(),
  keys: z.number(),
  bytes: z.number(),
  /** Those of them with a TTL. */
  expiring: z.number().optional(),
  /** How many keys of the database each of them stands for. */
  scale: z.number().optional(),
  /** Large keys are counted apart, because a search may have found more of them than the sample has. */
  isLarge: z.boolean().optional(),
  /** Only for another database than the application's. Those are sampled when the memory is nearly full. */
  database: z.number().optional(),
});
export type MeasuredPattern = z.infer<typeof MeasuredPattern>;

/**
 * A bounded sample of keys of the application's database: never a full scan. Sizes by MEMORY USAGE in bytes. Names with
 * a session ID or a token are patterns, as in all facts.
 */
export const KeysFact = asked(
  z.object({
    total: z.number(),
    databases: z.array(z.object({ database: z.number(), keys: z.number(), expires: z.number() })),
    sampled: z.number(),
    /**
     * The biggest measured keys first, at most 10: a few of the sample, all of it and more where the size of the data
     * points at one outsized key, and keys of slow commands.
     */
    biggest: z.array(z.object({ key: z.string(), type: z.string(), bytes: z.number() })),
    /** The biggest key, if it is a set, hash or sorted set of several MiB. `ttlMs` is null if it never expires. */
    bigCollection: z.object({ key: z.string(), elements: z.number(), ttlMs: z.number().nullable() }).optional(),
    /** The sample by pattern. Only where INFO gave a reason to measure all of its keys. */
    patterns: z.array(MeasuredPattern).optional(),
    /** Of the same measured keys: the most that expire within two seconds, and their most frequent pattern. */
    expireTogether: z.object({ pattern: z.string(), keys: z.number(), of: z.number(), inMs: z.number() }).optional(),
    /** In a cluster: the most frequent hash tag of the sample. */
    hashTag: z.object({ tag: z.string(), keys: z.number(), of: z.number() }).optional(),
    /**
     * Prefixes that several keys of the sample have. Only where their expiry is known: all or no key of the database
     * expires, or each key of the sample was asked because those named like a cache's seem to stay. Empty says nothing.
     */
    prefixes: z.array(z.object({ prefix: z.string(), keys: z.number(), withoutExpiry: z.number() })),
    /**
     * Sampled or probed keys whose names or contents are traces of known attacks, without a harmless explanation:
     * `known-name` (crackit and others), `cron-line` (a crontab line that fetches a program), `ssh-key` (padded with
     * new lines).
     */
    attackKeys: z.array(z.object({ key: z.string(), sign: z.string() })),
    /** Key shapes that are not cache: queue libraries, sessions, locks. */
    lasting: z.array(
      z.object({
        kind: z.enum(['queue', 'session', 'lock', 'state']),
        example: z.string(),
        keys: z.number(),
        /** Only for another database than the application's. */
        database: z.number().optional(),
      }),
    ),
  }),
);

/** CLUSTER INFO and CLUSTER NODES. */
export const ClusterFact = asked(
  z.object({
    state: z.string(),
    slotsAssigned: z.number(),
    slotsOk: z.number(),
    slotsPfail: z.number(),
    slotsFail: z.number(),
    knownNodes: z.number(),
    size: z.number(),
    requireFullCoverage: z.boolean().nullable(),
    nodes: z.array(
      z.object({
        id: z.string(),
        host: z.string(),
        port: z.number(),
        busPort: z.number().nullable(),
        hostname: z.string().nullable(),
        role: z.enum(['primary', 'replica']),
        primaryId: z.string().nullable(),
        myself: z.boolean(),
        flags: z.array(z.string()),
        linkState: z.string(),
        /** The last ping to it has no answer: for seconds, or while it counts as failed. */
        isAwaited: z.literal(true).optional(),
        slots: z.number(),
        ranges: z.array(z.tuple([z.number(), z.number()])).default([]),
        open: z
          .array(z.object({ slot: z.number(), way: z.enum(['migrating', 'importing']), peerId: z.string() }))
          .optional(),
      }),
    ),
    /** The IP address at which our connection arrived, behind any NAT. Only asked of a node that misses others. */
    localHost: z.string().optional(),
    /** Its own open slots were watched for this time. `keys`: those that it has in the first of them. */
    migration: z.object({ isMoving: z.boolean(), watchedMs: z.number(), keys: z.number().nullable() }).optional(),
  }),
);

/** Nodes of a cluster whose views didn't fit together were asked again. This is what stayed. Nodes are named by ID. */
export const ClusterViewsFact = z.object({
  watchedMs: z.number(),
  /** Nodes that answer Rediscue, and those that get no answer from them. */
  unanswered: z.array(z.object({ id: z.string(), by: z.array(z.string()) })),
  /** Slots for which two nodes name different owners. */
  disputed: z.array(z.tuple([z.number(), z.number()]).readonly()),
  /** The primaries with keys in each disputed slot. Null: they weren't counted. */
  holders: z.array(z.object({ slot: z.number(), ids: z.array(z.string()) })).nullable(),
});

const SentinelReplica = z.object({
  host: z.string(),
  port: z.number(),
  flags: z.array(z.string()),
  linkOk: z.boolean(),
  /** How long it has had no link to its primary. Negative: it never had one. */
  linkDownMs: z.number().optional(),
  priority: z.number(),
  downForMs: z.number().nullable(),
  /** Milliseconds since it last answered a PING of this Sentinel; null when the Sentinel does not say. */
  lastOkPingMs: z.number().nullable(),
});
const SentinelPeer = z.object({ host: z.string(), port: z.number(), runId: z.string(), flags: z.array(z.string()) });
const SentinelPrimary = z.object({
  name: z.string(),
  host: z.string(),
  port: z.number(),
  flags: z.array(z.string()),
  quorum: z.number(),
  otherSentinels: z.number(),
  replicas: z.number(),
  downAfterMs: z.number(),
  /** How long Sentinel has held it for down. */
  downForMs: z.number().optional(),
  failoverTimeoutMs: z.number(),
  configEpoch: z.number(),
  /** SENTINEL CKQUORUM: `OK …` or the error's text. */
  quorumCheck: z.string().nullable(),
  replicaList: z.array(SentinelReplica),
  sentinelList: z.array(SentinelPeer),
  /** SENTINEL GET-PRIMARY-ADDR-BY-NAME. */
  answered: z.object({ host: z.string(), port: z.number() }).nullable(),
  /**
   * Sentinel's PINGs are answered with errors (NOAUTH and the like), and since when; null while the answers are good.
   */
  lastErrorReply: z.string().nullable(),
  /**
   * Milliseconds since it last answered a PING of this Sentinel (`last-ok-ping-reply`); null when the Sentinel does not
   * say.
   */
  lastOkPingMs: z.number().nullable(),
  /** Run id of the server behind the announced address, as this Sentinel saw it. */
  runId: z.string().nullable(),
});

/** One Sentinel's report on all the primaries that it monitors. */
export const SentinelFact = asked(
  z.object({
    myId: z.string().nullable(),
    tilt: z.boolean(),
    resolveHostnames: z.boolean().nullable(),
    announceHostnames: z.boolean().nullable(),
    primaries: z.array(SentinelPrimary),
  }),
);

/** The source of this endpoint: the target, or another server (`by`). */
export const LearnedFact = z.object({
  /** `name`: a further address of the name that the application uses. */
  from: z.enum(['target', 'name', 'replication', 'sentinel', 'cluster']),
  by: z.string(),
  /** The announced role: `primary`, `replica`, `sentinel`, `node`. */
  as: z.enum(['entry', 'primary', 'replica', 'sentinel', 'node']),
});

/** The Sentinels that are connected to a replica which a target names. Asked only if it refuses writes. */
export const WatchersFact = z.object({
  /** Only proven addresses: any client that may publish can announce one. Empty if none was proven. */
  sentinels: z.array(z.string()),
  primaryName: z.string().nullable(),
});
