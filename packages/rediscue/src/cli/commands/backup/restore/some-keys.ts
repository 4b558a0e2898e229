import { errors } from '../../../../common/errors.ts';
import { jsonText } from '../../../../common/json-text.ts';
import { plural } from '../../../../common/text/layout.ts';
import { backupErrors } from '../../../../data/backup/errors.ts';
import { readCurrentData } from '../../../../data/backup/restore/current-data.ts';
import { keysLost, type Loss, lossLines } from '../../../../data/backup/restore/losses.ts';
import { previewTransfer } from '../../../../data/backup/restore/preview.ts';
import { shortageBeside } from '../../../../data/backup/restore/shortage.ts';
import { countKeys, isSelected, type Selection } from '../../../../data/backup/restore/some-keys.ts';
import { findStrays, strayDocument, strayLines } from '../../../../data/backup/restore/stray-keys.ts';
import { assertWritable } from '../../../../data/backup/restore/to-server.ts';
import { keyPattern } from '../../../../redis/index.ts';
import type { Target } from '../../../../redis/target/index.ts';
import { dropRebuilt } from '../../../../run/backup-source.ts';
import { mayChangeData } from '../../../../run/consent.ts';
import { evictionFor, refuseShortage } from '../../../../run/guard/harms.ts';
import { restoreKeysStep } from '../../../../run/operations/restore-keys.ts';
import { performStep } from '../../../../run/single-step.ts';
import type { Outcome, World } from '../../../command.ts';
import { withVerdict } from '../../../run/guarded.ts';
import { hideNewStore } from '../hide-new-store.ts';
import { safetyScratchOf } from '../scratch.ts';
import type { RestoreCall } from './options.ts';
import { shortageLines } from './shortage-lines.ts';
import { keepRebuilt, type RestoreSource } from './source.ts';
import { undoLine } from './undo-line.ts';

/** The keys that the options name; null where everything is restored. */
export function selectionOf({
  keys,
  db,
  'to-prefix': prefix,
  overwrite,
  dir,
}: RestoreCall['options']): Selection | null {
  if ((keys.length === 0 && prefix !== undefined) || (keys.length === 0 && db.length === 0 && overwrite))
    throw errors.missingArgument({
      name: '--keys PATTERN',
      command: 'backup restore',
      example: "rediscue backup restore latest --keys 'cart:*' --to redis://127.0.0.1",
    });
  if (keys.length === 0 && db.length === 0) return null;
  if (dir !== undefined)
    throw errors.conflictingOptions({
      options: '--dir and --keys or --db',
      why: 'Single keys can only be restored to a running server. Use --to.',
    });
  const wrong = db.find((each) => !/^\d{1,9}$/.test(each));
  if (wrong !== undefined)
    throw errors.badValue({ option: '--db', value: wrong, right: 'Use the number of a database, such as 0.' });
  return {
    patterns: keys.map(keyPattern),
    databases: db.map(Number),
    prefix: prefix === undefined ? null : Buffer.from(prefix),
    into: null,
  };
}

export async function runRestoreKeys(
  target: Target,
  source: RestoreSource,
  given: Selection,
  { options }: RestoreCall,
  world: World,
): Promise<Outcome> {
  const { readable, manifest, title, store } = source;
  const { signal } = world;
  const { name, database } = target.fact;
  // Most URLs end in database 0, and mean no more than the server.
  const into = database || null;
  if (into !== null && given.databases.length !== 1)
    throw errors.conflictingOptions({
      options: `database ${into} in --to and ${given.databases.length === 0 ? 'keys of all databases' : 'several --db'}`,
      why: `Only one database can be restored into another. Name it, such as --db ${into}, or remove ${into} from the URL.`,
    });
  const selection = { ...given, into };
  await assertWritable(target, signal);
  const { overwrite } = options;
  const isKept = overwrite && !options['no-backup'] && (await readCurrentData(target, signal)).keys !== 0;
  const { count, databases, bytes, samples } = await countKeys(readable, manifest, selection, signal);
  if (count === 0) throw backupErrors.noSuchKeys({ what: title });
  await assertWritable(target, signal, databases);
  const { losses } = await previewTransfer(target, {
    readable,
    manifest,
    signal,
    samples,
    only: isSelected(selection),
  });
  const leftOut = losses.filter(({ what }) => what === 'keys');
  const lost = keysLost(losses);
  if (lost === count && leftOut[0]) throw backupErrors.notTaken({ server: name, reply: leftOut[0].why });
  const strayKeys = strayDocument(await findStrays(readable, manifest, signal));
  const shortage = await shortageBeside(target, bytes, signal);
  const document = {
    ...{ schema: 1, id: manifest.id, to: name, selected: count },
    leftOut: leftOut.map(({ count: keys, why }) => ({ keys, why })),
    losses,
    strayKeys,
    memoryShortage: shortage,
    ...source.about,
  };
  const plan = [
    `This restores ${plural(count - lost, 'key')} to ${name}${into === null ? '' : `, database ${into}`}, from ` +
      `${title}. ${overwrite ? 'It replaces keys that exist.' : 'Keys that exist stay as they are.'}`,
    ...(overwrite && options['no-backup'] ? ['Their current values are not saved first: they will be lost.'] : []),
    ...(isKept ? [`A verified copy of the current data is saved first, in ${store.address}.`] : []),
    ...lossLines(name, losses),
    ...strayLines(strayKeys),
    ...shortageLines(name, shortage),
    ...source.notes,
  ].join('\n');
  if (options['dry-run'])
    return {
      status: 0,
      stdout: options.json ? jsonText({ ...document, restored: false }) : `${plan}\nNothing was changed.\n`,
    };
  // A full cache evicts for every write anyway.
  const isRoutine =
    shortage !== null && shortage.policy !== 'noeviction' && (await evictionFor(bytes, { target, signal })) === null;
  if (!options['accept-data-loss'] && !isRoutine) refuseShortage(name, shortage);
  const waiver = overwrite && options['no-backup'] ? '--no-backup' : null;
  const asking = { yes: options.yes, target: options.to, waiver, as: '--to' };
  if (
    !(await mayChangeData(
      `${plan}\n\nRestore these keys now?`,
      target,
      asking,
      errors.noConsent({ what: name }),
      world,
    ))
  )
    return { status: 0, stdout: 'Nothing was changed.\n' };
  if (options.yes) for (const line of shortageLines(name, shortage)) world.note(`${line}\n`);
  const operation = restoreKeysStep({
    ...{ source: source.inJournal, name, overwrite, keys: count - lost, found: [...databases] },
    ...{ patterns: options.keys, databases: options.db.map(Number), prefix: options['to-prefix'] ?? null, into },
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
  const restored = data as { keys: number; left: number; losses: Loss[]; keptAs: string | null };
  const { keys, left, keptAs: kept } = restored;
  const status = restored.losses.length === 0 ? 0 : 1;
  if (options.json)
    return withVerdict(
      {
        status,
        stdout: jsonText({ ...document, restored: true, keys, left, losses: restored.losses, keptAs: kept }),
      },
      verdict,
      true,
    );
  const lines = [
    `Restored ${plural(keys, 'key')} to ${name}, from ${title}.`,
    ...lossLines(name, restored.losses),
    ...strayLines(strayKeys),
    ...(left === 0
      ? []
      : [`${plural(left, 'key')} already existed and didn't change. To replace them, add --overwrite.`]),
    ...(kept === null ? [] : [`The old data is in backup ${kept}.`]),
    ...source.notes,
    ...undoLine(id, operation),
  ];
  return withVerdict({ status, stdout: `${lines.join('\n')}\n` }, verdict);
}
