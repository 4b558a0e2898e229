import { z } from 'zod';
import { State } from '../overview/contract.ts';

/** The data of the backups page. */

const time = z.iso.datetime();

const Backup = z.object({
  id: z.string(),
  createdAt: time.nullable(),
  target: z.string().meta({ description: 'Where it came from: a name of rediscue.yaml, or the address.' }),
  restoreTo: z.string().nullable().meta({
    description: 'The same Redis as the target of a runbook; null: it is not watched.',
  }),
  keys: z.string(),
  size: z.string().nullable(),
  state: State.meta({ description: 'unknown: it was never restored for a test.' }),
  says: z.string().meta({ description: 'Whether it was verified, or how much smaller it is than the one before.' }),
  more: z.string().nullable(),
});
export type ShownBackup = z.infer<typeof Backup>;

const Snapshot = z.object({
  instance: z.string(),
  savedAt: time.nullable(),
  says: z.string().meta({ description: 'How old the file is that the server itself writes.' }),
});

const Made = z.object({ at: time, ok: z.boolean(), says: z.string(), next: z.string().nullable() });

const RestorePoints = z.object({
  name: z.string().meta({ description: 'Whose data it is, as in the list of backups.' }),
  target: z.string().meta({ description: 'For its charts.' }),
  restoreTo: Backup.shape.restoreTo,
  any: z.object({ from: time, until: time }).nullable().meta({
    description: 'A restore can go back to any second between these; null: only to a backup.',
  }),
  backups: z.array(z.object({ id: z.string(), at: time })).meta({ description: 'Readable ones, the newest first.' }),
});
export type RestorePoints = z.infer<typeof RestorePoints>;

export const Backups = z
  .object({
    schema: z.literal(1),
    at: time,
    state: State,
    sentence: z.string(),
    lead: z.string().nullable(),
    store: z.string().nullable(),
    missing: z.string().nullable().meta({ description: 'Why the store has no data.' }),
    backups: z.array(Backup).meta({ description: 'Damaged ones, then the newest; at most 200.' }),
    total: z.int(),
    archived: z.array(z.object({ target: z.string(), from: time, until: time })).meta({
      description: 'Between these times, a restore can go back to any second.',
    }),
    points: z.array(RestorePoints).meta({ description: 'To which times each watched server can go back.' }),
    snapshots: z.array(Snapshot),
    makingSince: time.nullable().meta({ description: 'A backup is being made now.' }),
    made: z.array(Made).meta({ description: 'What came of the last ones that were asked for here.' }),
  })
  .meta({ description: 'The backups of the project, and how far back one can go.' });
export type Backups = z.infer<typeof Backups>;
