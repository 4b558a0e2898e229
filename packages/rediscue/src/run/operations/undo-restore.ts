import { isRediscueError } from '../../common/errors/errors.ts';
import { isSystemError } from '../../common/errors/system-error.ts';
import { plural } from '../../common/text/plural.ts';
import { addKey, type KeyName, type NamedKeys, namesText } from '../../data/backup/restore/key-names.ts';
import type { LateWrites } from '../../data/backup/restore/overwriter.ts';
import { listNames, type RestoredName } from '../../data/backup/restore/restored-names.ts';
import { restoreKeys, type Selection } from '../../data/backup/restore/some-keys.ts';
import {
  deleteNames,
  deleteUnchanged,
  type KeyCommand,
  overwriteKeys,
  unchangedOf,
} from '../../data/backup/restore/take-back.ts';
import { nameOf } from '../../data/keys/load/commands.ts';
import { RedisError } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { openBackup } from '../keys/backup-source.ts';
import {
  lateWritesFailure,
  lateWritesNotes,
  openLateWrites,
  readLateWrites,
  reportLateWrites,
  settleLateWrites,
} from '../keys/late-writes.ts';
import { idOf, RestoredKeys, type SentKey } from '../keys/restored.ts';
import { announceIn, type CopyPlace, saveBeforeUndo } from '../keys/safety-copies.ts';
import type { Result } from '../plan/operation.ts';
import type { Tools } from '../servers/tools.ts';

type Restore = CopyPlace & {
  selection: Selection;
  /** The databases that its keys are in. */
  found: readonly number[];
  overwrite: boolean;
  /** The backup of the data from before it. */
  keptAs: string | null;
};

/** Takes back what a restore of some keys has written. What the app wrote stays, or is in a backup. */
export async function undoRestore(input: Restore, tools: Tools): Promise<Result> {
  const { overwrite, safety } = input;
  const { newer, uncertain } = await readLateWrites(tools);
  const sent = await sentKeys(input, tools);
  // The app may have created or deleted a key between the plan and its replacement.
  for (const key of newer.size > 0 ? sent : []) {
    const command = newer.get(idOf(key))?.command;
    if (command) key.isThere = nameOf(command) === 'RESTORE';
  }
  const { since = null, earlier = '' } = safety === null ? {} : await saveBeforeUndo(input, 'some', tools);
  await using _ = await announceIn(input.source, tools);
  await using late = since === null ? null : await openLateWrites('undo', since, input, tools);
  // Without --overwrite, a server takes only keys that it doesn't have at that moment.
  const added = sent.filter(({ isThere, isSure }) => !isThere || (isSure && !overwrite));
  const mayLose = ({ isSure }: SentKey) => isSure && (since !== null || tools.acceptsDataLoss);
  const { deleted, changed } = await deleteUnchanged(
    added.filter((key) => !mayLose(key)),
    tools,
  );
  const count = deleted + (await deleteNames(added.filter(mayLose), tools, late));
  const replaced = overwrite ? sent.filter(({ isThere }) => isThere) : [];
  const back = replaced.length === 0 ? null : await putBack(replaced, { ...input, newer, late }, tools);
  const gone = added.filter((key) => key.isSure && newer.has(idOf(key))).length;
  const asBefore = back?.text && uncertain.length === 0 ? ' as they were' : '';
  const lateWrites = await settleLateWrites('undo', { id: since, late }, input, tools);
  const sentences = [
    `${plural(count, 'key')} deleted again${back?.text ?? ''}${asBefore}`,
    gone > 0 && `Backup ${input.keptAs} has ${plural(gone, 'key')} that the restore found deleted, expired or evicted`,
    since && `The data from before this undo is in backup ${since}`,
    ...lateWritesNotes(lateWrites),
  ];
  const failures = [
    staying([...changed, ...(back?.changed ?? [])]),
    back?.failure,
    lateWritesFailure(lateWrites),
    await uncertainty(uncertain, input, tools),
  ];
  return {
    text: sentences.filter(Boolean).join('. ') + earlier,
    failure: failures.filter(Boolean).join('. ') || null,
  };
}

/** What the step has written, or may have. For a run of 0.2.0, only the values in its backup can show that. */
async function sentKeys(input: Restore, tools: Tools): Promise<SentKey[]> {
  const list = new RestoredKeys(tools.folder);
  const sent = await list.sent();
  if (list.hasWrites) return sent;
  const backup = await openBackup(input.source, tools).catch(missing);
  const request = { ...tools, selection: input.selection, databases: new Set(input.found) };
  const known = backup && (await withValues(sent, { ...request, ...backup }).catch(missing));
  if (known !== null) return known;
  if (tools.acceptsDataLoss) return sent.map((key) => ({ ...key, isSure: true }));
  throw runErrors.notPossible({
    why:
      "this run doesn't say which keys it wrote, and they can't be compared with its backup. " +
      'To undo it for all keys of its plan, even those that your app has written since, add --accept-data-loss',
    instead: null,
  });
}

function missing(error: unknown): null {
  if (isRediscueError(error) || isSystemError(error)) return null;
  throw error;
}

/** These keys with the digests that they have in a backup. */
async function withValues(keys: readonly SentKey[], request: Parameters<typeof listNames>[0]): Promise<SentKey[]> {
  const values = new Map<string, Pick<RestoredName, 'digest' | 'bytes'>>();
  await listNames(request, (names) => {
    for (const { digest, bytes, ...name } of names) values.set(idOf(name), { digest, bytes });
  });
  return keys.map((key) => ({ ...key, digest: null, ...values.get(idOf(key)) }));
}

/** Restores the old values of overwritten keys. `changed`: keys that it may never have written, with a third value. */
async function putBack(
  replaced: readonly SentKey[],
  { source, keptAs, newer, late }: Restore & { newer: Map<string, KeyCommand>; late: LateWrites | null },
  tools: Tools,
): Promise<Result & { changed: readonly RestoredName[] }> {
  if (keptAs === null || late === null)
    return { text: '', failure: `the old values of ${plural(replaced.length, 'key')} were not saved`, changed: [] };
  const backup = await openBackup({ ...source, id: keptAs, isRebuilt: false }, tools);
  const arrived = new Set(
    await unchangedOf(
      replaced.filter(({ isSure }) => !isSure),
      tools,
    ),
  );
  const written = replaced.filter((key) => key.isSure || arrived.has(key));
  const others = replaced.filter((key) => !key.isSure && !arrived.has(key));
  const newest = written.flatMap((key) => newer.get(idOf(key)) ?? []);
  const back = new Set<string>();
  let refusal: string | null = null;
  await overwriteKeys(newest, tools, late, (name, reply) => {
    if (reply instanceof RedisError) refusal ??= reply.text;
    else back.add(idOf(name));
  });
  let restored = back.size;
  const fromBackup = written.filter((key) => !back.has(idOf(key)));
  for (const [db, some] of Map.groupBy(fromBackup, (each) => each.db)) {
    const request = { ...backup, ...exactly(db, some), overwrite: true, late, onProgress: () => undefined };
    restored += (await restoreKeys({ ...tools, ...request })).keys;
  }
  const changed: RestoredName[] = [];
  for (const [db, some] of Map.groupBy(others, (each) => each.db)) {
    const old = await withValues(some, { ...tools, ...backup, ...exactly(db, some) });
    const asBefore = new Set(await unchangedOf(old, tools));
    for (const key of old) if (!asBefore.has(key)) changed.push(key);
  }
  const left = written.length - restored;
  const failures = [
    left > 0 && `${plural(left, 'key')} not restored: the old value has expired, or was not saved`,
    refusal && `The last writes to ${plural(newest.length - back.size, 'key')} were not restored: ${refusal}`,
  ];
  return {
    text: `, and ${restored} restored`,
    failure: failures.filter(Boolean).join('. ') || null,
    changed,
  };
}

function exactly(db: number, keys: readonly RestoredName[]): { selection: Selection; databases: Set<number> } {
  const wanted = new Set(keys.map(({ key }) => key.toString('latin1')));
  const pattern = { matches: (key: Buffer) => wanted.has(key.toString('latin1')), prefix: Buffer.alloc(0) };
  return { selection: { patterns: [pattern], databases: [db], prefix: null, into: null }, databases: new Set([db]) };
}

function namesOf(keys: readonly KeyName[]): string {
  const named: NamedKeys = { count: 0, names: [] };
  for (const key of keys) addKey(named, key);
  return namesText(named);
}

async function uncertainty(keys: readonly KeyName[], { keptAs }: Restore, tools: Tools): Promise<string | null> {
  if (keys.length === 0) return null;
  const { files } = await reportLateWrites('do', null, tools);
  return (
    `Check ${plural(keys.length, 'key')} that changed during the interruption: ${namesOf(keys)}. ` +
    "Each has your app's last write now, which may be based on restored data. " +
    'A key that was missing has its old value. ' +
    `The older data is in ${[`backup ${keptAs}`, ...files].join(' and ')}`
  );
}

function staying(keys: readonly RestoredName[]): string | null {
  if (keys.length === 0) return null;
  const stay = keys.length === 1 ? 'stays as it is' : 'stay as they are';
  return `${plural(keys.length, 'key')} changed since, and ${stay}: ${namesOf(keys)}`;
}
