import { z } from 'zod';
import { State } from '../overview/contract.ts';
import { Usage } from '../servers/contract.ts';
import { ServerTraffic } from '../traffic/contract.ts';

const time = z.iso.datetime();

const Day = z.object({
  from: time,
  watchedShare: z.number().meta({ description: 'From 0 to 1, in steps of five minutes. Of today: until now.' }),
  hasOutage: z.boolean(),
  says: z.string().meta({ description: '`1 outage, 6 s`, `Not watched`' }),
});

const Availability = z.object({
  sentence: z.string(),
  days: z.array(Day).meta({ description: 'The last 90, today last.' }),
});
export type Availability = z.infer<typeof Availability>;

const GroupSummary = z.object({
  name: z.string(),
  sentinelName: z.string().nullable().meta({ description: 'What its Sentinels call it, if that is another name.' }),
  state: State,
  says: z.string().meta({ description: 'What is wrong with it, or which servers it has.' }),
  usage: Usage.meta({ description: 'Of its primary, or of all primaries of a cluster together.' }),
  availability: Availability,
});
export type GroupSummary = z.infer<typeof GroupSummary>;

export const Summary = z
  .object({
    schema: z.literal(1),
    at: time,
    groups: z.array(GroupSummary).meta({ description: 'At most 12, those with a problem first.' }),
    moreGroups: z.int().meta({ description: 'How many are left out. `/api/v1/servers` has all.' }),
    shown: GroupSummary.nullable().meta({ description: 'The group that was asked for, or the first. Null: none.' }),
    trafficOf: z.string().nullable().meta({ description: 'The busiest primary of that group.' }),
    top: ServerTraffic.shape.lines.meta({
      description: 'Five commands of that server: failing, or the most expensive.',
    }),
    topMissing: z.string().nullable().meta({ description: 'Why there are none.' }),
    queues: ServerTraffic.shape.queues.meta({ description: 'Five of the group: in trouble, or the longest.' }),
    moreQueues: z.int(),
    queuesAt: ServerTraffic.shape.queuesAt,
  })
  .meta({ description: 'The numbers of each group, its last 90 days, and the traffic and queues of one group.' });
export type Summary = z.infer<typeof Summary>;
