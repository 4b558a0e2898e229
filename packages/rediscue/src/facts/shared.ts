import { z } from 'zod';

/**
 * The outcome of one question to a server. A refused or unknown command is a fact like any other:
 * missing knowledge is never an empty list and never a zero.
 */
export const asked = <T extends z.ZodType>(value: T) =>
  z.discriminatedUnion('state', [
    z.object({ state: z.literal('ok'), value }),
    /** The server answered with an error, such as NOPERM or a disabled command. */
    z.object({ state: z.literal('refused'), reply: z.string() }),
    /** The server does not have this command: renamed away, older, or a managed service. */
    z.object({ state: z.literal('unknown-command'), reply: z.string() }),
    z.object({ state: z.literal('timed-out'), afterMs: z.number() }),
    /** The connection broke or the reply was not understood. */
    z.object({ state: z.literal('failed'), why: z.string() }),
    z.object({ state: z.literal('not-asked'), why: z.string() }),
  ]);

export type CommandResult<T> =
  | { state: 'ok'; value: T }
  | { state: 'refused'; reply: string }
  | { state: 'unknown-command'; reply: string }
  | { state: 'timed-out'; afterMs: number }
  | { state: 'failed'; why: string }
  | { state: 'not-asked'; why: string };

/** The only thing that may be stored about a secret: its shape, never its text, length or hash. */
export const SecretShape = z.object({
  set: z.boolean(),
  /** The text of a template's placeholder that it is, for example `changeme`; these are no secrets. */
  placeholder: z.string().nullable().default(null),
  /** A literal variable reference such as `${REDIS_PASSWORD}` that nothing expanded. */
  variable: z.string().nullable().default(null),
  /** Why it is weak: `short`, `common`, `default`, `same-as-user`. */
  weak: z.enum(['short', 'common', 'default', 'same-as-user']).nullable().default(null),
  /** White space at an end: the classic stray newline of a secret file. */
  padded: z.boolean().default(false),
});
export type SecretShape = z.infer<typeof SecretShape>;

/** A place in a file, as `where` in the report. Lines and columns count from 1. */
export const FilePlace = z.object({
  file: z.string(),
  line: z.number().int().positive().optional(),
  column: z.number().int().positive().optional(),
});
export type FilePlace = z.infer<typeof FilePlace>;

/** A variable whose value can't work, wherever it is set. `text` and `reason` hold no secret. */
export const BadValue = z.object({
  variable: z.string(),
  kind: z.enum(['placeholder', 'unexpanded-variable', 'invalid-url', 'tls-conflict']),
  part: z.string(),
  text: z.string().nullable(),
  reason: z.string(),
});
export type BadValue = z.infer<typeof BadValue>;

/**
 * The refused value is a word that a newer server may know. `slip`: it looks like a typo, or a usual mistake. `valkey`:
 * the newest Valkey does.
 */
export const UnknownWord = z.enum(['slip', 'valkey', 'other']);
export type UnknownWord = z.infer<typeof UnknownWord>;

export const NotChecked = z.object({
  what: z.string().meta({ description: 'What could not be checked, or what is possible but not proven.' }),
  why: z.string().meta({ description: 'The reason, and what would make the check possible.' }),
  kind: z
    .enum(['target', 'target-access', 'failing-unused', 'log', 'namespace-logs', 'closed-file'])
    .optional()
    .meta({
      description:
        'target: all of `target`. target-access: `target` from one place, or with one login. failing-unused: a ' +
        "declared Redis that fails, and that the watched app didn't use. log: one log. namespace-logs: the logs of " +
        'all pods there. closed-file: a file or folder of the project that this user may not read. More may be added.',
    }),
  target: z.string().optional().meta({ description: 'The name of the target that `what` names.' }),
  deniedProbe: z.string().optional().meta({ description: 'The probe that a user with more ACL rights could run.' }),
  sentence: z.string().optional().meta({ description: 'The reason in words that need no `what` before them.' }),
});
export type NotChecked = z.infer<typeof NotChecked>;
