import { z } from 'zod';

/**
 * One deployment, or one migration of its database: a line of JSON that the pipeline writes where the application runs.
 * `rediscue render github-actions` writes the script for it, and this schema reads it.
 */
export const DeploymentRecord = z
  .strictObject({
    schema: z.literal(1),
    kind: z.enum(['deployment', 'migration']),
    /** `rolled-back`: it failed, and the version before it is back. */
    result: z.enum(['success', 'rolled-back', 'failed']),
    app: z.string().min(1),
    /** With its digest. */
    image: z.string().min(1),
    commit: z.string().regex(/^[0-9a-f]{7,64}$/),
    /** The person or program that started it. */
    by: z.string().min(1),
    startedAt: z.iso.datetime(),
    seconds: z.int().min(0),
    /** The URL of its log. */
    run: z.url(),
  })
  .meta({
    title: 'deployments.jsonl',
    description: 'A deployment or migration, one a line: who, what, how long, and how it ended.',
  });
export type DeploymentRecord = z.infer<typeof DeploymentRecord>;
