import { z } from 'zod';
import { DataNames } from '../../../data/backup/restore/data-folder.ts';

/** The files that a stopped server loads at its start. */
export const StartData = z.object({
  /** As this machine names it. */
  folder: z.string(),
  names: DataNames,
  /** The start must load at least so many keys without a TTL. Null: not known. */
  keys: z.number().nullable(),
});
export type StartData = z.infer<typeof StartData>;
