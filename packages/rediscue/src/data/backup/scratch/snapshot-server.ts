import { rename, stat, unlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  type Command,
  ConnectionLost,
  parseInfo,
  parseKeyspace,
  RedisError,
  type Reply,
} from '../../../redis/index.ts';
import { missingModuleType, moduleWith } from '../../../redis/rdb/index.ts';
import { backupErrors } from '../errors.ts';
import { moduleLines } from './modules.ts';
import { whyOtherSnapshot } from './other-format.ts';
import { type AnyScratchServer, prepareScratch } from './prepare-scratch.ts';

const snapshotName = 'dump.rdb';

/**
 * A replica that never finds its primary: a primary would drop what has expired since the backup, where a replica keeps
 * every key as it was saved. Where memory is short, the system ends this server before any other. A script may
 * take long: it deletes the keys of slots that have moved.
 */
const configuration = (databases: number) => `replicaof 127.0.0.1 0
databases ${databases}
dbfilename ${snapshotName}
save ""
appendonly no
rdbcompression no
rdbchecksum no
lua-time-limit 86400000
oom-score-adj absolute
oom-score-adj-values 1000 1000 1000
`;

const answerMs = 10_000;
/** Slower than any disk: a server that loads or saves for longer than this hangs. */
const slowestBytesPerMs = 1024;
const limitFor = (bytes: number): number => answerMs + bytes / slowestBytesPerMs;

/** A scratch server that holds what a snapshot does. Its end takes the files along. */
export class SnapshotServer implements AsyncDisposable {
  readonly #program: string;
  readonly #signal: AbortSignal;
  #server: AnyScratchServer;
  #limitMs = 0;

  private constructor(program: string, server: AnyScratchServer, signal: AbortSignal) {
    this.#program = program;
    this.#server = server;
    this.#signal = signal;
  }

  /** Makes its folder, below `parent`. */
  static async prepare(program: string, parent: string, signal: AbortSignal): Promise<SnapshotServer> {
    return new SnapshotServer(program, await prepareScratch(program, parent, signal), signal);
  }

  /** The path to which the snapshot must be written before the server starts. */
  get snapshotFile(): string {
    return join(this.folder, snapshotName);
  }

  /** Its own folder, which goes when it is disposed of or this process ends. */
  get folder(): string {
    return this.#server.folder;
  }

  /**
   * Starts it and waits until it has loaded the snapshot, with the modules that it needs. Throws `backup/not-loadable`
   * and `backup/module-missing`. `modules`: lines that load modules in any case.
   */
  async load(databases: number, modules = ''): Promise<void> {
    const { size } = await stat(this.snapshotFile);
    this.#limitMs = limitFor(size);
    if (!(await this.#server.start(configuration(databases) + modules, this.#limitMs))) {
      const output = await this.#server.output();
      const missing = missingModuleType.exec(output)?.[1] ?? null;
      const other = refusesFormat.test(output) ? await whyOtherSnapshot(this.snapshotFile) : null;
      if (missing === null) throw this.#notLoadable(other ?? lastWords(output));
      if (!(await this.#startWithModules(configuration(databases))))
        throw backupErrors.moduleMissing({ program: this.#program, module: moduleWith(missing) });
    }
    await unlink(this.snapshotFile);
  }

  /** The same in a new folder. False if there are no modules, or they don't help. */
  async #startWithModules(lines: string): Promise<boolean> {
    const modules = await moduleLines(this.#program);
    if (modules === '') return false;
    const before = this.#server;
    const next = await prepareScratch(this.#program, dirname(before.folder), this.#signal);
    this.#server = next;
    await rename(join(before.folder, snapshotName), this.snapshotFile);
    await before[Symbol.asyncDispose]();
    return next.start(lines + modules, this.#limitMs);
  }

  /** Lets it write everything that it holds into a new snapshot, and returns that file. */
  async save(): Promise<string> {
    // It may have followed a primary, and have grown since it was loaded.
    await this.#ask(['SAVE'], limitFor(await this.count('used_memory'))).catch(async (cause: unknown) => {
      // Only its log has the reason.
      const isFull = /No space left|quota exceeded/i.test(await this.#server.output());
      if (!isFull) throw cause;
      const full = { folder: dirname(this.folder), why: 'the disk is full', isScratch: true };
      throw backupErrors.notWritten(full, { cause });
    });
    if ('copyHere' in this.#server) await this.#server.copyHere(snapshotName);
    return this.snapshotFile;
  }

  /** Lets it follow a primary on this machine, from where its snapshot was taken. */
  async follow(port: number, password: string): Promise<void> {
    // It may get its data from a slow store: a pause is no end.
    for (const command of [
      ['CONFIG', 'SET', 'masterauth', password],
      ['CONFIG', 'SET', 'repl-timeout', '86400'],
      ['REPLICAOF', '127.0.0.1', String(port)],
    ])
      await this.#ask(command);
    if ('letReach' in this.#server) await this.#server.letReach(port);
  }

  /** One field of its INFO, as a number. */
  async count(field: string): Promise<number> {
    // It answers between two batches of what it follows.
    return Number(parseInfo(await this.#ask(['INFO'], this.#limitMs))?.get(field));
  }

  /** How many keys it has, in all databases. */
  async keys(): Promise<number> {
    const info = parseInfo(await this.#ask(['INFO', 'keyspace'], this.#limitMs));
    return info === undefined ? 0 : parseKeyspace(info).reduce((sum, { keys }) => sum + keys, 0);
  }

  /** Whether it knows a command of that name. */
  async hasCommand(name: string): Promise<boolean> {
    const reply = await this.#ask(['COMMAND', 'INFO', name], this.#limitMs);
    return Array.isArray(reply) && Array.isArray(reply[0]) && reply[0].length > 0;
  }

  /** Ends the server, and leaves its folder until it is disposed of. */
  end(): Promise<void> {
    return this.#server.end();
  }

  /** Its software and version, from its own answer. */
  async describe(): Promise<string> {
    const info = parseInfo(await this.#ask(['INFO', 'server']));
    const valkey = info?.get('valkey_version');
    return valkey === undefined ? `redis ${info?.get('redis_version')}` : `valkey ${valkey}`;
  }

  async #ask(command: Command, limitMs = answerMs): Promise<Reply> {
    const failed = (why: string, cause?: unknown) => this.#notLoadable(`it failed at ${command[0]} (${why})`, cause);
    const reply = await this.#server.call(command, limitMs).catch((error: unknown) => {
      throw error instanceof ConnectionLost ? failed(error.message, error) : error;
    });
    if (reply instanceof RedisError) throw failed(reply.text);
    return reply;
  }

  #notLoadable(why: string, cause?: unknown) {
    return backupErrors.notLoadable({ program: this.#program, why }, { cause });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#server[Symbol.asyncDispose]();
  }
}

const refusesFormat = /Can't handle RDB format version|Wrong signature/;

/** Why it did not start, as the end of its log has it. */
function lastWords(output: string): string {
  if (output.includes('BUG REPORT START')) return 'it crashed';
  const lines = output.split('\n').map((line) => line.replace(/^\d+:\w \d+ \w+ \d+ [\d:.]+ [*#.-] /, '').trim());
  const telling =
    lines.findLast((line) => /error|fatal|can't|wrong|unrecoverable|unknown|failed|bad /i.test(line)) ??
    lines.findLast((line) => line !== '');
  return telling ?? 'it wrote no log';
}
