import { z } from 'zod';
import { Report } from '../diagnose/report/contract.ts';

/**
 * The documents that `status`, `up` and `failover` print with `--json`, version 1. At run time only the types are used;
 * the schemas in `docs/reference/` are generated from this file.
 */

const port = z.number().int().min(1).max(65_535);
const pid = z.number().int().nonnegative().nullable();
const address = { host: z.string(), port };

const MemberState = z.enum(['running', 'loading', 'copying', 'silent', 'stopped', 'ended']).meta({
  description:
    "`silent`: the process runs, but doesn't answer. `stopped`: by SIGSTOP. `copying`: a replica that copies all data.",
});
export type MemberState = z.infer<typeof MemberState>;

const NodeStatus = z.object({
  name: z.string(),
  role: z.enum(['primary', 'replica']).nullable(),
  ...address,
  pid: pid.meta({ description: 'Null where no process runs.' }),
  state: MemberState,
  lagBytes: z.number().int().nonnegative().nullable().meta({
    description: 'How many bytes a replica is behind its primary. Null for primaries, and if unknown.',
  }),
});
export type NodeStatus = z.infer<typeof NodeStatus>;

const SentinelStatus = z.object({
  name: z.string(),
  ...address,
  pid,
  state: MemberState,
  primary: z.object(address).nullable().meta({ description: 'The primary that it knows.' }),
});
export type SentinelStatus = z.infer<typeof SentinelStatus>;

const ProxyStatus = z.object({ ...address, pid, state: MemberState });
export type ProxyStatus = z.infer<typeof ProxyStatus>;

const MissingData = z.object({
  servers: z.array(z.string()).meta({ description: 'The servers that had them.' }),
  keys: z.number().int().nonnegative().meta({ description: 'How many keys these servers had.' }),
  at: z.iso.datetime().meta({ description: 'When they still had them.' }),
  left: z.number().int().nonnegative().meta({ description: 'How many keys were there after the next start.' }),
});
export type MissingData = z.infer<typeof MissingData>;

const StackStatus = z.object({
  status: z
    .enum(['healthy', 'degraded', 'down'])
    .meta({ description: '`degraded`: the primary accepts writes, but something else is wrong.' }),
  problems: z.array(z.string()).meta({ description: 'What is wrong, one sentence each.' }),
  primary: z.object({ name: z.string(), ...address }).nullable(),
  nodes: z.array(NodeStatus),
  sentinels: z.array(SentinelStatus),
  proxy: ProxyStatus.nullable().meta({
    description:
      'It passes connections on to the primary. Null in clusters, and until the next `up` of an older stack.',
  }),
  supervisor: pid.meta({ description: 'Process id; null where none runs.' }),
  missing: z.array(MissingData).meta({
    description: 'Data that were gone after a start, until they are back or `up --accept-data-loss` accepts it.',
  }),
});
export type StackStatus = z.infer<typeof StackStatus>;

export const StackEvent = z.object({
  at: z.iso.datetime(),
  event: z.enum([
    'supervisor-started',
    'started',
    'ended',
    'dies-often',
    'restarted',
    'killed',
    'woken',
    'primary-changed',
    'demoted',
    'failover-undone',
    'stopped',
    'not-done',
    'data-missing',
    'data-back',
  ]),
  member: z.string().nullable().meta({ description: '`node-2`; null where it is about the whole stack.' }),
  text: z.string(),
});
export type StackEvent = z.infer<typeof StackEvent>;

/** One line of `rediscue logs --json`. */
export const LogEntry = z.object({
  at: z.iso.datetime(),
  name: z.string().meta({ description: '`node-1`, or `supervisor` for an event of the stack.' }),
  level: z.enum(['debug', 'verbose', 'notice', 'warning']),
  text: z.string(),
});
export type LogEntry = z.infer<typeof LogEntry>;

const kind = {
  folder: z.string().meta({ description: "Absolute path of the stack's folder." }),
  topology: z.enum(['standalone', 'replicated', 'cluster']),
  profile: z.enum(['fast', 'balanced', 'patient']),
  tls: z.boolean(),
};

const CheckResult = z.object({
  id: z.string(),
  title: z.string(),
  outcome: z.enum(['passed', 'failed', 'left-out']),
  said: z.string().meta({ description: 'What was seen, why it failed, or why it was left out.' }),
  executed: z
    .array(z.object({ server: z.string(), command: z.string() }))
    .meta({ description: 'The commands that ran, and where. Never contains a secret.' }),
  durationMs: z.number().nonnegative(),
});
export type CheckResult = z.infer<typeof CheckResult>;

const Change = z.object({
  member: z.string().nullable().meta({ description: 'The server that the file belongs to. Null: the whole stack.' }),
  what: z.string().meta({ description: 'A file, a directive in one, or `user NAME`.' }),
  from: z.string().nullable().meta({ description: 'Null: there was none, or it is secret.' }),
  to: z.string().nullable(),
  how: z.enum(['new', 'live', 'restart']).meta({
    description:
      '`new`: a file that was missing. `live`: a running server takes it over. `restart`: it counts from the ' +
      'next start.',
  }),
});
export type Change = z.infer<typeof Change>;

const HostAdvice = z.object({
  setting: z.string(),
  value: z.number(),
  why: z.string(),
  commands: z.array(z.string()).meta({ description: 'Commands that fix it now, and after a reboot.' }),
});
export type HostAdvice = z.infer<typeof HostAdvice>;

const NodeLoad = z.object({
  name: z.string(),
  opsPerSecond: z
    .number()
    .int()
    .nonnegative()
    .nullable()
    .meta({ description: 'Commands of apps. Null at first, and after a restart of the server.' }),
  memoryBytes: z.number().int().nonnegative(),
  clients: z.number().int().nonnegative().meta({ description: 'Connected clients, without those of the stack.' }),
});
export type NodeLoad = z.infer<typeof NodeLoad>;

export const StatusDocument = StackStatus.extend({
  schema: z.literal(1),
  load: z.array(NodeLoad).optional().meta({ description: 'Only with `--watch`: what each node does now.' }),
  harm: Report.shape.harm,
  wanted: z.enum(['up', 'down']).meta({ description: 'The last command of a person: `up` or `down`.' }),
  ...kind,
  events: z.array(StackEvent).meta({ description: 'The last events, oldest first.' }),
});
export type StatusDocument = z.infer<typeof StatusDocument>;

export const UpDocument = StackStatus.extend({
  schema: z.literal(1),
  ...kind,
  durationMs: z.number().nonnegative(),
  changes: z.array(Change),
  proved: z.array(CheckResult).meta({ description: 'The checks after the start.' }),
  host: z
    .array(HostAdvice)
    .meta({ description: 'Settings of this machine that should be changed. Nothing was changed.' }),
  connect: z
    .object({ environment: z.string(), cli: z.string() })
    .meta({ description: 'Files: the environment of a program, and redis-cli as a user with a password.' }),
});
export type UpDocument = z.infer<typeof UpDocument>;

export const ClientWait = z.object({
  by: z.enum(['url', 'sentinels', 'cluster']).meta({
    description: '`url`: by REDIS_URL, as `rediscue exec` sets it. `sentinels`: it asks the Sentinels itself.',
  }),
  waitedMs: z.number().nonnegative().nullable().meta({
    description: "The longest time between two acknowledged writes. Null if the app still can't write after 25 s.",
  }),
  errors: z.number().int().nonnegative().meta({ description: 'Writes that failed, and that an app would repeat.' }),
});
export type ClientWait = z.infer<typeof ClientWait>;
const clients = z
  .array(ClientWait)
  .meta({ description: 'What apps with node-redis saw, one for each kind of connection.' });

export const FailoverDocument = StackStatus.extend({
  schema: z.literal(1),
  outcome: z.literal('done'),
  outageMs: z
    .number()
    .nonnegative()
    .meta({ description: 'How long no server accepted writes. `clients` says what apps waited.' }),
  clients,
  proved: z.array(CheckResult),
});
export type FailoverDocument = z.infer<typeof FailoverDocument>;

const ms = z.number().nonnegative();
export const FailoverDrill = z.object({
  fault: z.enum(['kill', 'freeze', 'stop']),
  from: z.string().meta({ description: 'The primary that was taken down.' }),
  to: z.string().meta({ description: 'The new primary. It is the same node if there was no replica.' }),
  outageMs: ms.meta({ description: 'How long no node accepted writes. `clients` says what apps waited.' }),
  clients,
  healedMs: ms
    .nullable()
    .meta({ description: 'Time until all servers were healthy again. Null if that took too long.' }),
  acknowledged: z.number().int().nonnegative().meta({ description: 'Writes that were acknowledged during the drill.' }),
  lost: z.number().int().nonnegative().meta({ description: "Acknowledged writes that the new primary doesn't have." }),
  twoPrimariesMs: ms.meta({ description: 'The longest time in which two nodes accepted writes at once.' }),
});
export type FailoverDrill = z.infer<typeof FailoverDrill>;

export const FailoverDrillDocument = StackStatus.extend({
  schema: z.literal(1),
  outcome: z.literal('done'),
  summary: z.string().meta({ description: 'One sentence: what was measured, or what went wrong.' }),
  ...FailoverDrill.shape,
  isOutageInTime: z.boolean().meta({ description: 'False when the outage was longer than `--outage-within`.' }),
});
