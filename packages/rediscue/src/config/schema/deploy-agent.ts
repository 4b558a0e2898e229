import { z } from 'zod';
import { flag, pathText, text } from './text.ts';
import { Notify } from './watch-notify.ts';
import { Schedule } from './watch-schedule.ts';

const image = 'an image with its version, such as registry.example.com/rediscue:0.6.0';
const bucket = 'a bucket without credentials, such as s3://backups/redis';
const size = 'a size such as 20gb';

/** Rediscue itself, beside the rendered stack. */
export const Agent = z
  .strictObject(
    {
      image: text(image)
        .regex(/^[a-z0-9][\w./:-]*(:[\w.-]+|@sha256:[0-9a-f]{64})$/, { error: image })
        .optional()
        .meta({
          description: "The image that you built from Rediscue's Dockerfile. Only systemd needs none.",
          examples: ['registry.example.com/rediscue:0.6.0'],
        }),
      store: pathText(bucket)
        .regex(/^s3:\/\/[^\s@]+$/, { error: bucket })
        .optional()
        .meta({
          description: "A bucket for the backups. Default: the agent's own volume.",
          examples: ['s3://backups/redis'],
        }),
      storage: text(size)
        .regex(/^[1-9]\d*(mb|gb|tb|mi|gi|ti)b?$/i, { error: size })
        .optional()
        .meta({ description: "Size of the agent's volume in Kubernetes.", default: '20gb' }),
      archive: flag().optional().meta({
        description: 'Also run `rediscue archive`, so that you can go back to any point in time.',
        default: false,
      }),
      schedule: Schedule.optional().meta({
        description: 'As `watch.schedule`. Default: back up at 02:00, verify at 03:00, prune at 04:00.',
      }),
      notify: Notify.optional().meta({ description: 'As `watch.notify`: who hears of outages and failed backups.' }),
    },
    { error: 'a map of settings; {} for the defaults' },
  )
  .meta({
    description: 'Run `rediscue watch` beside the stack, with verified backups on a schedule.',
    examples: [{ image: 'registry.example.com/rediscue:0.6.0', archive: true }],
  });
export type AgentSettings = z.infer<typeof Agent>;
