import { z } from 'zod';
import { Report } from '../../../diagnose/report/contract.ts';

/**
 * The schemas of the API's answers. The OpenAPI description is generated from them, and a test checks real answers
 * against it. The agent imports only types from here, so that it doesn't load zod.
 */

const time = z.iso.datetime();
const labels = z.record(z.string(), z.string());
const severity = z.enum(['critical', 'warning', 'info']);
const wake = z.enum(['page', 'ticket', 'log']).meta({
  description: 'page: it wakes somebody. ticket: it can wait for the morning. log: it is only shown.',
});
const group = z.string().meta({ description: 'A primary with its replicas and Sentinels, or a whole cluster.' });

const AcknowledgedBy = z
  .object({
    name: z.string().nullable().meta({ description: 'Null: the web page knows no names.' }),
    how: z.enum(['link', 'page', 'api', 'command-line']),
  })
  .nullable()
  .meta({ description: 'Who acknowledged it, and how; null: nobody, or not known.' });

export const Incident = z
  .object({
    id: z.string(),
    key: z.string().meta({ description: 'The same when it comes again, which is another incident.' }),
    headline: z.string().meta({ description: 'One sentence: the cause where it is known, or else the symptom.' }),
    symptom: z.string().nullable().meta({ description: 'What is noticed, where the headline is the cause.' }),
    who: z.string().optional().meta({ description: 'The client or command behind it, if one stood out.' }),
    next: z.string().nullable().meta({ description: 'One command or sentence that helps.' }),
    severity,
    wake,
    cause: z.string().nullable().meta({ description: 'A code of the catalogue: `rediscue explain CODE`.' }),
    rule: z.string().nullable().meta({ description: 'The alert rule; null for a finding of a diagnosis.' }),
    value: z.string().nullable().meta({ description: 'For people: `93 %`.' }),
    limit: z.string().nullable(),
    subject: z.string().meta({ description: 'What it is about, as people know it.' }),
    group: group.nullable(),
    host: z.string().nullable(),
    affected: z.array(z.string()).meta({ description: 'Everything that this incident affects.' }),
    waiting: z.array(z.string()).meta({
      description: "Who can't go on until it is over: `watch.dependents`, and clients that were connected.",
    }),
    outageMs: z.number().nullish().meta({
      description: 'For how long writes failed. Null: none was seen to fail, or they still fail.',
    }),
    opened: time,
    goneSince: time.optional().meta({ description: 'Its problem ended then. It stays open in case that comes back.' }),
    remaining: z
      .object({
        since: time,
        headline: z.string(),
        next: z.string().nullable(),
        cause: z.string().nullable(),
        severity,
        wake,
      })
      .optional()
      .meta({ description: 'The outage of this open incident is over, and this milder problem is left.' }),
    worse: time.nullable().meta({ description: 'When it last became worse.' }),
    acknowledged: time.nullable(),
    acknowledgedBy: AcknowledgedBy,
    onCall: z
      .object({
        notified: z.array(z.object({ person: z.string(), at: time })),
        next: z.object({ person: z.string(), at: time }).nullable().meta({
          description: 'Who is woken then if nobody acknowledges, or would have been.',
        }),
      })
      .nullable()
      .meta({ description: 'Who was woken by `watch.onCall`, in that order; null: nobody.' }),
    resolved: time.nullable(),
  })
  .meta({ description: 'Something that is or was wrong.' });
export type Incident = z.infer<typeof Incident>;

export const WatchedServer = z.object({
  kind: z.enum(['server', 'sentinel']),
  group,
  host: z.string().meta({ description: 'The machine that it runs on.' }),
  instance: z.string().meta({ description: '`host:port`, or the path of a unix socket.' }),
  role: z.enum(['primary', 'replica', 'sentinel']).nullable().meta({ description: 'The last one that is known.' }),
  version: z.string().nullable(),
  isUp: z.boolean().nullable().meta({ description: 'It takes commands. null: not asked yet, or unwatched.' }),
  unwatched: z.object({ since: time, why: z.string() }).nullable().meta({
    description: "The agent knows this server, and can't probe it: it is neither up nor down. null: it is watched.",
  }),
  failure: z.string().nullable().meta({ description: 'Why it is not up: `refused`, `certificate-expired`, …' }),
  latencyMs: z.number().nullable().meta({ description: 'Of the last PING; null without an answer.' }),
  at: time.nullable().meta({ description: 'When it was last asked.' }),
});
export type WatchedServer = z.infer<typeof WatchedServer>;

const Diagnosis = z.object({
  at: time,
  ...Report.pick({ status: true, rootCauses: true, notChecked: true }).shape,
});

const Store = z.object({
  problem: z.enum(['full', 'not-writable', 'locked', 'input-output', 'crashed']).nullable().meta({
    description: "Why data can't be saved now. The agent keeps monitoring. Null if there is no problem.",
  }),
  dropped: z.int().meta({ description: 'Samples and changes that were lost by that.' }),
});

const Channel = z.object({
  name: z.string(),
  service: z.string(),
  problem: z.string().nullable().meta({ description: 'Why it fails; null while it works, as far as is known.' }),
  failingSince: time.nullable(),
  waiting: z.int().meta({ description: 'Messages that have not arrived yet.' }),
  lastSentAt: time.nullable(),
});

const Pause = z.object({
  group: group.nullable().meta({ description: 'null: everything.' }),
  from: time,
  until: time,
  by: z.string(),
  reason: z.string().nullable(),
});
export type Pause = z.infer<typeof Pause>;

const schema = z.literal(1);

export const Status = z
  .object({
    schema,
    at: time,
    version: z.string(),
    status: Report.shape.status.meta({
      description: 'down: users feel it now. degraded: something needs a person. unknown: nothing can be said now.',
    }),
    problem: z.string().nullable().meta({ description: "Why the agent can't run a diagnosis now." }),
    shard: z.string().nullable().meta({ description: '`2/3`: it watches one of three parts. Null: all.' }),
    servers: z.array(WatchedServer),
    incidents: z.array(Incident).meta({ description: 'Those that are open, the newest first.' }),
    diagnosis: Diagnosis.nullable().meta({ description: 'The last one; `/api/v1/diagnosis` has its evidence.' }),
    store: Store,
    channels: z.array(Channel),
    pauses: z
      .array(Pause)
      .meta({ description: 'Planned work, during which no alerts are sent. Start it with `rediscue pause`.' }),
    runsPaused: Pause.nullable().meta({
      description: 'Automatic runs alone are paused, and alerts are sent: `rediscue pause --runs`.',
    }),
  })
  .meta({ description: 'How everything is now.' });
export type Status = z.infer<typeof Status>;

export const Incidents = z.object({ schema, incidents: z.array(Incident).meta({ description: 'The newest first.' }) });
export type Incidents = z.infer<typeof Incidents>;

const Client = z.object({
  kind: z.enum(['application', 'primary', 'replica', 'sentinel', 'rediscue']),
  name: z.string().meta({ description: "The client's own name. `all others` sums up the rest of a long list." }),
  user: z.string(),
  address: z.string(),
  connections: z.int(),
  bytesReceived: z.number().nullable().meta({
    description: 'By the server, on connections that are open now. null: its version does not count (Valkey 8.0 does).',
  }),
  bytesSent: z.number().nullable(),
  commands: z.number().nullable(),
  memoryBytes: z.number().nullable(),
  firstSeen: time.nullable(),
});
export const Clients = z.object({
  schema,
  servers: z.array(
    z.object({
      group,
      host: z.string(),
      instance: z.string(),
      clients: z
        .array(Client)
        .nullable()
        .meta({
          description:
            'As of the last minute, most connections first. null: the server refuses CLIENT LIST, or it has more ' +
            'than 1,000 connections.',
        }),
    }),
  ),
});
export type Clients = z.infer<typeof Clients>;

const TimelineEvent = z.object({
  at: time,
  kind: z.string().meta({ description: '`failover`, `restart`, `agent-started`, `paused`, …' }),
  group: group.nullable(),
  host: z.string().nullable(),
  instance: z.string().nullable(),
  details: z.unknown(),
});
export const Events = z.object({ schema, events: z.array(TimelineEvent).meta({ description: 'The newest first.' }) });
export type Events = z.infer<typeof Events>;

const column = (description: string) => z.array(z.number().nullable()).meta({ description });
const Series = z.object({
  labels: labels.meta({ description: 'Those of the server, `group`, `host` and `instance`, and its own.' }),
  stepMs: z.int().meta({ description: 'The time between two points.' }),
  at: z
    .array(z.int())
    .meta({ description: 'When each point begins, in ms since 1970. The other columns are as long.' }),
  count: z.array(z.int()).meta({ description: 'Samples that a point is made of; 0 in a gap.' }),
  min: column('null in a gap: nothing was measured there.'),
  max: column('null in a gap.'),
  average: column('null in a gap.'),
  last: column('null in a gap. Rates of counters are made of it.'),
});
export const SeriesList = z.object({ schema, name: z.string(), series: z.array(Series) });
export type SeriesList = z.infer<typeof SeriesList>;

const Level = z.object({
  severity,
  wake,
  limit: z.number(),
  holdSeconds: z.number().meta({ description: 'How long the limit must be passed before the alert fires.' }),
});
const AlertRule = z.object({
  id: z.string(),
  name: z.string().meta({ description: 'As Prometheus and Alertmanager know it.' }),
  topic: z.string(),
  about: z.enum(['group', 'server', 'sentinel', 'host', 'application', 'target']),
  says: z
    .string()
    .meta({ description: 'One sentence; `{subject}`, `{value}` and labels such as `{http_route}` are filled in.' }),
  unit: z.enum(['share', 'seconds', 'count', 'state']),
  bad: z.enum(['above', 'below']).meta({ description: 'Which side of the limit is bad.' }),
  cause: z.string().nullable().meta({ description: 'Null if the rule is about the monitoring itself.' }),
  levels: z.array(Level).meta({ description: 'The mildest first.' }),
});
export const AlertRules = z.object({ schema, rules: z.array(AlertRule) });
export type AlertRules = z.infer<typeof AlertRules>;

export const LoginLink = z.object({
  url: z.string().meta({ description: 'Logs a browser in, once, within an hour.' }),
});

export const ApiError = z
  .object({
    schema,
    error: z.object({
      code: z.string().meta({ description: 'Stable, for programs.' }),
      message: z.string(),
      hint: z.string().nullable().meta({ description: 'What would be right.' }),
    }),
  })
  .meta({ description: 'Why there is no answer.' });
