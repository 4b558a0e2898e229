import { z } from 'zod';

/**
 * The document that `rediscue keys --json` prints, version 1. Only types are taken from here at run time;
 * `docs/reference/keys.schema.json` is generated from it.
 */

const count = z.number().int().nonnegative();
const bytes = z
  .number()
  .nonnegative()
  .meta({ description: 'Bytes in the memory of the server: as it says itself, or estimated from a snapshot.' });
const tally = { keys: count, bytes };

const LargeKey = z.object({
  database: count,
  key: z.string().meta({
    description: 'Names with special characters are quoted and escaped (`\\x00`), as in redis-cli.',
  }),
  isCut: z.boolean().meta({ description: 'The name goes on.' }),
  type: z.string(),
  encoding: z.string().nullable(),
  bytes,
  elements: count.nullable(),
  expiresAt: z.iso.datetime().nullable(),
});
export type ReportKey = z.infer<typeof LargeKey>;

const prefix = z.object({
  prefix: z
    .string()
    .meta({ description: 'The start or the whole pattern of the names. `*` stands for the part that differs.' }),
  ...tally,
  marginBytes: z
    .number()
    .nonnegative()
    .nullable()
    .meta({ description: 'Of a sample: with 95 % confidence `bytes` is off by at most this. Null: exact.' }),
  withoutExpiry: count,
  withoutExpiryBytes: bytes,
  longestTtlSeconds: count.nullable().meta({
    description: 'Those that expire do so within this time; 0: they have. Null: none expires.',
  }),
  biggest: LargeKey.nullable(),
  types: z.array(z.string()),
});
export type ReportPrefix = z.infer<typeof prefix> & { children: ReportPrefix[] };
const Prefix: z.ZodType<ReportPrefix> = prefix.extend({
  get children() {
    return z.array(Prefix).meta({
      description: 'The heaviest first. Prefixes with less than a thousandth of all keys and bytes are left out.',
    });
  },
});

const Advice = z.object({
  what: z.string(),
  why: z.string(),
  savesBytes: bytes.nullable().meta({ description: 'About what it would save; null where it saves time, not memory.' }),
  step: z.string().nullable().meta({ description: 'What the commands do; null if there are none.' }),
  commands: z.array(z.string()),
});

const notChecked = z.array(z.object({ what: z.string(), why: z.string() }));

export const KeysReport = z.object({
  schema: z.literal(1),
  source: z.object({
    kind: z.enum(['server', 'replication', 'snapshot', 'backup']),
    name: z.string().meta({ description: 'Target, file or backup, without secrets.' }),
    database: count.optional().meta({ description: 'The only database that was read. Absent: all.' }),
    servers: z.array(z.string()).meta({ description: 'Those that were asked.' }),
    at: z.iso.datetime().meta({ description: 'The time of the data.' }),
  }),
  durationMs: z.number().nonnegative(),
  sample: z.object({ keys: count }).nullable().meta({
    description: 'Only this many random keys were checked, and all numbers are estimates. Null: all keys were checked.',
  }),
  ...tally,
  withoutExpiry: z.object(tally),
  databases: z.array(
    z.object({
      database: z.number().int().min(-1).meta({ description: '-1: further databases together.' }),
      ...tally,
      prefixes: z.array(Prefix),
    }),
  ),
  types: z.array(
    z.object({
      type: z.string(),
      ...tally,
      elements: count.nullable(),
      encodings: z
        .array(z.object({ encoding: z.string(), share: z.number().min(0).max(1) }))
        .meta({ description: 'Share of the keys whose encoding is known; a live server is asked for one in eight.' }),
    }),
  ),
  lifetimes: z.array(z.object({ withinSeconds: count.nullable(), ...tally })).meta({
    description:
      'Keys that expire, by the time that they have left: at most `withinSeconds`, and more than the entry ' +
      'before. 0: over, and not yet removed.',
  }),
  biggest: z.array(LargeKey),
  mostElements: z.array(LargeKey).meta({ description: 'Empty for a live server, which is not asked to count.' }),
  attackKeys: z
    .array(z.object({ key: z.string(), sign: z.string() }))
    .meta({ description: 'Names that only attacks use.' }),
  advice: z.array(Advice),
  notChecked,
  missingSlots: count.optional().meta({
    description: 'Slots of a cluster whose keys are missing here, because no server has them. Absent: none.',
  }),
});
export type KeysReport = z.infer<typeof KeysReport>;

export const KeysDifference = z.object({
  schema: z.literal(1),
  before: z.object({ name: z.string(), at: z.iso.datetime(), ...tally }),
  after: z.object({ name: z.string(), at: z.iso.datetime(), ...tally }),
  prefixes: z
    .array(
      z.object({
        database: z.number().int(),
        prefix: z.string(),
        before: z.object(tally),
        after: z.object(tally),
        growthBytes: z.number(),
        growthKeys: z.number().int(),
      }),
    )
    .meta({
      description: 'What changed, the greatest change first; a prefix is left out where one below it explains it.',
    }),
  notChecked: notChecked.meta({
    description: 'Of either look: keys that are missing for it may only seem to be new or lost.',
  }),
});
export type KeysDifference = z.infer<typeof KeysDifference>;
