import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const living = new Set<World>();
const pause = new Int32Array(new SharedArrayBuffer(4));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.once(signal, () => {
    // Vitest gives its workers half a second.
    for (const world of living) world.killAll();
    void Promise.all([...living].map((world) => world.end())).finally(() => process.exit(130));
  });
// After a crash there is no time for promises, so everything is stopped synchronously if possible.
process.on('exit', () => {
  for (const world of living) world.killAll();
});

/** Everything that one test starts, and its removal: processes, folders, mounts, namespaces. */
export class World implements AsyncDisposable {
  readonly folder: string;
  /** Planted secrets that no output may contain. */
  readonly secrets: string[] = [];
  readonly #children = new Set<ChildProcess>();
  readonly #undo: (() => unknown)[] = [];
  #failure: Error | undefined;

  constructor(label = 'rediscue-test-', parent = tmpdir()) {
    this.folder = mkdtempSync(join(parent, label));
    living.add(this);
  }

  /**
   * A secret that looks real. Outputs are searched for each part after its last hyphen, which no word or digest
   * resembles.
   */
  secret(label = 'S3cr3t'): string {
    const text = `${label}-${Array.from({ length: 10 }, () => `${drawn('ghkmpqrtvwxz')}${drawn('23456789')}`).join('')}`;
    this.secrets.push(text);
    return text;
  }

  /** Runs at the end, in reverse order. */
  defer(undo: () => unknown): void {
    this.#undo.push(undo);
  }

  /** A child process that stops with this world. Its output goes to `onOutput`, or nowhere. */
  spawn(
    command: string,
    args: readonly string[],
    {
      cwd = this.folder,
      env,
      onOutput,
    }: { cwd?: string; env?: NodeJS.ProcessEnv; onOutput?: (text: string) => void } = {},
  ): ChildProcess {
    if (this.#failure) throw this.#failure;
    const child = spawn(command, args, { cwd, env: env ?? process.env, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#children.add(child);
    child.once('exit', () => this.#children.delete(child));
    child.stdout?.on('data', (chunk: Buffer) => onOutput?.(chunk.toString()));
    child.stderr?.on('data', (chunk: Buffer) => onOutput?.(chunk.toString()));
    child.on('error', (error) => onOutput?.(String(error)));
    return child;
  }

  /** Runs a command to its end. Throws with its output when it fails. */
  run(
    command: string,
    args: readonly string[],
    { cwd = this.folder, input }: { cwd?: string; input?: string } = {},
  ): string {
    const done = spawnSync(command, args, { cwd, input, encoding: 'utf8', timeout: 60_000 });
    if (done.status !== 0)
      throw new Error(
        `${command} ${args.join(' ')} failed (${done.status ?? done.signal}): ` +
          `${done.error?.message ?? ''}${done.stderr}${done.stdout}`,
      );
    return done.stdout;
  }

  /** Stops the test: its processes are killed, and `spawn` and `end` throw this. */
  fail(reason: Error): void {
    this.#failure ??= reason;
    this.killAll();
  }

  killAll(): void {
    this.#killChildren();
    // Including detached ones. Meanwhile, they may start others.
    for (let pids = processesIn(this.folder); pids.length > 0; pids = processesIn(this.folder)) {
      for (const pid of pids) killQuietly(pid);
      // They need the processor to exit.
      Atomics.wait(pause, 0, 0, 5);
    }
  }

  #killChildren(): void {
    for (const child of this.#children) {
      // A stopped process only reacts to this signal.
      if (child.pid !== undefined) child.kill('SIGKILL');
    }
  }

  async end(): Promise<void> {
    if (!living.delete(this)) return;
    const running = [...this.#children].filter(
      (child) => child.pid !== undefined && child.exitCode === null && child.signalCode === null,
    );
    const events = (name: 'exit' | 'close') =>
      running.map((child) => new Promise((resolve) => child.once(name, resolve)));
    const [exits, closes] = [events('exit'), events('close')];
    this.#killChildren();
    // Most worlds have no other processes, and then one search is enough.
    await Promise.all(exits);
    this.killAll();
    await Promise.all(closes);
    for (const undo of this.#undo.toReversed()) {
      try {
        await undo();
      } catch (error) {
        process.stderr.write(`clean-up failed: ${error instanceof Error ? error.message : String(error)}\n`);
      }
    }
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
    if (this.#failure) throw this.#failure;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.end();
  }
}

const drawn = (characters: string): string => characters[Math.floor(Math.random() * characters.length)] ?? '';

/** Processes that work below this folder, whoever started them. */
function processesIn(folder: string): number[] {
  const names = existsSync('/proc/self/cwd')
    ? readdirSync('/proc').filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid)
    : [];
  return names.map(Number).filter((pid) => {
    try {
      // A zombie has no folder any more.
      return `${readlinkSync(`/proc/${pid}/cwd`)}/`.startsWith(`${folder}/`);
    } catch {
      return false;
    }
  });
}

function killQuietly(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has exited meanwhile.
  }
}
