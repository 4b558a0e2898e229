import { z } from 'zod';

const time = z.iso.datetime();
/** Null means unknown, never zero. */
const count = z.number().nullable();

const Line = z.object({
  command: z.string(),
  keys: z.string().nullable().meta({ description: 'A key or a pattern. Null: none was seen, as without a sample.' }),
  client: z.string().nullable().meta({ description: 'Null: no connection was seen to send this command.' }),
  timeShare: count.meta({ description: 'Its part of the time of all commands, from 0 to 1.' }),
  callsPerSecond: z.number(),
  failedShare: z.number().optional().meta({ description: 'The part of its calls that was refused or failed, if any.' }),
  microsPerCall: count,
  bytesOutPerSecond: count,
  isEstimated: z.boolean().meta({ description: "The command's measured total was divided among several lines." }),
  onset: z.string().nullable().meta({ description: '`new since` or `up tenfold since`, with a time in ISO 8601.' }),
});

const Window = z.object({
  from: time,
  until: time,
  callsPerSecond: count,
  runningShare: count.meta({ description: 'For how much of this time a command ran, from 0 to 1.' }),
  top: z.string().nullable().meta({ description: 'Its most expensive line.' }),
  isSample: z.boolean().meta({ description: 'MONITOR ran for a moment, because an alert opened.' }),
});

const Queue = z.object({
  name: z.string(),
  library: z.string(),
  waiting: count,
  active: count,
  failed: count,
  oldestSeconds: count,
  inPerSecond: count,
  outPerSecond: count,
  workers: count,
  isPaused: z.boolean().nullable(),
  problem: z.string().nullable(),
});

export const ServerTraffic = z
  .object({
    schema: z.literal(1),
    instance: z.string().nullable().meta({ description: 'Null: no server is watched yet.' }),
    servers: z.array(z.string()).meta({ description: 'All that can be chosen, primaries first.' }),
    sentence: z.string(),
    shown: Window.nullable().meta({ description: 'The window of `lines`. Null: none was recorded for that time.' }),
    lines: z.array(Line).meta({ description: 'The most expensive first, at most 20.' }),
    windows: z.array(Window).meta({ description: 'Those around it, the newest first.' }),
    queuesAt: time.nullable().meta({ description: 'When the queues were last read, whichever window is shown.' }),
    queues: z.array(Queue),
  })
  .meta({ description: 'Which commands and clients took the time of a server in one minute, and its queues.' });
export type ServerTraffic = z.infer<typeof ServerTraffic>;
