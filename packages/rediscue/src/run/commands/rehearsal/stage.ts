import { randomBytes } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join, relative } from 'node:path';
import { minuteMs } from '../../../common/time/duration.ts';
import { until } from '../../../common/time/wait.ts';
import type { Manifest } from '../../../data/backup/format/manifest.ts';
import { extractShard, type ReadableStore } from '../../../data/backup/format/shard-content.ts';
import { extraContent } from '../../../data/backup/restore/extras.ts';
import { serversIn } from '../../../data/backup/restore/running-server.ts';
import { restoreToServer } from '../../../data/backup/restore/to-server.ts';
import { parseRedisConf } from '../../../diagnose/sources/files/redis-conf/index.ts';
import { parseInfo, parseKeyspace } from '../../../redis/index.ts';
import { ScratchServer } from '../../../redis/scratch-server.ts';
import { parseTarget, type Target } from '../../../redis/target/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { type RunServer, RunServers } from '../../servers/server.ts';

export interface StageRequest {
  /** The server program, and the folder that the rehearsal gets one of its own in. */
  program: string;
  parent: string;
  /** What the server holds; null: some keys of ours. */
  backup: { readable: ReadableStore; manifest: Manifest } | null;
  signal: AbortSignal;
}

/** Settings that decide what a server does with its data. */
const copiedSettings = ['maxmemory', 'maxmemory-policy', 'appendonly'];
const sampleKeys = 1000;
const loadingMs = 10 * minuteMs;
const everyMs = 50;

/**
 * A server for a rehearsal, in a project of its own: with the data of a backup, a new password, and a port on this
 * machine alone. All of it goes when it is disposed of.
 */
export class Stage implements AsyncDisposable {
  /** The project: its .env names the server. */
  readonly project: string;
  readonly data: string;
  readonly target: Target;
  readonly #name: string;
  readonly #server: ScratchServer;
  readonly #servers: RunServers;

  private constructor(server: ScratchServer, name: string, target: Target, signal: AbortSignal) {
    this.#server = server;
    this.#name = name;
    this.project = server.folder;
    this.data = join(server.folder, 'data');
    this.target = target;
    this.#servers = new RunServers({ target, folder: server.folder, signal });
  }

  /** Throws `run/program-failed` if the server doesn't load the data. */
  static async open({ program, parent, backup, signal }: StageRequest): Promise<Stage> {
    const server = await ScratchServer.prepare(program, parent, signal);
    const [port, password] = [await freePort(), randomBytes(24).toString('hex')];
    const used = (backup?.manifest.shards ?? []).flatMap((each) => each.databases.map(({ database }) => database));
    const url = `redis://:${password}@127.0.0.1:${port}/${used[0] ?? 0}`;
    const target = parseTarget(url, { kind: 'argument', name: null, place: null });
    const stage = new Stage(server, `127.0.0.1:${port}`, target, signal);
    try {
      await mkdir(stage.data, { mode: 0o700 });
      await writeFile(join(stage.project, '.env'), `REDIS_URL=${url}\n`, { mode: 0o600 });
      const [only, ...others] = backup?.manifest.shards ?? [];
      const isLoaded = backup !== null && only !== undefined && others.length === 0;
      if (isLoaded) await extractShard(backup.readable, only, join(stage.data, 'dump.rdb'), signal);
      const databases = 1 + Math.max(15, ...used);
      const lines = {
        port,
        bind: '127.0.0.1',
        requirepass: password,
        dir: JSON.stringify(stage.data),
        databases,
        logfile: JSON.stringify(join(stage.project, 'redis.log')),
        // Otherwise it would be in the data folder. A whole path may be too long for a socket.
        unixsocket: JSON.stringify(relative(stage.data, server.socket)),
        pidfile: JSON.stringify(server.pidFile),
      };
      const text = Object.entries(lines).map(([name, value]) => `${name} ${value}\n`);
      if (!(await server.start(text.join(''), loadingMs)))
        throw runErrors.failed({ program, why: "it doesn't load the data of the backup" });
      const isLoading = async () => (await (await stage.server()).info()).get('loading') === '1';
      await until(async () => !(await isLoading()), Infinity, { everyMs, signal });
      if (backup === null) await (await stage.server()).call('EVAL', samples, '0', String(sampleKeys));
      else {
        if (!isLoaded) await restoreToServer({ ...backup, target, keptAs: null, onProgress: () => undefined, signal });
        await stage.#configure(backup, signal);
      }
      return stage;
    } catch (error) {
      await stage[Symbol.asyncDispose]();
      throw error;
    }
  }

  server(): Promise<RunServer> {
    return this.#servers.get(this.#name);
  }

  async keys(): Promise<number> {
    const info = parseInfo(await (await this.server()).call('INFO', 'keyspace')) ?? new Map();
    return parseKeyspace(info).reduce((sum, { keys }) => sum + keys, 0);
  }

  /** Stops the server without saving, as a crash does. */
  async crash(): Promise<void> {
    const { connection } = await this.server();
    await connection.ask([['SHUTDOWN', 'NOSAVE']], { timeoutMs: 10_000 });
  }

  /** As the server of the backup was set. */
  async #configure(backup: NonNullable<StageRequest['backup']>, signal: AbortSignal): Promise<void> {
    const saved = backup.manifest.extras.find(({ what }) => what === 'configuration');
    if (saved === undefined) return;
    const conf = parseRedisConf(saved.file, String(await extraContent(backup.readable, saved, signal)));
    const server = await this.server();
    for (const name of copiedSettings) {
      const value = conf.setting(name);
      if (value !== undefined) await server.call('CONFIG', 'SET', name, value);
    }
    await server.call('CONFIG', 'REWRITE');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#servers[Symbol.asyncDispose]();
    // The runbook may have started it again, with another password: then it is no child of ours.
    for (const pid of (await serversIn(this.data)).pids)
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // It has exited meanwhile.
      }
    await this.#server[Symbol.asyncDispose]();
  }
}

const samples = "for id = 1, ARGV[1] do redis.call('SET', 'rehearsal:' .. id, string.rep('x', 100)) end";

/** A port that nobody uses at this moment. */
async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  await new Promise((resolve) => server.close(resolve));
  return port;
}
