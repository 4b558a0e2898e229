import { z } from 'zod';
import { RootCause } from '../diagnose/report/contract.ts';
import { categories } from './category.ts';

/** The document that `rediscue verify --json` prints, version 1. */
const CountedServer = z.object({
  address: z.string(),
  id: z.string().meta({ description: "The server's `run_id`." }),
  commands: z.number().int().meta({ description: 'Commands that the server itself counted during this check.' }),
});

export const CheckResult = z.object({
  name: z.string(),
  category: z.enum(categories),
  level: z.enum(['must', 'gate']).meta({
    description: "must: without it, the app doesn't work. gate: the app works, but isn't ready for users.",
  }),
  status: z.enum(['passed', 'failed', 'not-reached', 'left-out']).meta({
    description:
      'not-reached: an earlier check failed, or `because` names the one that fails first. left-out: you asked for ' +
      'that, and `summary` has the reason.',
  }),
  what: z.string().meta({ description: 'What is true if it passes.' }),
  summary: z.string().meta({ description: 'What was measured, or why it fails or did not run.' }),
  hint: z
    .string()
    .nullable()
    .meta({ description: 'What to do about a failure without a `cause`. If the check passed, a warning.' }),
  because: z.string().nullable().meta({ description: 'The check whose failure explains why this one did not run.' }),
  cause: RootCause.nullable().meta({ description: 'The root cause, as `rediscue diagnose` reports it.' }),
  servers: z.array(CountedServer).meta({ description: 'The servers that took part.' }),
  durationMs: z.number().nonnegative(),
});
export type CheckResult = z.infer<typeof CheckResult>;

export const VerifyReport = z
  .object({
    schema: z.literal(1),
    tool: z.string(),
    takenAt: z.iso.datetime(),
    durationMs: z.number().nonnegative(),
    environment: z.string().nullable(),
    status: z.enum(['passed', 'failed']),
    failedIn: z.enum(categories).nullable().meta({ description: 'The first category with a failed check.' }),
    targets: z.array(z.string()).meta({ description: 'Every Redis that was verified, without secrets.' }),
    checks: z.array(CheckResult),
  })
  .meta({ title: 'rediscue verify --json', description: 'What was verified, with proof for each check.' });
export type VerifyReport = z.infer<typeof VerifyReport>;
