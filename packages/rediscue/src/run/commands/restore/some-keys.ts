import type { Context } from '../../../common/command/context.ts';
import { errors } from '../../../common/errors/errors.ts';
import { backupErrors } from '../../../data/backup/errors.ts';
import { readCurrentData } from '../../../data/backup/restore/current-data.ts';
import { keysLost, type Loss } from '../../../data/backup/restore/losses.ts';
import { previewTransfer } from '../../../data/backup/restore/preview.ts';
import { shortageBeside } from '../../../data/backup/restore/shortage.ts';
import { shortageLines } from '../../../data/backup/restore/shortage-lines.ts';
import { countKeys, isSelected } from '../../../data/backup/restore/some-keys.ts';
import { findStrays, strayDocument } from '../../../data/backup/restore/stray-keys.ts';
import { assertWritable } from '../../../data/backup/restore/to-server.ts';
import { keyPattern } from '../../../redis/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { mayChangeData } from '../../guard/consent.ts';
import { evictionFor, refuseShortage } from '../../harms/harms.ts';
import type { LateWritesReport } from '../../keys/late-writes.ts';
import { restoreKeysStep } from '../../operations/restore-keys.ts';
import type { KeysDocument } from './document.ts';
import type { KeysPlan, RestoreRequest, RestoreResult, SomeKeys } from './request.ts';
import type { RestoreSource } from './source.ts';
import { type NamedTarget, performRestore, safetyScratchOf } from './step.ts';

export type KeysRestore = RestoreResult<KeysPlan, RestoredKeys, KeysDocument>;

export interface RestoredKeys {
  keys: number;
  /** Keys that existed, and stayed as they were. */
  left: number;
  losses: Loss[];
  keptAs: string | null;
  /** Absent if that backup has all that was replaced. */
  lateWrites?: LateWritesReport;
}

/** The name of a target, or of a stack's folder, says nothing about a database. */
const hasTypedDatabase = (named: string): boolean =>
  /:\/\/|:\d+\/\d+$/.test(named) &&
  parseTarget(named, { kind: 'argument', name: null, place: null }).fact.database !== null;

export async function restoreSomeKeys(
  to: NamedTarget,
  source: RestoreSource,
  given: SomeKeys,
  request: RestoreRequest,
  context: Context,
): Promise<KeysRestore> {
  const { readable, manifest, title } = source;
  const { signal } = context;
  const { target } = to;
  const { patterns, prefix, overwrite } = given;
  const { name, database } = target.fact;
  // Most URLs end in database 0, and mean no more than the server. Beside one --db, a typed one means that database.
  const into = database || (given.databases.length === 1 && hasTypedDatabase(to.named) ? database : null);
  if (into !== null && given.databases.length !== 1) {
    const chosen = given.databases.length === 0 ? 'keys of all databases' : 'several --db';
    throw errors.conflictingOptions({
      options: `database ${into} in --to and ${chosen}`,
      why:
        'Only one database can be restored into another. ' +
        `Name it, such as --db ${into}, or remove ${into} from the URL.`,
    });
  }
  const selection = {
    patterns: patterns.map(keyPattern),
    databases: given.databases,
    prefix: prefix === null ? null : Buffer.from(prefix),
    into,
  };
  await assertWritable(target, signal);
  const isKept = overwrite && !request.noBackup && (await readCurrentData(target, signal)).keys !== 0;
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
    schema: 1 as const,
    id: manifest.id,
    to: name,
    selected: count,
    leftOut: leftOut.map(({ count: keys, why }) => ({ keys, why })),
    losses,
    strayKeys,
    memoryShortage: shortage,
    ...source.about,
  };
  const kind = 'keys';
  const isWaived = overwrite && request.noBackup === true;
  const plan: KeysPlan = {
    kind,
    source,
    name,
    isKept,
    shortage,
    keys: count - lost,
    chosen: given,
    into,
    overwrite,
    isWaived,
    losses,
    strayKeys,
  };
  if (request.dryRun) return { kind, plan, outcome: 'planned', document: { ...document, restored: false } };
  // A full cache evicts for every write anyway.
  if (!request.acceptsDataLoss) {
    const isRoutine = (await evictionFor(bytes, { target, signal })) === null && shortage?.policy !== 'noeviction';
    if (!isRoutine) refuseShortage(name, shortage);
  }
  const change = { ...to, waiver: isWaived ? '--no-backup' : null, as: '--to' };
  if (!(await mayChangeData(plan, change, errors.noConsent({ what: name }), request, context)))
    return { kind, plan, outcome: 'declined' };
  if (request.yes) for (const line of shortageLines(name, shortage)) request.note?.(`${line}\n`);
  const operation = restoreKeysStep({
    source: source.inJournal,
    name,
    // An empty server gets no copy, so what the app writes from now on has to stay.
    overwrite: isKept || isWaived,
    keys: count - lost,
    found: [...databases],
    patterns,
    databases: given.databases,
    prefix,
    into,
    safety: isKept ? await safetyScratchOf(request, context, to.target) : null,
  });
  const done = await performRestore<RestoredKeys>(operation, to, source, request, context);
  const result = { restored: true as const, ...done.data };
  return { kind, plan, outcome: 'restored', ...done, document: { ...document, ...result } };
}
