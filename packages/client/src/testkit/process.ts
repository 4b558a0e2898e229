import { type ChildProcess, spawn } from 'node:child_process';
import { accessSync, constants, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Control } from './control.ts';

const startsWithinMs = 30_000;

export type Config = Record<string, string | number>;

/**
 * Runs the server ("$@") until the test process closes the pipe, which also happens when that is killed. Then nothing
 * is left: neither the server, frozen or not, nor its folder.
 */
const keeper = `
trap '' INT TERM HUP
"$@" > server.log 2>&1 < /dev/null &
echo $!
cat > /dev/null
kill -KILL $!
wait $!
cd / && rm -rf "$FOLDER"
`;

/** One running redis-server or valkey-server on 127.0.0.1, or a Sentinel. */
export class ServerProcess {
  readonly port: number;
  readonly control: Control;
  readonly #pid: number;
  readonly #keeper: ChildProcess;

  private constructor(port: number, control: Control, pid: number, keeper: ChildProcess) {
    this.port = port;
    this.control = control;
    this.#pid = pid;
    this.#keeper = keeper;
  }

  static async start(program: string, config: Config, kind: 'server' | 'sentinel' = 'server'): Promise<ServerProcess> {
    for (;;) {
      // Below the ports of outgoing connections. If another process has it, the server says so.
      const port = 22_000 + Math.floor(Math.random() * 10_000);
      const folder = mkdtempSync(join(tmpdir(), 'test-redis-'));
      const lines = Object.entries({ bind: '127.0.0.1', port, ...config }).map((line) => line.join(' '));
      writeFileSync(join(folder, 'redis.conf'), `${lines.join('\n')}\n`);
      const words = [program, 'redis.conf', ...(kind === 'sentinel' ? ['--sentinel'] : [])];
      const child = spawn('sh', ['-c', keeper, 'sh', ...words], {
        cwd: folder,
        env: { ...process.env, FOLDER: folder },
        stdio: ['pipe', 'pipe', 'ignore'],
        detached: true,
      });
      const pid = Number(await new Promise((resolve) => child.stdout?.once('data', resolve)));
      const control = await whenReady(port, pid, config.requirepass);
      if (control) {
        for (const part of [child, child.stdin, child.stdout]) (part as unknown as { unref(): void }).unref();
        return new ServerProcess(port, control, pid, child);
      }
      const log = readFileSync(join(folder, 'server.log'), 'utf8');
      await stop(child);
      if (!/Address already in use/i.test(log)) throw new Error(`${program} doesn't start:\n${log.trim()}`);
    }
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    process.kill(this.#pid, signal);
  }

  /** A field of INFO. */
  async info(field: string): Promise<string | undefined> {
    return new RegExp(`^${field}:(.*?)\\r?$`, 'm').exec(await this.control.call('INFO'))?.[1];
  }

  /** Waits until a field of INFO has this value. */
  async until(field: string, value: string | RegExp): Promise<void> {
    const since = performance.now();
    let last: string | undefined;
    while (performance.now() - since < 30_000) {
      last = await this.info(field);
      if (typeof value === 'string' ? last === value : value.test(last ?? '')) return;
      await sleep(20);
    }
    throw new Error(`The test server on port ${this.port} still has ${field}:${last} after 30 s.`);
  }

  async stop(): Promise<void> {
    this.control.close();
    await stop(this.#keeper);
  }
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null) return;
  child.ref();
  const exited = new Promise((resolve) => child.once('exit', resolve));
  child.stdin?.end();
  await exited;
}

/** A connection to the server as soon as it answers; null if it exits or never does. */
async function whenReady(port: number, pid: number, password?: string | number): Promise<Control | null> {
  const control = new Control(port, password === undefined ? password : String(password));
  const since = performance.now();
  while (isAlive(pid) && performance.now() - since < startsWithinMs) {
    try {
      // Another server may have this port. Then, ours exits in a moment.
      if ((await control.call('INFO', 'server')).includes(`process_id:${pid}\r`)) return control;
    } catch {
      // It is still starting.
    }
    await sleep(10);
  }
  control.close();
  return null;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

/** The first redis-server or valkey-server on PATH. */
export function findServer(path = process.env.PATH ?? ''): string {
  const folders = path.split(delimiter).filter(Boolean);
  for (const name of ['redis-server', 'valkey-server'])
    for (const folder of folders) {
      try {
        accessSync(join(folder, name), constants.X_OK);
        return join(folder, name);
      } catch {
        // It isn't in this folder.
      }
    }
  throw new Error(
    "There is no redis-server or valkey-server on PATH. Install one: 'apt-get install redis-server' (Debian, " +
      "Ubuntu), 'dnf install valkey' (Fedora), 'apk add valkey' (Alpine) or 'brew install redis' (macOS).",
  );
}
