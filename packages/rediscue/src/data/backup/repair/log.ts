import { mkdir, readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import {
  checkAofFile,
  type FileCheck,
  type LogLoss,
  liveParts,
  lossOfLog,
  type ManifestPart,
  type ReadablePart,
  readablePart,
  readManifest,
} from '../../../redis/rdb/index.ts';
import { ownedLike, syncPath } from '../restore/aside.ts';
import { type DataNames, ownerIn } from '../restore/data-folder.ts';
import { manifestOf, replaceManifest } from '../restore/log-manifest.ts';
import { writeRepaired, writeWhole } from './write-repaired.ts';

/** A damaged append-only log, and what can be read of it. */
export interface DamagedLog {
  /** The first file with a fault, below the data folder. */
  file: string;
  kind: 'damaged' | 'missing' | 'manifest';
  /** The parts that stay, in their order. `part` is null for a whole one. */
  kept: { entry: ManifestPart; part: ReadablePart | null }[];
  /** All parts of the manifest; null for a log of one file. */
  before: ManifestPart[] | null;
  keys: number;
  commands: number;
  /** What a repair loses; null if only the manifest is damaged. */
  loss: LogLoss | null;
}

/** Examines the log of a data folder, or of a copy of it. Null if nothing is wrong, or its format is too new. */
export async function examineLog(folder: string, names: DataNames, signal: AbortSignal): Promise<DamagedLog | null> {
  const logFolder = join(folder, names.logFolder);
  const manifest = join(names.logFolder, manifestOf(names.log));
  const text = await readFile(join(folder, manifest), 'utf8').catch(() => null);
  const one: ManifestPart = { name: names.log, sequence: 1, type: 'incremental' };
  const read = text === null ? { parts: [one], problem: null } : readManifest(text);
  const parts = read.problem === null ? read.parts : await partsIn(logFolder, names.log);
  const live = liveParts({ parts, problem: null });
  const kept: DamagedLog['kept'] = [];
  const checks: FileCheck[] = [];
  let fault: Pick<DamagedLog, 'file' | 'kind'> | null = read.problem && { file: manifest, kind: 'manifest' };
  let [keys, commands, isEnded] = [0, 0, false];
  for (const entry of live) {
    const file = text === null ? entry.name : join(names.logFolder, entry.name);
    const path = join(folder, file);
    const isRead: boolean = !isEnded && (await stat(path).catch(() => null)) !== null;
    const part: ReadablePart | null = isRead ? await readablePart(path, 'log', signal) : null;
    if (isRead && part === null) return null;
    if (!part?.isWhole) {
      fault ??= { file, kind: part === null ? 'missing' : 'damaged' };
      const kind = entry.type === 'base' ? 'base' : 'incremental';
      checks.push(await checkAofFile(path, kind, entry === live.at(-1), { signal }));
    }
    // A wrong checksum alone hides nothing of what follows.
    isEnded = part === null || !(part.isWhole || part.isOnlyChecksum);
    if (part === null) continue;
    keys += part.keys;
    commands += part.commands;
    if (part.isWhole || part.keys + part.commands > 0) kept.push({ entry, part: part.isWhole ? null : part });
  }
  signal.throwIfAborted();
  const loss = checks.length === 0 ? null : lossOfLog(checks);
  return fault && { ...fault, kept, before: text === null ? null : parts, keys, commands, loss };
}

/**
 * The parts that a damaged manifest named: one base, and everything since. None if that isn't certain: a server may
 * have been writing a new base.
 */
async function partsIn(logFolder: string, log: string): Promise<ManifestPart[]> {
  const parts = (await readdir(logFolder)).flatMap((name): ManifestPart[] => {
    const [, number, base] = /^\.(\d+)\.(?:(base)\.(?:rdb|aof)|incr\.aof)$/.exec(name.replace(log, '')) ?? [];
    if (number === undefined || !name.startsWith(log)) return [];
    return [{ name, sequence: Number(number), type: base === undefined ? 'incremental' : 'base' }];
  });
  const [first, ...later] = liveParts({ parts, problem: null });
  const isComplete = later.every(({ sequence }, index) => sequence === (later[0]?.sequence ?? 0) + index);
  return first?.type === 'base' && later.every(({ type }) => type !== 'base') && isComplete ? parts : [];
}

/**
 * Writes a log that ends where it can't be read any further. `original` has a copy of the data folder as it was, and is
 * only read: after an interruption this may be called again.
 */
export async function repairLog(
  folder: string,
  original: string,
  names: DataNames,
  signal: AbortSignal,
): Promise<void> {
  const log = await examineLog(original, names, signal);
  if (log === null) return;
  const [first] = log.kept;
  if (log.before === null) {
    if (first?.part) await writeRepaired(join(original, names.log), first.part, join(folder, names.log), signal);
    return;
  }
  const [from, to] = [join(original, names.logFolder), join(folder, names.logFolder)];
  await mkdir(to, { recursive: true });
  let sequence = Math.max(...log.before.map((each) => each.sequence));
  const parts: ManifestPart[] = [];
  for (const { entry, part } of log.kept) {
    if (part === null) {
      // The server goes on writing to the last one: the copy must not grow with it.
      if (entry === log.kept.at(-1)?.entry) await writeWhole(join(from, entry.name), join(to, entry.name));
      parts.push(entry);
      continue;
    }
    sequence += 1;
    // Under a new name: the manifest changes to it in one step.
    const name = `${names.log}.${sequence}.${entry.name.split('.').slice(-2).join('.')}`;
    await writeRepaired(join(from, entry.name), part, join(to, name), signal);
    parts.push({ ...entry, name, sequence });
  }
  await ownedLike(to, await ownerIn(folder, names));
  await replaceManifest(to, names.log, parts, log.before, to);
  await syncPath(folder);
}
