import { z } from 'zod';

const time = z.iso.datetime();

/** The state of an incident's full procedure. The page, the API and the command line all show it. */
export const ProcedureDocument = z
  .object({
    schema: z.literal(1),
    incident: z.string(),
    title: z.string(),
    priority: z.enum(['P0', 'P1', 'P2', 'P3', 'P4']),
    state: z.enum(['BLOCKED', 'RESOLVING', 'OPERATIONAL']),
    owner: z.string(),
    commander: z.string(),
    stakeholders: z.array(z.string()),
    impact: z.string(),
    ifMet: z.string().meta({ description: 'What happens if Redis is back in time.' }),
    ifMissed: z.string(),
    opened: time,
    estimate: time.meta({ description: 'When it should work again, as somebody said or as planned.' }),
    target: time.meta({ description: 'When it has to work again.' }),
    isLate: z.boolean(),
    lacksMitigation: z.boolean().meta({ description: 'After 15 minutes, nothing was done that may help.' }),
    progressEvery: z.string(),
    nextProgress: time.nullable(),
    nextStep: z
      .object({ at: time, who: z.string(), says: z.string(), run: z.string() })
      .nullable()
      .meta({ description: 'Who gets the next message, if nothing changes.' }),
    signOff: z.array(z.string()).meta({ description: 'One of them has to confirm that everything works.' }),
    cycles: z.int().meta({ description: 'Times that somebody tried to fix it.' }),
    mostCycles: z.int(),
    dependents: z.array(z.object({ name: z.string(), state: z.enum(['BLOCKED', 'DELAYED', 'READY']) })).meta({
      description: 'DELAYED: Redis is back, and checks have not passed yet.',
    }),
    phases: z.array(
      z.object({
        name: z.string(),
        minutes: z.int(),
        until: time,
        items: z.array(z.object({ what: z.string(), doneAt: time.nullable(), doneBy: z.string().nullable() })),
      }),
    ),
    log: z.array(z.object({ at: time, by: z.string(), says: z.string() })).meta({ description: 'Oldest first.' }),
  })
  .meta({ description: 'The full procedure of an incident: `watch.procedure`.' });
export type ProcedureDocument = z.infer<typeof ProcedureDocument>;
