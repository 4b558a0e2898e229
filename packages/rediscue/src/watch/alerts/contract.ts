import { z } from 'zod';

/** The data of the alerts page: who gets which alerts, and what holds them back. */

const time = z.iso.datetime();
const state = z.enum(['broken', 'risk', 'healthy', 'unknown']);

const Rule = z.object({
  id: z.string(),
  says: z.string().meta({ description: 'When it fires: `The memory of a server is 80 % full.`' }),
  count: z.int().meta({ description: 'Incidents of this rule in the last 30 days.' }),
});

const Silence = z.object({
  id: z.string().nullable().meta({ description: 'For `rediscue silence end`. Null: it is in rediscue.yaml.' }),
  says: z.string(),
  until: time,
  by: z.string().nullable(),
  reason: z.string().nullable(),
});

const Pause = z.object({ until: time, by: z.string(), reason: z.string().nullable() });

const Channel = z.object({
  name: z.string(),
  state,
  says: z.string().nullable().meta({ description: 'Why it fails.' }),
  lastSentAt: time.nullable(),
});

export const Alerts = z
  .object({
    schema: z.literal(1),
    state,
    about: z.string().meta({ description: 'How many alerts are open.' }),
    sentence: z.string(),
    lead: z.string(),
    rules: z.object({ page: z.array(Rule), ticket: z.array(Rule), log: z.array(Rule) }).meta({
      description: 'page: it wakes somebody. ticket: it can wait for the morning. log: it is only shown.',
    }),
    groups: z.array(z.string()).meta({ description: 'What can be paused or silenced.' }),
    quietHours: z
      .object({ from: z.string(), to: z.string(), timeZone: z.string().nullable() })
      .nullable()
      .meta({ description: 'Only pages are sent then.' }),
    channels: z.array(Channel),
    silences: z.array(Silence),
    pauses: z.array(Pause.extend({ group: z.string().nullable() })),
    hasAutomaticRuns: z.boolean().meta({ description: '`watch.runbooks` lets some runbooks start by themselves.' }),
    runsPaused: Pause.nullable().meta({ description: 'Automatic runs alone are paused. Alerts are still sent.' }),
  })
  .meta({ description: 'Who gets which alerts, and what holds them back.' });
export type Alerts = z.infer<typeof Alerts>;
