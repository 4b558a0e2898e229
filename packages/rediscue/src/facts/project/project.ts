import { z } from 'zod';
import { FilePlace, SecretShape } from '../shared.ts';

const placed = <T extends z.ZodType>(value: T) => z.object({ value, place: FilePlace });

/** A setting or variable as it may be shown: of a value that may be a secret, only the shape. */
const ShownValue = z.object({
  name: z.string(),
  /** Null for a secret, and for a value that is kept elsewhere. */
  value: z.string().nullable(),
  secret: SecretShape.nullable(),
  place: FilePlace,
  /** Names that it refers to and that are set nowhere. */
  unset: z.array(z.string()),
  /** The value's source, if it is stored elsewhere: `secret shop/redis`, `the value of a pipeline's secret`. */
  from: z.string().nullable(),
});

/** How compose is called for a project. Paths start at the folder that was checked. */
const ComposeProject = z.object({
  name: z.string(),
  /** The base first, without those that they include. */
  files: z.array(z.string()),
  /** What stands between `docker compose` and its command. */
  options: z.array(z.string()),
  /** Compose files and env files that its running container was created from, and that this fact wasn't read with. */
  unread: z.array(z.string()).optional(),
});

/** Something that a file of the project starts, from the file alone. Subject: `NAME in FILE`. */
export const ProgramFact = z.object({
  name: z.string(),
  format: z.string(),
  place: FilePlace,
  /** Programs in the same group can reach each other by name. */
  group: z.string(),
  compose: ComposeProject.optional(),
  /** The engine that has a container of this compose service, running or not: `docker` or `podman`. */
  createdIn: z.string().optional(),
  /** How many of its containers run or have crashed. The others have finished, or somebody stopped them. */
  activeContainers: z.number().optional(),
  /** Compose has created its containers, with the settings of that time, but has started none. */
  isNeverStarted: z.literal(true).optional(),
  /** The names of its containers that run now, if any do. */
  runningContainers: z.array(z.string()).optional(),
  /** One of its containers has crashed, or was interrupted. */
  isUnfinished: z.literal(true).optional(),
  runs: z.enum(['host', 'container', 'pod']),
  variant: z.string().nullable(),
  kind: z.enum(['redis', 'sentinel', 'neighbour', 'application']),
  image: placed(z.string())
    .extend({ isFromVariable: z.literal(true).optional() })
    .nullable(),
  /** Its image is made from files of the project. */
  isBuilt: z.boolean().default(true),
  /** Masked. */
  command: placed(z.array(z.string())).nullable(),
  /** Folder in its container in which its command starts, where the file says one. */
  workingFolder: z.string().optional(),
  /** Some word of the command, or a variable in an image, holds a password. */
  secretInCommand: FilePlace.nullable(),
  variables: z.array(ShownValue),
  /** It also gets all variables of something that is not here. */
  mayHaveMoreVariables: z.literal(true).optional(),
  /** Other compose services take its lines, by an anchor or `extends`. They would get a new line, too. */
  isInherited: z.literal(true).optional(),
  /** A line with one of its variables, below which another may be written: `- NAME=value`, or `NAME: value`. */
  variableLine: z
    .object({ place: FilePlace, form: z.enum(['item', 'pair']) })
    .nullable()
    .default(null),
  /**
   * Login of an image whose manual prints one: still that, none at all, or another by this setting; null for other
   * images, or where it cannot be known.
   */
  login: z
    .object({ is: z.enum(['default', 'none', 'changed']), setting: z.string() })
    .nullable()
    .default(null),
  ports: z.array(
    z.object({
      inside: z.number(),
      outside: z.number().nullable(),
      /** The engine chooses the host's port. `text` is the entry as written, and `variable` is empty there. */
      random: z.object({ text: z.string().nullable(), variable: z.string().nullable() }).optional(),
      address: z.string().nullable(),
      place: FilePlace,
    }),
  ),
  networks: z.array(
    z.object({
      name: z.string(),
      aliases: z.array(z.string()),
      place: FilePlace,
      /** Its line is `- name`, or `networks: [name]`. */
      form: z.enum(['item', 'inline']).optional(),
    }),
  ),
  hostNetwork: z.boolean(),
  mounts: z.array(
    z.object({
      kind: z.enum(['bind', 'volume', 'tmpfs', 'config', 'secret']),
      source: z.string().nullable(),
      target: z.string(),
      readOnly: z.boolean(),
      /** A claim of a pod whose owner nothing sets: no `fsGroup`, and no init container mounts it. */
      hasNoOwner: z.literal(true).optional(),
      place: FilePlace,
      /** The type of a bind mount's source; null: it is missing, or it wasn't checked (`isLookedAt` false). */
      sourceIs: z.enum(['file', 'folder', 'empty-folder']).nullable(),
      isLookedAt: z.boolean(),
    }),
  ),
  healthCheck: placed(z.array(z.string()).nullable()).nullable(),
  restart: placed(z.string()).nullable(),
  memoryLimitBytes: placed(z.number()).nullable(),
  user: placed(z.string()).nullable(),
  replicas: z.number().nullable(),
  dependsOn: z.array(z.object({ name: z.string(), condition: z.string().nullable(), place: FilePlace })),
  reachedAs: z.array(z.string()),
  /**
   * Its effective server settings, from its mounted configuration, its command and its image's variables. Only the
   * winning value of each directive is listed.
   */
  server: z
    .object({
      settings: z.array(
        z.object({ name: z.string(), values: z.array(z.string()), secret: SecretShape.nullable(), place: FilePlace }),
      ),
      /** A configuration that it reads and that could not be had: what is absent from `settings` is then unknown. */
      isComplete: z.boolean(),
      /** A variable that has its password: one of its own, or one of the env file that compose reads. */
      passwordVariable: z.object({ name: z.string(), of: z.enum(['container', 'compose']) }).optional(),
    })
    .nullable(),
});
export type ProgramFact = z.infer<typeof ProgramFact>;

/** A name that is used and declared nowhere. Subject: the file. */
export const DanglingFact = z.object({
  names: z.array(
    z.object({
      kind: z.enum([
        'network',
        'volume',
        'secret',
        'config',
        'service',
        'mount-source',
        'env-file',
        'script',
        'config-map',
        'extends',
      ]),
      name: z.string(),
      by: z.string(),
      place: FilePlace,
      /** Evidence that a missing file is created where the project runs: a template beside it, or `.gitignore`. */
      madeFrom: z.string().nullable().default(null),
      /** An env file, where the project has none at all: repositories leave them out. */
      isOfFreshClone: z.boolean().default(false),
    }),
  ),
});

/**
 * An address setting that the client ignores, so that its default applies. `instead`: the setting that it reads; `by`:
 * the library, with its release where that matters; `variable`: the only one in its value; `edits`: the exact change.
 */
export const IgnoredOption = z.object({
  name: z.string(),
  place: FilePlace,
  instead: z.string().nullable(),
  by: z.string(),
  variable: z.string().optional(),
  edits: z.array(z.object({ line: z.number(), find: z.string(), replace: z.string() })).default([]),
});
export type IgnoredOption = z.infer<typeof IgnoredOption>;

/** An application that uses a target, and how the files connect the two. */
export const ConsumerFact = z.object({
  /** `api in docker-compose.yml`, `the application in backend`. */
  name: z.string(),
  runs: z.enum(['host', 'container', 'pod']),
  variant: z.string().nullable(),
  /** Folder of its sources, `.` for the project's. */
  folder: z.string(),
  /** Subject of its `program` fact; null for what runs from a folder. */
  program: z.string().nullable(),
  /** The units and processes that were seen to run with its settings. Absent: only files show it. */
  apps: z.array(z.string()).optional(),
  /** The library that connects to this target, and where its code gives it the address; null where no code shows it. */
  client: z
    .object({
      library: z.string(),
      place: FilePlace,
      /** It takes its address in one form alone: `host:port`, or a URL with its scheme. */
      form: z.enum(['address', 'url', 'host']).optional(),
      /** Its code takes the URL apart there, and gives the client none of these parts. */
      lost: z.object({ parts: z.array(z.enum(['username', 'password', 'tls'])), place: FilePlace }).optional(),
      /** Its code may turn TLS on, and files don't show whether it does. */
      mayUseTls: z.literal(true).optional(),
      /** Its code gives this address to a client for clusters. */
      isForCluster: z.literal(true).optional(),
      ignored: IgnoredOption.optional(),
    })
    .nullable()
    .optional(),
  /** Only code, or its own settings, give it this address, and something at `place` could undo that. */
  doubt: z
    .object({ kind: z.enum(['condition', 'built-in', 'later-file', 'library', 'variable']), place: FilePlace })
    .optional(),
  /** The place where its code names a certificate authority that the target doesn't have. */
  authorityAt: FilePlace.optional(),
  /** Variables of its published image that name the server. Nothing sets them, so the image's default counts. */
  unset: z
    .array(
      z.object({
        name: z.string(),
        form: z.enum(['url', 'address', 'host']),
        /** The default URL, without its address and password. `rest` has the database and the options. */
        url: z.object({ scheme: z.string(), user: z.string(), rest: z.string() }).optional(),
      }),
    )
    .default([]),
  /** The variable from which it would take a password. Nothing sets it. */
  passwordVariable: z.string().optional(),
  /** The variable that would turn on its TLS. */
  tlsVariable: z.string().optional(),
  /** Its address is `host:port`, which has no room for a password. */
  plainAddress: z
    .object({
      /** The setting for the password. Its place is null if no file has it yet. */
      password: z.object({ name: z.string(), place: FilePlace.nullable() }).nullable(),
      /** The client, if its code is known to pass no password. */
      passesNone: FilePlace.nullable(),
    })
    .optional(),
  /** No code was found that reads the target's separate password: only its name says that it belongs to it. */
  isPasswordAssumed: z.literal(true).optional(),
  /** The platform that signs this target's certificate itself, and the clients that check it. */
  selfSigned: z
    .object({
      platform: z.string(),
      clients: z.array(z.object({ library: z.string(), place: FilePlace, isForResults: z.boolean() })),
    })
    .optional(),
  /** Env files that it, or the tool that starts it, reads. */
  envFiles: z.array(z.string()).default([]),
  /** Variables that are set for it and that its code does not read. */
  unread: z.array(
    z.object({
      name: z.string(),
      place: FilePlace.nullable(),
      /**
       * A variable of the same meaning (`means`: `REDIS_PASSWORD`) that the code does read, and that nothing sets.
       * `change`: how its value has to change, too, if it holds no password.
       */
      instead: z
        .object({
          name: z.string(),
          means: z.string(),
          place: FilePlace,
          change: z.object({ find: z.string(), replace: z.string() }).optional(),
        })
        .nullable()
        .default(null),
    }),
  ),
  /** Its variables that name a declared server (subjects of `program` facts), whether its code reads them or not. */
  given: z.array(z.object({ name: z.string(), place: FilePlace, programs: z.array(z.string()) })).optional(),
  /** The declared server behind the address, by the files. */
  server: z
    .object({
      program: z.string(),
      /** By which of its names or published ports. */
      by: z.enum(['name', 'published']),
      sharesNetwork: z.boolean(),
      /** The declared login against the one that the files give the server; null where one of them cannot be known. */
      password: z.enum(['same', 'other', 'server-has-none', 'none-given']).nullable(),
      /** The password is the one of `requirepass`, but this `user` line gives the default user another. */
      overruledBy: FilePlace.optional(),
      /** The user that it logs in as may use nothing of these; without any, the server has no such user. */
      lacks: z
        .object({
          user: z.string(),
          rights: z.array(z.enum(['commands', 'keys', 'channels'])),
          place: FilePlace,
          /** Its rules that take all of something away, such as `-@all`, in their order. */
          resets: z.array(z.string()).optional(),
        })
        .optional(),
      /** Its code publishes messages, or waits for them. */
      usesChannels: z.literal(true).optional(),
    })
    .nullable(),
  /**
   * How the application's connection was checked: from here, by an address that is equivalent, or not at all.
   * `in-place`: only from its own container, without a login. `absent`: an engine answers, and no such container runs.
   */
  looked: z.enum(['here', 'by-container-address', 'by-published-port', 'by-port-forward', 'in-place', 'absent', 'not']),
});
export type ConsumerFact = z.infer<typeof ConsumerFact>;

/** All applications that use one target. Recorded for the target's first entry. */
export const ConsumersFact = z.object({ consumers: z.array(ConsumerFact) });
