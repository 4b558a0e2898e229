import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { checkRdb } from '../../redis/rdb/index.ts';
import { parseDirectives, plainValues } from '../files/directives.ts';
import type { Layout } from '../layout.ts';

type MemberFiles = Pick<ReturnType<Layout['member']>, 'configuration' | 'data'>;

/** A server's persistence settings, from its redis.conf. */
export interface Persistence {
  /** A log of all writes, occasional snapshots, or nothing. */
  keeps: 'log' | 'snapshot' | 'nothing';
  /** `appendfilename` and `appenddirname`. */
  log: string;
  logFolder: string;
  /** Absolute. */
  snapshot: string;
}

export async function persistenceOf({ configuration, data }: MemberFiles): Promise<Persistence> {
  const directives = parseDirectives(await readFile(configuration, 'utf8').catch(() => ''));
  const valueOfDirective = (name: string) => directives.filter(([each]) => each === name).map(plainValues)[0];
  const saved = valueOfDirective('save')?.trim() === '' ? 'nothing' : 'snapshot';
  return {
    // When the file is gone, it is written again with the defaults.
    keeps: (valueOfDirective('appendonly') ?? 'yes').toLowerCase() === 'yes' ? 'log' : saved,
    log: valueOfDirective('appendfilename') ?? 'appendonly.aof',
    logFolder: join(data, valueOfDirective('appenddirname') ?? 'appendonlydir'),
    snapshot: join(data, valueOfDirective('dbfilename') ?? 'dump.rdb'),
  };
}

/** How much a server has written to its log of writes. */
export interface LogEnd {
  /** Each rewrite of the log gives its files the next number. 0: there is no log. */
  part: number;
  /** The size of the files with that number. They only grow. */
  bytes: number;
}

/** Before 7.0 a log is one file without a number. */
const partOf = (file: string): number => Number(/\.(\d+)\.(?:base|incr)\.(?:rdb|aof)$/.exec(file)?.[1] ?? 1);

export async function logEnd(data: string, persistence: Persistence): Promise<LogEnd> {
  const files = await logFiles(data, persistence);
  const part = Math.max(0, ...files.map(partOf));
  const sizes = await Promise.all(files.filter((file) => partOf(file) === part).map(sizeOf));
  return { part, bytes: sizes.reduce((sum, size) => sum + size, 0) };
}

/** A power failure takes less than this from the end of a log. */
const wholeShare = 0.9;

/** Whether a log has at least its earlier size: nobody removed, truncated or replaced it. */
export const goesOn = (now: LogEnd, before: LogEnd): boolean =>
  now.part > before.part || (now.part === before.part && now.bytes >= before.bytes * wholeShare);

/** Whether a server that starts now would find keys. An unreadable file counts as keys. */
export async function findsKeys(data: string, persistence: Persistence): Promise<boolean> {
  const log = persistence.keeps === 'log' ? await logFiles(data, persistence) : [];
  const files = log.length > 0 ? log : [persistence.snapshot];
  return (await Promise.all(files.map(hasKeys))).includes(true);
}

/** Before 7.0 the log is in the data folder itself. Newer servers take it over from there. */
async function logFiles(data: string, { log, logFolder }: Persistence): Promise<string[]> {
  const isPart = (name: string) => name === log || (name.startsWith(`${log}.`) && /\.(aof|rdb)$/.test(name));
  const found = await Promise.all(
    [data, logFolder].map(async (folder) => (await listed(folder)).filter(isPart).map((name) => join(folder, name))),
  );
  return found.flat();
}

/** An empty snapshot has a header of about a hundred bytes. A larger one contains keys. */
const surelyKeysBytes = 4096;

async function hasKeys(file: string): Promise<boolean> {
  const size = await sizeOf(file);
  if (size === 0) return false;
  return !file.endsWith('.rdb') || size > surelyKeysBytes || (await checkRdb(file)).keys !== 0;
}

const sizeOf = async (file: string): Promise<number> => (await stat(file).catch(() => null))?.size ?? 0;

const listed = (folder: string): Promise<string[]> => readdir(folder).catch(() => []);
