import { z } from 'zod';
import { FilePlace } from '../shared.ts';
import { objectOf } from './object-of.ts';

/** Workflows of GitHub Actions. Their texts are without secrets. */
export const pipelineObjects = [
  objectOf('pipeline-job', { file: z.string(), job: z.string(), runsOn: z.array(z.string()) }),
  objectOf('pipeline-step', {
    file: z.string(),
    job: z.string(),
    uses: z.object({ action: z.string(), kind: z.enum(['repository', 'local', 'docker']) }).nullable(),
    run: z.object({ text: z.string() }).nullable(),
  }),
  /** A pipeline of Travis CI that may lack a Redis: it has no such service, or runs on systems without services. */
  objectOf('travis-build', {
    hasService: z.boolean(),
    systems: z.array(z.object({ name: z.string(), place: FilePlace })),
    /** A variable of the build that names a Redis on its own machine. */
    address: FilePlace.nullable().default(null),
  }),
  /** A client that connects to its own machine, and that tests use. */
  objectOf('tested-client', {}),
] as const;
