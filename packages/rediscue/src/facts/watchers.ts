import { z } from 'zod';

/** The Sentinels that are connected to a replica which a target names. Asked only if it refuses writes. */
export const WatchersFact = z.object({
  /** As they announce themselves. Empty if they weren't heard. */
  sentinels: z.array(z.string()),
  primaryName: z.string().nullable(),
});
