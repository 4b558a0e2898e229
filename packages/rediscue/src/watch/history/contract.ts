import { z } from 'zod';

/** The data of the dashboard's incident pages, which have no sentences of their own. */

const time = z.iso.datetime();
const State = z.enum(['broken', 'risk', 'healthy']).meta({ description: 'healthy: it is over.' });

const StoryEntry = z.object({
  at: time,
  says: z.string(),
  more: z.string().nullable().meta({ description: 'What explains it.' }),
  tone: z.enum(['bad', 'good']).nullable().meta({ description: 'bad: users feel it from here on. good: it is over.' }),
});
export type StoryEntry = z.infer<typeof StoryEntry>;

export const IncidentStory = z
  .object({
    schema: z.literal(1),
    id: z.string(),
    state: State,
    sentence: z.string().meta({ description: 'The cause where it is known, or else the symptom.' }),
    lead: z.string().nullable().meta({ description: 'What is noticed of it, how long it lasted, and how rare it is.' }),
    opened: time,
    resolved: time.nullable(),
    acknowledged: time.nullable(),
    next: z.string().nullable().meta({ description: 'One command or sentence that helps; null when it is over.' }),
    nextCommand: z.string().nullable().meta({ description: 'The command in `next`, if it has one.' }),
    cause: z.string().nullable().meta({ description: 'A code of the catalogue: `rediscue explain CODE`.' }),
    group: z.string().nullable(),
    measured: z.string().nullable().meta({ description: '`93 % (limit 90 %)`' }),
    affected: z.array(z.string()),
    waiting: z.array(z.string()).meta({ description: "Who can't go on until it is over, or couldn't." }),
    timeline: z.array(StoryEntry).meta({ description: 'Oldest first, from an hour before it began.' }),
    notified: z
      .array(
        z.object({
          at: time,
          channel: z.string(),
          person: z.string().nullable().meta({ description: 'Whose channel it is; null: it is for everybody.' }),
          says: z.string(),
        }),
      )
      .meta({ description: 'Messages that arrived, oldest first.' }),
    nextPerson: z.string().nullable().meta({
      description: 'Who of the rota is next, and when, or would have been. A sentence; null: nobody.',
    }),
    notNotified: z.string().nullable().meta({ description: 'Why there is no message; null if there is one.' }),
  })
  .meta({ description: 'One incident from its first sign to its end, ready to be read.' });
export type IncidentStory = z.infer<typeof IncidentStory>;

const Past = z.object({
  id: z.string(),
  state: State,
  sentence: z.string(),
  opened: time,
  resolved: time.nullable(),
  acknowledged: time.nullable(),
  isOutage: z.boolean().meta({ description: 'Users felt it.' }),
  cause: z.string().nullable(),
  group: z.string().nullable(),
});

const Choice = z.object({ value: z.string(), count: z.int() });

export const IncidentHistory = z
  .object({
    schema: z.literal(1),
    state: State,
    sentence: z.string().meta({ description: 'Whether something is open now.' }),
    lead: z.string().nullable().meta({ description: 'How often something was wrong, and when the last outage was.' }),
    incidents: z.array(Past).meta({ description: 'The open ones first, then the newest.' }),
    causes: z.array(Choice).meta({ description: 'All causes of the time, the most frequent first.' }),
    groups: z.array(Choice),
    deployments: z.array(z.object({ at: time, says: z.string(), more: z.string().nullable() })).meta({
      description: 'The last ones, the newest first: many incidents begin with one.',
    }),
  })
  .meta({ description: 'What went wrong in the last 90 days, without what needed nobody.' });
export type IncidentHistory = z.infer<typeof IncidentHistory>;
