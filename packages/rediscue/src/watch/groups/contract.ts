import { z } from 'zod';
import { State } from '../overview/contract.ts';

/** The data of a group's page: which server each party takes for the primary. */

const time = z.iso.datetime();
const instance = z.string().meta({ description: '`host:port`, or the path of a unix socket.' });

const Opinion = z.object({
  who: z.string().meta({ description: 'A Sentinel, a replica, or an application by its name.' }),
  kind: z.enum(['sentinel', 'replica', 'application']),
  believes: instance.nullable().meta({ description: 'The server that it takes for the primary; null: not known.' }),
  isOdd: z.boolean().meta({ description: 'The others use another one.' }),
  state: State,
  refused: z.int().meta({ description: 'Its writes that failed there in the last ten minutes.' }),
  says: z.string().meta({ description: 'How it is known.' }),
});
export type Opinion = z.infer<typeof Opinion>;

const GroupServer = z.object({
  instance,
  role: z.enum(['primary', 'replica']).nullable(),
  isPrimary: z.boolean().meta({ description: 'Most agree on this one.' }),
  isWatched: z.boolean(),
  state: State,
  says: z.string(),
});
export type GroupServer = z.infer<typeof GroupServer>;

const Part = z.object({
  slots: z.string().meta({ description: '`0–5460`' }),
  count: z.int(),
  primary: instance.nullable().meta({ description: 'Null: nobody has these slots.' }),
  replicas: z.array(instance),
  state: State,
  says: z.string(),
});
export type Part = z.infer<typeof Part>;

export const Group = z
  .object({
    schema: z.literal(1),
    at: time,
    name: z.string(),
    state: State,
    sentence: z.string(),
    lead: z.string().nullable(),
    opinions: z.array(Opinion).meta({ description: 'Whoever disagrees is on top. Empty for a cluster.' }),
    servers: z.array(GroupServer).meta({ description: 'In the order in which opinions name them.' }),
    cluster: z
      .object({
        at: time.meta({ description: 'When its nodes were asked for the slots.' }),
        parts: z.array(Part).meta({ description: 'Those with a problem first.' }),
        odd: z.array(z.object({ who: instance, says: z.string() })).meta({
          description: 'Nodes that see the slots elsewhere than most.',
        }),
      })
      .nullable(),
    others: z.array(z.object({ state: State, says: z.string() })).meta({ description: 'Other problems of the group.' }),
  })
  .meta({ description: 'A primary with its replicas and Sentinels, or a cluster, as each of them sees it.' });
export type Group = z.infer<typeof Group>;
