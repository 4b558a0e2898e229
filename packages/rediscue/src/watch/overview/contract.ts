import { z } from 'zod';
import { FilePlace } from '../../facts/shared.ts';

/**
 * The data of the dashboard's first page, which has no sentences of its own. Any other program can show the same. Times
 * in sentences are ISO 8601 (`2026-12-22T03:04:18.000Z`), so that readers see their own, and commands are between
 * backticks.
 */

const time = z.iso.datetime();
export const State = z.enum(['broken', 'risk', 'healthy', 'unknown']).meta({
  description: 'broken: users feel it now. risk: it will break, or data is at risk. unknown: it was not checked.',
});
export type State = z.infer<typeof State>;

const Next = z.object({
  title: z.string().meta({ description: 'What to do, as a sentence without a full stop.' }),
  notes: z.array(z.string()).meta({ description: 'What to change in files, what is needed, and what it may harm.' }),
  runbook: z.string().nullable().meta({ description: 'It does this with a plan, checks and an undo.' }),
  values: z
    .record(z.string(), z.string())
    .optional()
    .meta({ description: 'For the runbook: which client, user or server is meant.' }),
  target: z
    .string()
    .nullable()
    .meta({ description: 'For the runbook, as reports name it: `***` stands for a password.' }),
  commands: z.array(z.string()).meta({ description: 'The same by hand.' }),
  commandNotes: z
    .array(z.string())
    .optional()
    .meta({ description: "What the commands need, and the runbook doesn't." }),
});

const Wrong = z.object({
  state: State,
  sentence: z.string(),
  since: time,
  incident: z.string().nullable().meta({ description: 'Null: found a moment ago, and no incident yet.' }),
  acknowledged: time.nullable(),
  group: z.string().nullable(),
  next: Next.nullable(),
  notified: z
    .string()
    .nullable()
    .meta({ description: 'Who was notified, and when a reminder follows. Null: no incident yet.' }),
});

const Link = z.object({
  at: time.nullable().meta({ description: 'When it began, where that is known.' }),
  says: z.string().meta({ description: 'Empty where the first sentence of the document says it.' }),
  evidence: z.array(z.string()).meta({ description: 'What was measured, in sentences.' }),
  where: z.array(FilePlace),
  isRoot: z.boolean(),
});

const Affected = z.object({
  name: z.string().meta({ description: 'An application, a client by its name, or a server.' }),
  state: State,
  says: z.string().nullable(),
  figure: z.string().nullable().meta({ description: '`126 errors a minute`' }),
});

const Harm = z.object({
  says: z.string(),
  next: z.object({ title: z.string(), command: z.string().nullable() }).nullable(),
});

const Happened = z.object({
  at: time,
  says: z.string(),
  more: z.string().nullable(),
  isJustBefore: z.boolean().meta({ description: 'The one change before it to check first. That proves nothing.' }),
});
const Coming = z.object({ at: time.nullable().meta({ description: 'Null: there is no date.' }), says: z.string() });
const Checked = z.object({
  topic: z.enum(['primary', 'clients', 'slow-commands', 'backup', 'logs', 'history']),
  state: State,
  title: z.string(),
  says: z.string(),
});

export const Overview = z
  .object({
    schema: z.literal(1),
    at: time,
    state: State,
    sentence: z.string().meta({ description: 'The answer: what is broken and why, or that nothing is.' }),
    heading: z
      .object({ title: z.string(), more: z.string().nullable() })
      .optional()
      .meta({ description: "A problem's `sentence` as a short title and the rest." }),
    lead: z.string().nullable().meta({ description: 'What is affected and since when, or what needs nobody.' }),
    since: time.nullable().meta({ description: 'Since when it is in this state. Null: not known.' }),
    first: Wrong.nullable().meta({ description: 'The most urgent problem, which the sentence names.' }),
    others: z.array(Wrong).meta({ description: 'Further problems, the most urgent first.' }),
    harm: z
      .array(Harm)
      .optional()
      .meta({ description: 'What the servers refused, lost or held up, as of the last diagnosis.' }),
    affected: z.array(Affected),
    waiting: z.array(z.string()).meta({
      description: "Who can't go on: `watch.dependents`, until checks show that Redis works, and clients.",
    }),
    chain: z.array(Link).meta({ description: 'From what users notice to the root cause.' }),
    changedSince: time.meta({ description: 'An hour ago, or an hour before the problem. A day ago if all is well.' }),
    changed: z.array(Happened).meta({ description: 'What happened since then, the newest first.' }),
    unchanged: z.string().nullable().meta({ description: 'What did not change, although it often explains a fault.' }),
    coming: z.array(Coming).meta({ description: 'What happens next, or will need somebody.' }),
    checked: z.array(Checked).meta({ description: 'Other causes that were ruled out, or were not.' }),
    servers: z.array(z.object({ instance: z.string(), role: z.string().nullable(), state: State, says: z.string() })),
    pauses: z
      .array(z.string())
      .meta({ description: 'What the agent does not do now: pauses, and diagnoses and channels that fail.' }),
    agent: z.object({ host: z.string(), servers: z.int(), command: z.string() }).meta({
      description: 'Where the agent runs. `command` checks it there, or starts it.',
    }),
  })
  .meta({ description: 'The state of everything in one sentence, with its reasons.' });
export type Overview = z.infer<typeof Overview>;
