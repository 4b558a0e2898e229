import { z } from 'zod';
import { ClientWait } from '../../stack/contract.ts';

/**
 * What drills print with `--json`, version 1. At run time only the types are used; the schemas in `docs/reference/` are
 * generated from this file.
 */

const ms = z.number().nonnegative().nullable();
const summary = z.string().meta({ description: 'One sentence: what was measured, or what went wrong.' });
const count = z.number().int().nonnegative();

const drill = z.enum(['failover', 'restore', 'rotation', 'zone']);

export const DrillEntry = z.object({
  at: z.iso.datetime().meta({ description: 'When it began.' }),
  drill,
  target: z.string().meta({ description: 'The Redis that it was about, without a password.' }),
  by: z.enum(['person', 'schedule']),
  passed: z.boolean().meta({ description: 'False if something went wrong, or a limit was exceeded.' }),
  summary,
  recoveryMs: ms.meta({
    description:
      'How long apps had to do without Redis: no server accepted writes, clients were refused, or the restore ran. ' +
      'Null if that was not measured.',
  }),
  lostWrites: count.nullable().meta({ description: 'Acknowledged writes that were lost. Null for restore drills.' }),
  lossMs: ms.meta({ description: 'Only for restore drills: writes of this time would be lost.' }),
  limits: z.record(z.string(), z.string()).meta({ description: 'As they were given: `{ "outage-within": "30s" }`.' }),
});
export type DrillEntry = z.infer<typeof DrillEntry>;

const Trend = z.object({
  drill,
  target: z.string(),
  runs: count,
  failed: count,
  lastMs: ms.meta({ description: 'The last measured recovery time.' }),
  medianBeforeMs: ms.meta({ description: 'The median of up to ten measured before. Null if there is none.' }),
});
export type Trend = z.infer<typeof Trend>;

export const DrillHistory = z.object({
  schema: z.literal(1),
  drills: z.array(DrillEntry).meta({ description: 'The newest first.' }),
  trends: z.array(Trend).meta({ description: 'For each kind of drill and target.' }),
});
export type DrillHistory = z.infer<typeof DrillHistory>;

const ProxyWait = z.object({
  address: z.string(),
  waitedMs: ms.meta({
    description: "The longest time between two acknowledged writes through it. Null if it didn't follow the failover.",
  }),
  acknowledged: count,
  lost: count,
});
export type ProxyWait = z.infer<typeof ProxyWait>;

export const DisturbanceDocument = z.object({
  schema: z.literal(1),
  outcome: z.literal('done'),
  summary,
  target: z.string(),
  fault: z
    .enum(['planned', 'cut'])
    .meta({ description: '`planned`: a failover without a fault. `cut`: the network of some servers was cut.' }),
  from: z.array(z.string()).meta({ description: 'The old primary, or the servers that were cut off.' }),
  to: z.string().meta({ description: 'The primary in the end.' }),
  isTakenOver: z.boolean().meta({ description: 'False if no server accepted writes until the network was back.' }),
  outageMs: z.number().nonnegative().meta({ description: 'How long no server accepted writes.' }),
  clients: z.array(ClientWait).meta({ description: 'What apps with node-redis saw.' }),
  proxies: z
    .array(ProxyWait)
    .exactOptional()
    .meta({ description: 'What a test client saw through each known proxy. `acknowledged` and `lost` include it.' }),
  healedMs: ms.meta({ description: 'Time until all servers were healthy again. Null if that took too long.' }),
  acknowledged: count.meta({ description: 'Writes that were acknowledged during the drill.' }),
  lost: count.meta({ description: "Acknowledged writes that the primary doesn't have in the end." }),
  lostInside: count.nullable().meta({
    description: 'The same for a client that was cut off together with the servers. Null if there was none.',
  }),
  twoPrimariesMs: z
    .number()
    .nonnegative()
    .meta({ description: 'The longest time in which two servers accepted writes at once, as far as we reached both.' }),
  isOutageInTime: z.boolean().meta({ description: 'False if the outage was longer than `--outage-within`.' }),
});
export type DisturbanceDocument = z.infer<typeof DisturbanceDocument>;

export const RotationDrillDocument = z.object({
  schema: z.literal(1),
  outcome: z.literal('done'),
  summary,
  target: z.string(),
  user: z.string().meta({ description: 'Whose password was changed.' }),
  isOwnUser: z.boolean().meta({
    description: "True if that was a user for the drill alone, and the app's password stayed as it was.",
  }),
  isRotated: z.boolean().meta({ description: 'False if clients still needed the old password: it is valid again.' }),
  why: z.string().nullable().meta({ description: 'Why the password was not changed.' }),
  isAppValid: z.boolean().meta({ description: "All servers accept the app's password now." }),
  notChecked: z.array(z.string()).exactOptional().meta({ description: "Servers that didn't answer that check." }),
  warnings: z
    .array(z.string())
    .exactOptional()
    .meta({ description: 'What a restart would undo, files not to commit, and harm after an undo.' }),
  durationMs: z.number().nonnegative(),
  writes: count.meta({ description: 'Writes of the test client that succeeded.' }),
  failedWrites: count.meta({ description: 'Writes that failed twice.' }),
  waitedMs: z.number().nonnegative().meta({ description: 'The longest time between two writes of the test client.' }),
  refusedMs: z
    .number()
    .nonnegative()
    .meta({ description: 'From the first refused login of any client with this user to the last one.' }),
  refusedClients: z.array(z.string()).meta({ description: 'Addresses of clients that were refused.' }),
  isInTime: z.boolean().meta({ description: 'False if `waitedMs` or `refusedMs` is over `--refused-within`.' }),
});
export type RotationDrillDocument = z.infer<typeof RotationDrillDocument>;
