import { z } from 'zod';
import { FilePlace } from '../../../facts/shared.ts';

const ExplainedError = z.object({
  id: z.string().describe('Stable. `rediscue explain ID` prints its page.'),
  origin: z.enum(['reply', 'connection', 'client', 'server-log', 'app']),
  level: z.enum(['error', 'vague', 'warning']).describe('`vague`: it wraps or follows another error, which says more.'),
  service: z
    .string()
    .nullable()
    .describe('`redis`, another service such as `postgres`, or null if nothing says whose.'),
  title: z.string(),
  meaning: z.string(),
  notes: z.array(z.string()).describe('What the names and numbers in this error mean.'),
  causes: z.array(z.string()).describe('Those that fit the text, the most likely first. Empty for another service.'),
  check: z.object({ what: z.string(), command: z.string() }).nullable(),
  codes: z.array(z.string()).describe('Causes of `rediscue diagnose` that may be behind it.'),
  text: z.string().describe('The line with the error, without secrets.'),
  address: z.string().nullable(),
  source: FilePlace.nullable().describe("The app's own stack frame."),
  count: z.int(),
  line: z.int().nullable(),
  lastLine: z.int().nullable(),
  at: z.string().nullable().describe('ISO time of the last one.'),
  recovery: z
    .object({ kind: z.enum(['recovered', 'restarted']), line: z.int().nullable(), at: z.string().nullable() })
    .nullable()
    .describe('A later line says that Redis works again, or that the app has started.'),
});
export type ExplainedError = z.infer<typeof ExplainedError>;

/** The output of `rediscue explain --json` for an error message or a log. */
export const Explanation = z.object({
  schema: z.literal(1),
  lines: z.int(),
  errors: z.array(ExplainedError).describe('What matters most comes first. Empty if nothing was understood.'),
  leftOut: z.int().describe('Errors that were dropped, because the log has too many different ones.'),
  cutLines: z.int().describe('Lines of which only the first 32 MiB were read.'),
  unknown: z.array(z.string()).describe('A few lines that were not understood, without secrets.'),
});
export type Explanation = z.infer<typeof Explanation>;
