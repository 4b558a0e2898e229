import { z } from 'zod';
import { VariableOrigin } from '../project/variable-origin.ts';
import { FilePlace, SecretShape } from '../shared.ts';

/**
 * The address and login that the application is configured to use: one target as declared, before anything was
 * contacted.
 */
export const TargetFact = z.object({
  /** The target without secrets, for example `redis://user:***@host:6379/0`. */
  name: z.string(),
  kind: z.enum(['server', 'unix', 'sentinel', 'cluster']),
  tls: z.boolean(),
  /** The addresses of the servers: one for a server, several for Sentinel and cluster. */
  addresses: z.array(z.object({ host: z.string(), port: z.number().int() })),
  path: z.string().nullable(),
  primaryName: z.string().nullable(),
  username: z.string().nullable(),
  password: SecretShape,
  /** Credentials towards the Sentinels themselves, where they differ from those for the primary. */
  sentinelPassword: SecretShape.nullable().default(null),
  database: z.number().int().nullable(),
  /** The use that the declaration names: `cache`, `session`, `queue`, `read`; null when it names none. */
  use: z.string().nullable(),
  /** The app only reads through it (`REDIS_READ_URL` and the like). */
  readOnly: z.boolean().default(false),
  /** The places that declare it, the winning one first. */
  sources: z.array(
    z.object({
      kind: z.enum(['argument', 'environment', 'file']),
      /** The variable or directive; null for an argument. */
      name: z.string().nullable(),
      place: FilePlace.nullable(),
      /** Which part it gives, where it gives one alone. */
      part: z
        .enum(['host', 'port', 'username', 'password', 'sentinelPassword', 'database', 'authority', 'certificate'])
        .optional(),
      /**
       * The part that isn't written at its place. `name`: code fixes the value there, and the name only says what it
       * means; `address`: neither is, because the client library has this default.
       */
      implicit: z.enum(['name', 'address']).optional(),
      /** Other lines that give it its host or port: `REDIS_HOST` of `redis://${REDIS_HOST}:6379`. */
      parts: z.array(z.object({ part: z.enum(['host', 'port']), name: z.string(), place: FilePlace })).optional(),
      /**
       * For a target of rediscue.yaml with `urlEnv`: the variable, and its line (null: the environment sets it).
       * `except` has the parts that rediscue.yaml sets itself.
       */
      urlVariable: z.object({ name: z.string(), place: FilePlace.nullable(), except: z.array(z.string()) }).optional(),
      /** For an address followed by options (`host:6379,ssl=true`): the TLS option as written, or null without one. */
      tlsOption: z.string().nullable().optional(),
      /** The URL has a `?` with options, which the target's name leaves out. */
      hasQuery: z.literal(true).optional(),
    }),
  ),
  /** Why the declaration cannot be one, or is not what was meant. */
  problems: z.array(
    z.object({
      /** `altered-value`: the application reads another value than its file seems to say. */
      kind: z.enum([
        'invalid-url',
        'altered-value',
        'placeholder',
        'unset-variable',
        'unexpanded-variable',
        'tls-conflict',
        'disabled',
      ]),
      /** Which part: `host`, `port`, `password`, `username`, `database`, `scheme`, `url`, `switch`. */
      part: z.string(),
      /** A sentence without secrets. */
      reason: z.string(),
      /** Position in the raw text where it goes wrong, counted from 0. */
      position: z.number().int().nullable(),
      /** The offending text where it is no secret. */
      text: z.string().nullable(),
      /** The corrected declaration without secrets. */
      corrected: z.string().nullable(),
      place: FilePlace.nullable(),
      /**
       * Widespread clients read it as it was meant, so that it is a fault only where the login or the connection fails.
       */
      tolerated: z.boolean().default(false),
      /**
       * The client that doesn't take the value in this form, and where code gives it. `mayChange`: nothing else reads
       * the value, and the client can be given all that it says in another form.
       */
      client: z.object({ library: z.string(), place: FilePlace, mayChange: z.boolean() }).optional(),
    }),
  ),
  clientCertificate: z.object({ given: z.boolean(), file: z.string().nullable(), keyFile: z.string().optional() }),
  /** `isExtra`: it is only in NODE_EXTRA_CA_CERTS, which isn't about one server. */
  authority: z.object({ given: z.boolean(), file: z.string().nullable(), isExtra: z.literal(true).optional() }),
  /** The password is a token from this source, as a noun phrase. */
  passwordFrom: z.string().optional(),
  /** It has no password in any file, and here the app's code gives its client a credentials provider. */
  credentialsProvider: FilePlace.optional(),
  /** This password isn't sent: nothing shows that the app loads its env file together with that of the address. */
  withheldPassword: z.object({ name: z.string(), place: FilePlace, addressIn: z.string() }).exactOptional(),
  /** Only the survey has found it, and nothing shows that an app uses it. It gets no write. */
  isSurveyed: z.literal(true).exactOptional(),
  /** Only a redis.conf or a typed address without a password names it, so nothing says how apps log in. */
  isLoginUnknown: z.literal(true).exactOptional(),
  /** A second credential with more rights (`REDIS_ADMIN_URL`) was given for this target. */
  adminGiven: z.boolean().default(false),
  /** REDIS_ADMIN_URL says that the default user needs no password. */
  adminIsOpen: z.literal(true).exactOptional(),
  /**
   * Name of the target that overrides this declaration. Such a shadow is only checked to see whether it works; it gets
   * no findings of its own.
   */
  shadowOf: z.string().nullable().default(null),
});
export type TargetFact = z.infer<typeof TargetFact>;

/**
 * Declarations of the same use that were overridden and say something else. If the winner can't be used, each is
 * checked as a shadow target under `name`, to see whether it works. Recorded for the winner's first entry.
 */
export const RivalsFact = z.object({
  overridden: z.array(
    z.object({
      name: z.string(),
      differs: z.enum(['endpoint', 'credentials']),
      place: FilePlace.nullable(),
      /** The rule that let the other one win, as a clause for people: `the environment beats .env for REDIS_URL`. */
      rule: z.string(),
      /** The origin of the winning variable; null if both have the same origin and the name decided. */
      by: VariableOrigin.nullable(),
    }),
  ),
});
export type RivalsFact = z.infer<typeof RivalsFact>;
