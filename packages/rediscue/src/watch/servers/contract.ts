import { z } from 'zod';
import { State } from '../overview/contract.ts';

/** The data of the pages about servers. */

const time = z.iso.datetime();
const instance = z.string().meta({ description: '`host:port`, or the path of a unix socket.' });
const role = z.enum(['primary', 'replica', 'sentinel']).nullable().meta({ description: 'The last one that is known.' });

const count = z.number().nullable();
export const Usage = z
  .object({
    keys: count,
    expiringKeys: count,
    memoryBytes: count,
    maxMemoryBytes: count.meta({ description: 'Null also where no limit is set.' }),
    clients: count,
    blockedClients: count,
    operationsPerSecond: count,
    lookupsPerSecond: count.meta({ description: 'Reads of a key, whether it was there or not.' }),
    hitRate: count.meta({ description: 'The share of them that found it. Null also where nothing was read.' }),
    bytesInPerSecond: count,
    bytesOutPerSecond: count,
  })
  .meta({ description: 'Rates are those of the last minute. Null means unknown, never zero.' });
export type Usage = z.infer<typeof Usage>;

const ListedServer = z.object({
  instance,
  host: z.string().meta({ description: 'The machine that it runs on.' }),
  role,
  version: z.string().nullable(),
  state: State,
  says: z.string().meta({ description: 'What is wrong with it, or how fast it answers.' }),
  usage: Usage,
});
export type ListedServer = z.infer<typeof ListedServer>;

const ListedGroup = z.object({
  name: z.string(),
  state: State.meta({ description: 'That of its worst server.' }),
  says: z.string().meta({ description: '`1 primary, 2 replicas, 3 Sentinels`' }),
  servers: z.array(ListedServer).meta({ description: 'Those with a problem first.' }),
});
export type ListedGroup = z.infer<typeof ListedGroup>;

export const Servers = z
  .object({
    schema: z.literal(1),
    at: time,
    state: State,
    sentence: z.string(),
    lead: z.string().nullable(),
    groups: z.array(ListedGroup).meta({ description: 'Those with a problem first.' }),
  })
  .meta({ description: 'All servers that are watched, by group.' });
export type Servers = z.infer<typeof Servers>;

const Limit = z.object({
  id: z.enum(['memory', 'disk', 'container', 'machine', 'main-thread', 'clients']),
  name: z.string(),
  about: z.string().meta({ description: 'Which limit it is: `maxmemory`, or a folder.' }),
  used: z.string().meta({ description: '`1.2 GiB of 2.0 GiB`' }),
  share: z.number().nullable().meta({ description: 'How full it is; null: not known, or no limit.' }),
  percent: z.string().nullable().meta({ description: '`59 %`; null where `used` says it.' }),
  fullAt: time.nullable().meta({ description: 'If it goes on like this; null where that does no harm.' }),
  full: z.string().meta({ description: '`1 Feb`, `not soon`, `no data`' }),
  more: z.string().nullable(),
});
export type Limit = z.infer<typeof Limit>;

const Fact = z.object({
  name: z.string(),
  says: z.string(),
  state: State.nullable().meta({ description: 'Null: it is neither good nor bad.' }),
  note: z.string().nullable(),
});
export type ServerFact = z.infer<typeof Fact>;

/** The rows that a diagnosis, or a probe of the last minute, found. */
const found = <T extends z.ZodType>(rows: T) =>
  z.object({
    at: time.nullable().meta({ description: 'When it was measured.' }),
    missing: z.string().nullable().meta({ description: 'Why there is no data.' }),
    note: z.string().nullable(),
    rows: z.array(rows),
  });

const ConnectedClient = z.object({
  name: z.string().meta({ description: "The client's own name, or that it has none." }),
  about: z.string().meta({ description: 'Its user and address.' }),
  connections: z.int(),
  received: z.string().nullable().meta({ description: 'By the server; null: its version does not count.' }),
  sent: z.string().nullable(),
  firstSeen: time.nullable(),
});
export type ConnectedClient = z.infer<typeof ConnectedClient>;
const SlowCommand = z.object({
  command: z.string(),
  from: z.string(),
  times: z.int(),
  slowest: z.string().meta({ description: 'All others waited for so long.' }),
  lastAt: time,
  instead: z.string().nullable(),
});
const BigKeys = z.object({ keys: z.string(), about: z.string(), size: z.string().nullable() });

export const ServerDetails = z
  .object({
    schema: z.literal(1),
    at: time,
    instance,
    group: z.string(),
    host: z.string(),
    state: State,
    sentence: z.string().meta({ description: 'What is wrong, or the limit that it reaches first.' }),
    lead: z.string().nullable(),
    limits: z.array(Limit).meta({ description: 'The one that it reaches first on top.' }),
    facts: z.array(Fact),
    clients: found(ConnectedClient),
    slow: found(SlowCommand),
    memory: found(BigKeys),
  })
  .meta({ description: 'One server: its limits, its clients, and what takes its time and memory.' });
export type ServerDetails = z.infer<typeof ServerDetails>;
