import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hourMs } from '../../../common/time/duration.ts';
import { RedisError } from '../../../redis/index.ts';
import { backupErrors } from '../errors.ts';
import type { Manifest } from '../format/manifest.ts';
import { backupOfSnapshot } from '../format/of-snapshot.ts';
import type { ReadableStore } from '../format/shard-content.ts';
import { isThere } from '../restore/aside.ts';
import { moduleLines } from '../scratch/modules.ts';
import { type AnyScratchServer, prepareScratch } from '../scratch/prepare-scratch.ts';
import { openStore } from '../stores/index.ts';
import { ofScratch } from '../stores/no-room.ts';
import { copyLog } from './copy-log.ts';
import { cutBefore } from './cut-log.ts';
import type { DataFiles } from './data-files.ts';

export interface FilesRequest {
  files: DataFiles;
  /** Leaves out the last command that begins so, and everything after it; null: all counts. */
  beforeCommand: readonly string[] | null;
  /** The server program that loads an append-only file. */
  program: string;
  /** Folder with room for the data. */
  scratch: string;
  onStep: (step: string) => void;
  signal: AbortSignal;
}

/** A backup in a store of its own, which goes when this is disposed of or the process ends. */
export interface FilesBackup extends AsyncDisposable {
  readable: ReadableStore;
  manifest: Manifest;
  /** The append-only file ends within a command or a transaction, which is left out. */
  isCutShort: boolean;
}

const log = 'appendonly.aof';
const logFolder = 'appendonlydir';
const snapshot = 'dump.rdb';
/** A replica that never finds its primary: a primary would write to the log, and drop keys that expired since. */
const configuration = `replicaof 127.0.0.1 0
databases 10000
dbfilename ${snapshot}
save ""
appendonly yes
appendfilename ${log}
aof-load-truncated yes
oom-score-adj absolute
oom-score-adj-values 1000 1000 1000
`;
/** Slower than any disk. */
const loadMs = hourMs;
/** What a server logs for a command of a module that it lacks, and for its data in a snapshot or a RESTORE. */
const lacksModule = /Unknown command '|no matching module|Bad data format/;

/** Makes a backup of what a server would load from these files. Throws `backup/…`. */
export const backupOfFiles = (request: FilesRequest): Promise<FilesBackup> => backupWith('', request);

async function backupWith(modules: string, request: FilesRequest): Promise<FilesBackup> {
  const { files, program, scratch, onStep, signal } = request;
  const server = await prepareScratch(program, scratch, signal);
  try {
    const file = files.kind === 'snapshot' ? files.file : await loaded(server, files.files, modules, request);
    onStep('reading the data');
    const store = await openStore(join(server.folder, 'from-files'), {});
    const manifest = await backupOfSnapshot(
      file,
      files.kind === 'snapshot' ? file : 'the temporary server',
      store,
      signal,
    );
    return {
      readable: { store, decrypt: null },
      manifest,
      isCutShort: files.kind === 'log' && (await server.output()).includes('loaded anyway'),
      [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
    };
  } catch (error) {
    const installed = modules === '' && lacksModule.test(await server.output()) ? await moduleLines(program) : '';
    await server[Symbol.asyncDispose]();
    if (installed !== '') return backupWith(installed, request);
    throw ofScratch(error, scratch);
  }
}

/** Lets a scratch server load a copy of the log, and returns its snapshot. */
async function loaded(
  server: AnyScratchServer,
  files: readonly string[],
  modules: string,
  { beforeCommand, program, onStep, signal }: FilesRequest,
): Promise<string> {
  onStep('reading the append-only file');
  const cut = beforeCommand === null ? null : await cutBefore(files, beforeCommand, signal);
  if (beforeCommand !== null && cut === null)
    throw backupErrors.notInLog({ command: beforeCommand.join(' '), file: files.at(-1) ?? '' });
  const kept = files.slice(0, cut === null ? files.length : cut.file + 1);
  // All versions load one file without a manifest.
  const isOneFile = kept.length === 1;
  const folder = join(server.folder, isOneFile ? '' : logFolder);
  await mkdir(folder, { recursive: true });
  const lines: string[] = [];
  for (const [index, file] of kept.entries()) {
    const isBase = index === 0;
    const name = isBase ? log : `${log}.${index + 1}.incr.aof`;
    await copyLog(file, join(folder, name), cut?.file === index ? cut.offset : Number.POSITIVE_INFINITY, signal);
    lines.push(`file ${name} seq ${index + 1} type ${isBase ? 'b' : 'i'}\n`);
  }
  if (!isOneFile) await writeFile(join(folder, `${log}.manifest`), lines.join(''));
  onStep('loading the append-only file');
  const failed = async (why: string) => backupErrors.notLoadable({ program, why });
  if (!(await server.start(configuration + modules, loadMs)))
    throw await failed((await server.output()).trim().split('\n').at(-1) ?? '');
  if (!isOneFile && 'copyHere' in server) await server.copyHere(log);
  // It has ignored the folder, and begun an empty file.
  if (!isOneFile && (await isThere(join(server.folder, log))))
    throw await failed('an append-only file of several parts needs Redis 7.0');
  // A server starts although a RESTORE in its log has failed.
  if (lacksModule.test(await server.output())) throw backupErrors.moduleMissing({ program, module: 'a module' });
  const reply = await server.call(['SAVE'], loadMs);
  if (reply instanceof RedisError) throw await failed(reply.text);
  if ('copyHere' in server) await server.copyHere(snapshot);
  return join(server.folder, snapshot);
}
