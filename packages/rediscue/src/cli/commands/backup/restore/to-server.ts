import { errors } from '../../../../common/errors.ts';
import { jsonText } from '../../../../common/json-text.ts';
import { plural } from '../../../../common/text/layout.ts';
import { readCurrentData } from '../../../../data/backup/restore/current-data.ts';
import { expiredIn } from '../../../../data/backup/restore/expired-keys.ts';
import { lossLines } from '../../../../data/backup/restore/losses.ts';
import { isWrittenTo } from '../../../../data/backup/restore/other-writers.ts';
import { previewLines, previewRestore } from '../../../../data/backup/restore/preview.ts';
import { type RefusedWrites, refusedWrites } from '../../../../data/backup/restore/refused-writes.ts';
import { shortageOf } from '../../../../data/backup/restore/shortage.ts';
import { strayLines } from '../../../../data/backup/restore/stray-keys.ts';
import { assertWritable, type RestoredData } from '../../../../data/backup/restore/to-server.ts';
import { total } from '../../../../data/backup/total.ts';
import type { Target } from '../../../../redis/target/index.ts';
import { dropRebuilt } from '../../../../run/backup-source.ts';
import { mayChangeData } from '../../../../run/consent.ts';
import { refuseShortage } from '../../../../run/guard/harms.ts';
import { restoreServer } from '../../../../run/operations/restore-server.ts';
import { performStep } from '../../../../run/single-step.ts';
import type { Outcome, World } from '../../../command.ts';
import { withVerdict } from '../../../run/guarded.ts';
import { fullerDocument, fullerLines } from '../fuller.ts';
import { hideNewStore } from '../hide-new-store.ts';
import { safetyScratchOf } from '../scratch.ts';
import type { RestoreCall } from './options.ts';
import { shortageLines } from './shortage-lines.ts';
import { keepRebuilt, type RestoreSource } from './source.ts';
import { undoLine } from './undo-line.ts';

export async function runRestoreToServer(
  target: Target,
  source: RestoreSource,
  { options }: RestoreCall,
  world: World,
): Promise<Outcome> {
  const { readable, manifest, title, fuller, store } = source;
  const { signal } = world;
  const { name, database } = target.fact;
  // Most URLs end in database 0, and mean no more than the server.
  if (database)
    throw errors.conflictingOptions({
      options: `database ${database} in --to and a whole backup`,
      why:
        `All databases would be replaced. To restore only this one, use --db ${database}. To restore all, remove ` +
        'it from the URL.',
    });
  const databases = manifest.shards.flatMap((shard) => shard.databases.map((each) => each.database));
  await assertWritable(target, signal, databases);
  const { keys: present, libraries } = await readCurrentData(target, signal);
  const shortage = await shortageOf(target, readable, manifest, signal);
  const isInUse = await isWrittenTo(target, signal);
  // With --yes nobody reads the plan, and the restore reports both.
  const isPlanRead = options['dry-run'] || !options.yes;
  const refused = isPlanRead ? await refusedWrites(target, signal) : null;
  const expiredNow = isPlanRead ? await expiredIn(readable, manifest, signal) : null;
  const isEmpty = present === 0 && libraries === 0;
  const isKept = !isEmpty && !options['no-backup'];
  // Data that isn't saved is only replaced by a whole backup.
  const acceptsLosses = isEmpty || isKept;
  const situation = { isFile: 'file' in source.about, takesWrites: refused === null, acceptsLosses };
  const preview = isPlanRead ? await previewRestore(target, { readable, manifest, signal }, situation) : null;
  const plan = [
    isEmpty
      ? `${name} is empty. This restores ${plural(total(manifest).keys, 'key')} from ${title}.`
      : `This replaces everything in ${name} ` +
        `(${present === null ? 'unknown number of keys' : plural(present, 'key')}) with ` +
        `${plural(total(manifest).keys, 'key')} from ${title}.`,
    expiredNow
      ? `${plural(expiredNow, 'key')} of the backup ${expiredNow === 1 ? 'has' : 'have'} expired since then, so you ` +
        `get ${plural(total(manifest).keys - expiredNow, 'key')}.`
      : '',
    ...previewLines(name, preview),
    isKept ? `A verified copy of the current data is saved first, in ${store.address}.` : '',
    isEmpty || isKept ? '' : 'The current data is not saved first: it will be lost.',
    refused === null ? '' : refusedLine(refused),
    ...shortageLines(name, shortage),
    ...source.notes,
    ...fullerLines(manifest, fuller),
    isInUse
      ? "Programs are writing to it now. Stop them first: they would see half the data. If you can't, add --keys '*': " +
        'that only adds the keys that are missing.'
      : 'Stop your apps first. They would see half the data, and their writes would mix with the restore.',
  ]
    .filter(Boolean)
    .join('\n');
  const document = {
    schema: 1,
    id: manifest.id,
    to: name,
    fullerBackup: fullerDocument(fuller),
    isInUse,
    memoryShortage: shortage,
    ...source.about,
  };
  if (options['dry-run'])
    return {
      status: 0,
      stdout: options.json
        ? jsonText({
            ...document,
            restored: false,
            replacedKeys: present,
            expiredKeys: expiredNow,
            refusedWrites: refused,
            ...preview,
          })
        : `${plan}\nNothing was changed.\n`,
    };
  if (!options['accept-data-loss']) refuseShortage(name, shortage);
  if (
    !(await mayChangeData(
      `${plan}\n\n${isEmpty ? 'Restore it now?' : 'Replace all data now?'}`,
      target,
      { yes: options.yes, target: options.to, waiver: isEmpty || isKept ? null : '--no-backup', as: '--to' },
      errors.noConsent({ what: name }),
      world,
    ))
  )
    return { status: 0, stdout: 'Nothing was changed.\n' };
  if (options.yes) for (const line of shortageLines(name, shortage)) world.note(`${line}\n`);
  const operation = restoreServer({
    ...{ source: source.inJournal, name, present, isEmpty, acceptsLosses, keys: total(manifest).keys },
    safety: isKept ? await safetyScratchOf(options, world) : null,
  });
  const hide = hideNewStore(store, world);
  const { id, data, verdict } = await performStep(
    {
      ...{ runbook: 'restore-backup', operation, target, named: options.to },
      acceptsDataLoss: options['accept-data-loss'],
      prepare: (folder) => keepRebuilt(source, folder),
      tidy: dropRebuilt,
    },
    world,
  ).finally(hide);
  const restored = data as unknown as RestoredData & { keptAs: string | null };
  const { keys, expired, missing, isCompared = true, keptAs: kept, losses = [], strayKeys = null } = restored;
  const status = losses.length === 0 ? 0 : 1;
  if (options.json) {
    const isExact = missing === null && isCompared && status === 0;
    const counts = { keys, expiredKeys: expired, missingKeys: missing ?? 0, isExact };
    return withVerdict(
      {
        status,
        stdout: jsonText({
          ...document,
          restored: true,
          ...counts,
          losses,
          strayKeys,
          replacedKeys: present,
          keptAs: kept,
        }),
      },
      verdict,
      true,
    );
  }
  const lines = [
    `Restored ${plural(keys, 'key')} to ${name}. ${proofText(restored)}`,
    ...lossLines(name, losses),
    ...strayLines(strayKeys),
    `The data is from ${title}.`,
    ...(expired === 0 ? [] : [`${plural(expired, 'key')} of the backup had expired since then.`]),
    ...(missing ? [`These programs have deleted ${plural(missing, 'key')} of the backup again.`] : []),
    ...(kept === null ? [] : [`The old data is in backup ${kept}.`]),
    ...undoLine(id, operation),
    ...source.notes,
    ...fullerLines(manifest, fuller),
  ];
  return withVerdict({ status, stdout: `${lines.join('\n')}\n` }, verdict);
}

function proofText({ missing, isCompared = true, isUnreadable, losses }: RestoredData): string {
  if (missing !== null) return 'Programs were writing to it, so some data differs from the backup.';
  if (isUnreadable)
    return "It accepted every write. Nothing was compared: it has no replication, and won't DUMP all keys.";
  if (!isCompared) return "Values of modules couldn't be compared. All other data matches the backup.";
  return losses
    ? 'The restore is incomplete. Apart from the following, all data matches the backup.'
    : 'All data matches the backup.';
}

const refusedLine = ({ server, why }: RefusedWrites): string =>
  `Warning: ${server} refuses all writes, so the restore will fail. ` +
  (why === 'too-few-replicas'
    ? 'It has fewer replicas than `min-replicas-to-write`. Start them, or set it to 0 for the restore.'
    : "It can't save its data. `rediscue diagnose` says why.");
