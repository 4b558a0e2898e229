import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** The same as app.ts, with redis-py. */
const python = `
import itertools, os, sys, time, redis
client = redis.Redis.from_url(os.environ["REDIS_URL"])
for number in itertools.count():
    key = f"{sys.argv[1]}-{number}"
    try:
        client.set(key, "1")
        print("ok", key, flush=True)
    except redis.RedisError as error:
        print("error", type(error).__name__, flush=True)
    time.sleep(0.02)
`;

/** For a host, both files are bundled. */
const program = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? './app.ts' : './app.mjs', import.meta.url));

export interface Write {
  key: string;
  /** When it was acknowledged, by `performance.now()`. */
  at: number;
}

/** An app in a process of its own, which is never restarted. */
export class App {
  readonly name: string;
  readonly writes: Write[] = [];
  readonly errors: { kind: string; at: number }[] = [];
  readonly #child: ChildProcess;

  constructor(name: string, url: string, authority: string | null) {
    this.name = name;
    const prefix = `${name}-${Date.now()}`;
    const trust = authority === null ? {} : { NODE_EXTRA_CA_CERTS: authority, SSL_CERT_FILE: authority };
    const [command, ...args] =
      name === 'redis-py'
        ? [process.env.RUN_PYTHON ?? '/usr/bin/python3', '-c', python, prefix]
        : [process.execPath, program, name, prefix];
    const child = spawn(command as string, args, {
      env: { ...process.env, ...trust, REDIS_URL: url },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [word, rest = ''] = line.split(' ');
      if (word === 'ok') this.writes.push({ key: rest, at: performance.now() });
      else this.errors.push({ kind: rest, at: performance.now() });
    });
    this.#child = child;
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }
}

export const startApps = (url: string, authority: string | null): App[] =>
  ['node-redis', 'ioredis', 'redis-py', 'bullmq'].map((name) => new App(name, url, authority));
