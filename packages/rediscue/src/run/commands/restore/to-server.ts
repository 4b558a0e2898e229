import type { Context } from '../../../common/command/context.ts';
import { errors } from '../../../common/errors/errors.ts';
import { fullerDocument } from '../../../data/backup/catalogue/emptied.ts';
import { total } from '../../../data/backup/format/contents.ts';
import { readDefinitions } from '../../../data/backup/indexes/definitions.ts';
import { readIndexes } from '../../../data/backup/indexes/list.ts';
import { readCurrentData } from '../../../data/backup/restore/current-data.ts';
import { expiredIn } from '../../../data/backup/restore/expired-keys.ts';
import { leftBehindLines } from '../../../data/backup/restore/left-behind.ts';
import { isWrittenTo } from '../../../data/backup/restore/other-writers.ts';
import { previewRestore } from '../../../data/backup/restore/preview.ts';
import { refusedWrites } from '../../../data/backup/restore/refused-writes.ts';
import { shortageOf } from '../../../data/backup/restore/shortage.ts';
import { shortageLines } from '../../../data/backup/restore/shortage-lines.ts';
import { assertWritable } from '../../../data/backup/restore/to-server.ts';
import { assertDiskTakes } from '../../../data/backup/sources/server-disk.ts';
import { mayChangeData } from '../../guard/consent.ts';
import { refuseShortage } from '../../harms/harms.ts';
import { type RestoredWhole, shortfallsOf } from '../../keys/restored-whole.ts';
import { restoreServer } from '../../operations/restore-server.ts';
import type { ServerDocument } from './document.ts';
import type { RestoreRequest, RestoreResult, ServerPlan } from './request.ts';
import type { RestoreSource } from './source.ts';
import { type NamedTarget, performRestore, safetyScratchOf } from './step.ts';

export type ServerRestore = RestoreResult<ServerPlan, RestoredServer, ServerDocument>;
export type RestoredServer = RestoredWhole & { keptAs: string | null };

export async function restoreAllData(
  into: NamedTarget,
  source: RestoreSource,
  request: RestoreRequest,
  context: Context,
): Promise<ServerRestore> {
  const { readable, manifest, fuller } = source;
  const { signal } = context;
  const { target } = into;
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
  if (!request.acceptsDataLoss) await assertDiskTakes(manifest, target, signal);
  const { keys: present, libraries } = await readCurrentData(target, signal);
  const shortage = await shortageOf(target, readable, manifest, signal);
  const isInUse = await isWrittenTo(target, signal);
  const searchIndexes = await readIndexes(target, signal);
  // With --yes nobody reads the plan, and the restore reports both.
  const isPlanRead = request.dryRun || !request.yes;
  const refused = isPlanRead ? await refusedWrites(target, signal) : null;
  const expiredKeys = isPlanRead ? await expiredIn(readable, manifest, signal) : null;
  const isEmpty = present === 0 && libraries === 0;
  const isKept = !isEmpty && !request.noBackup;
  // Data that isn't saved is only replaced by a whole backup.
  const acceptsLosses = isEmpty || isKept;
  const indexes = await readDefinitions(source.extras, manifest, signal);
  const situation = { isFile: 'file' in source.about, takesWrites: refused === null, acceptsLosses, indexes };
  const preview = isPlanRead ? await previewRestore(target, { readable, manifest, signal }, situation) : null;
  const leftBehind = situation.isFile
    ? []
    : await leftBehindLines(target, { readable: source.extras, manifest, signal }, request.pointInTime !== null);
  const kind = 'server';
  const plan: ServerPlan = {
    kind,
    source,
    name,
    isKept,
    shortage,
    present,
    isEmpty,
    isInUse,
    leftBehind,
    refused,
    expiredKeys,
    preview,
  };
  const document = {
    schema: 1 as const,
    id: manifest.id,
    to: name,
    fullerBackup: fullerDocument(fuller),
    isInUse,
    searchIndexes,
    memoryShortage: shortage,
    ...source.about,
  };
  if (request.dryRun) {
    const expected = { replacedKeys: present, expiredKeys, refusedWrites: refused, ...preview };
    return { kind, plan, outcome: 'planned', document: { ...document, restored: false, ...expected } };
  }
  if (!request.acceptsDataLoss) refuseShortage(name, shortage);
  const change = { ...into, waiver: isEmpty || isKept ? null : '--no-backup', as: '--to' };
  if (!(await mayChangeData(plan, change, errors.noConsent({ what: name }), request, context)))
    return { kind, plan, outcome: 'declined' };
  const inUse = isInUse ? [`Warning: programs are writing to ${name}, and will see half the data meanwhile.`] : [];
  if (request.yes) for (const line of [...shortageLines(name, shortage), ...inUse]) request.note?.(`${line}\n`);
  const operation = restoreServer({
    source: source.inJournal,
    name,
    present,
    isEmpty,
    acceptsLosses,
    keys: total(manifest).keys,
    safety: isKept ? await safetyScratchOf(request, context, into.target) : null,
  });
  const done = await performRestore<RestoredServer>(operation, into, source, request, context);
  const {
    keys,
    expired,
    missing,
    isCompared = true,
    keptAs,
    losses = [],
    strayKeys = null,
    savedWrites = [],
  } = done.data;
  const isExact = missing === null && isCompared && losses.length === 0;
  const counts = { keys, expiredKeys: expired, missingKeys: missing ?? 0, isExact };
  const result = {
    restored: true as const,
    ...counts,
    losses,
    strayKeys,
    replacedKeys: present,
    keptAs,
    savedWrites,
    shortfalls: shortfallsOf(done.data),
  };
  return { kind, plan, outcome: 'restored', ...done, document: { ...document, ...result } };
}
