import type { ChildProcess } from 'node:child_process';
import { mkdtemp, open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { killIfInFolder, withSystemTools } from '../common/os/shell.ts';
import { spawn } from '../common/os/spawn.ts';
import { dial } from '../common/os/unix-socket.ts';
import { type Command, Connection, ConnectionLost, RedisError, type Reply } from './index.ts';

/** Folders of scratch servers are called so. */
export const scratchPrefix = 'rediscue-scratch-';

/** Its only door is a socket in its folder that this account alone may open. */
const doors = { port: '0', unixsocket: 'redis.sock', unixsocketperm: '700', logfile: '""', daemonize: 'no' };

/** The directives that it sets itself. */
export const doorDirectives: readonly string[] = Object.keys(doors);

/**
 * Waits for a word, runs the server, and stops it when our end of the pipe closes. So however this process ends,
 * neither a server nor a folder is left. Only the server holds our standard output open, whose end shows that it has
 * stopped. `pkill` with our name also hits this guard, which still has to clean up. A server that somebody has started
 * again has its process ID in a file. If that one has exited, another program may have its ID, but not its folder.
 */
const guard = `trap '' HUP INT TERM
read -r word && {
  "$1" scratch.conf 3>&1 >server.log 2>&1 </dev/null & server=$!
  exec >/dev/null
  read -r word
  kill -KILL "$server"; wait "$server"
  read -r again <scratch.pid && ${killIfInFolder('$again')}
} 2>/dev/null
cd / && ${withSystemTools('rm -rf "$2"')}`;

const answerMs = 10_000;
/** A small server is there after some ten milliseconds; one that loads much is not asked as often. */
const [firstPauseMs, longestPauseMs] = [3, 50];
const maxOutputBytes = 8192;

/**
 * A server of our own in a folder of its own, reachable through a socket there alone. Its end takes the folder along,
 * and so does ours.
 */
export class ScratchServer implements AsyncDisposable {
  readonly folder: string;
  readonly #guard: ChildProcess;
  readonly #signal: AbortSignal;
  #hasEnded = false;
  #connection: Connection | null = null;

  private constructor(program: string, folder: string, signal: AbortSignal) {
    this.folder = folder;
    this.#signal = signal;
    const env = { PATH: process.env.PATH, LANG: 'C.UTF-8' };
    // In a session of its own: Ctrl-C on our terminal is ours to answer.
    this.#guard = spawn('/bin/sh', ['-c', guard, 'sh', program, folder], {
      cwd: folder,
      env,
      stdio: ['pipe', 'pipe', 'ignore'],
      detached: true,
    });
    const ended = () => {
      this.#hasEnded = true;
    };
    this.#guard.stdout?.on('end', ended).resume();
    this.#guard.on('error', ended);
    // The shell may have exited before it is asked to stop.
    this.#guard.stdin?.on('error', () => undefined);
  }

  /** Makes its folder below `parent`, for the files that it is to find. */
  static async prepare(program: string, parent: string, signal: AbortSignal): Promise<ScratchServer> {
    return new ScratchServer(program, await mkdtemp(join(parent, scratchPrefix)), signal);
  }

  /** Its only door. */
  get socket(): string {
    return join(this.folder, doors.unixsocket);
  }

  /** The path of its configuration file, which CONFIG REWRITE writes. */
  get configurationFile(): string {
    return join(this.folder, 'scratch.conf');
  }

  /**
   * Starts it with these lines of a redis.conf, and waits until it has loaded what it found. False where it ended
   * instead, or the time did: `output` says why.
   */
  async start(configuration: string, withinMs = answerMs): Promise<boolean> {
    const lines = Object.entries(doors).map(([name, value]) => `${name} ${value}\n`);
    await writeFile(this.configurationFile, `${lines.join('')}${configuration}`, { mode: 0o600 });
    this.#guard.stdin?.write('start\n');
    const until = performance.now() + withinMs;
    for (let pauseMs = firstPauseMs; !(await this.#isReady()); pauseMs = Math.min(pauseMs * 1.2, longestPauseMs)) {
      if (this.#hasEnded || performance.now() > until) return false;
      await sleep(pauseMs, undefined, { signal: this.#signal });
    }
    return true;
  }

  /** Error replies are values. Throws ConnectionLost where it ended, or does not answer in time. */
  async call(command: Command, timeoutMs = answerMs): Promise<Reply> {
    if (this.#connection === null) throw new Error('the server was not started');
    return this.#connection.call(command, { timeoutMs, signal: this.#signal });
  }

  /** Ends the server alone: its folder stays until it is disposed of. */
  async end(): Promise<void> {
    // The connection ends instead of an answer.
    await this.#connection?.ask([['SHUTDOWN', 'NOSAVE']], { timeoutMs: answerMs, signal: this.#signal });
    this.#connection?.close();
  }

  /** For a server that may be started again, by others: the file of its process ID, as `pidfile` sets it. */
  get pidFile(): string {
    return join(this.folder, 'scratch.pid');
  }

  /** The last 8 KiB of what it has said. */
  async output(): Promise<string> {
    try {
      await using handle = await open(join(this.folder, 'server.log'));
      const { size } = await handle.stat();
      const { buffer, bytesRead } = await handle.read(
        Buffer.alloc(maxOutputBytes),
        0,
        maxOutputBytes,
        Math.max(0, size - maxOutputBytes),
      );
      return buffer.toString('utf8', 0, bytesRead);
    } catch {
      // The program could not be run at all.
      return '';
    }
  }

  async #isReady(): Promise<boolean> {
    this.#signal.throwIfAborted();
    const socket = dial(this.socket);
    if (socket === null) return false;
    const connection = new Connection(socket);
    try {
      const reply = await connection.call(['PING'], { timeoutMs: answerMs, signal: this.#signal });
      if (reply instanceof RedisError && reply.code === 'LOADING') return false;
      this.#connection = connection;
      return true;
    } catch (error) {
      if (!(error instanceof ConnectionLost)) throw error;
      return false;
    } finally {
      if (this.#connection !== connection) connection.close();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#connection?.close();
    if (this.#guard.exitCode !== null || this.#guard.signalCode !== null || this.#guard.pid === undefined) return;
    const ended = new Promise((resolve) => this.#guard.once('exit', resolve));
    this.#guard.stdin?.end();
    await ended;
  }
}
