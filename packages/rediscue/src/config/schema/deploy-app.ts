import { z } from 'zod';
import { commandLine, text, variable } from './text.ts';

const image = 'an image without its tag, such as ghcr.io/acme/shop';
const name =
  'a name of at most 40 lowercase letters, ' +
  "digits and hyphens that starts with a letter and doesn't end with a hyphen, such as shop";
const commandText = () => commandLine('npm run test:integration');
const port = 'a port from 1 to 65535';
const places = 'kubernetes, compose or vercel';
const value = 'a text, a number, true or false';

/** The application that uses the stack: what tests, builds and deploys it. */
export const DeployedApp = z
  .strictObject(
    {
      name: text(name)
        .regex(/^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$/, { error: name })
        .optional()
        .meta({
          description: 'Name of its Kubernetes Deployment and container, or of its service in the compose file.',
          default: 'app',
        }),
      image: text(image)
        .regex(/^[a-z0-9][a-z0-9.-]*(:\d+)?(\/[a-z0-9][a-z0-9._-]*)+$/, { error: image })
        .optional()
        .meta({
          description: 'Where its image is pushed to. Default: the package of the repository at ghcr.io.',
          examples: ['ghcr.io/acme/shop'],
        }),
      port: z
        .int({ error: port })
        .min(1, { error: port })
        .max(65_535, { error: port })
        .optional()
        .meta({ description: 'Port of the app in its container.', default: 8080 }),
      health: text('a path such as /health')
        .regex(/^\/[\w./~-]*$/, { error: 'a path such as /health' })
        .optional()
        .meta({
          description: 'Path that answers with 200 when the application works, Redis included.',
          default: '/health',
        }),
      runsOn: z.enum(['kubernetes', 'compose', 'vercel'], { error: places }).optional().meta({
        description:
          'Where it runs in production: in a Kubernetes cluster, on a server with Docker Compose, or at Vercel.',
        default: 'kubernetes',
      }),
      commands: z
        .strictObject(
          {
            unit: commandText()
              .optional()
              .meta({ description: "Runs the unit tests. Default: the project's own test script." }),
            integration: commandText().optional().meta({
              description: "Runs the tests that need Redis. Default: the project's own script for them.",
            }),
            migrate: commandText()
              .optional()
              .meta({
                description: 'Migrates the database. It runs in the new image, before the deployment.',
                examples: ['npm run migrate'],
              }),
          },
          { error: 'a map of commands' },
        )
        .optional()
        .meta({ description: 'How the project is tested and migrated.' }),
      variables: z
        .record(
          variable(),
          z.union([z.string({ error: value }), z.number({ error: value }), z.boolean({ error: value })], {
            error: value,
          }),
          {
            error: 'a map of variables',
          },
        )
        .optional()
        .meta({
          description: "Environment variables for its tests. Don't put secrets here: this file is in git.",
          examples: [{ LOG_LEVEL: 'warn' }],
        }),
    },
    { error: 'a map of settings' },
  )
  .meta({ description: 'The application that uses this Redis, for `rediscue render github-actions` and `env`.' });
export type DeployedAppSettings = z.infer<typeof DeployedApp>;
