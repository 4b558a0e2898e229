import { execFile } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Report } from '../packages/rediscue/src/diagnose/report/contract.ts';
import { runCommand } from '../packages/rediscue/test/run.ts';
import {
  type Engine,
  eventually,
  freePort,
  runFolders,
  type Server,
  type ServerOptions,
  startEngine,
  startServer,
  World,
} from '../testbed/index.ts';

type Name = 'ai-force' | 'beautifyai' | 'castmatch' | 'mestocker' | 'mestocker-compose' | 'netra';

/** A copy of an example in a temporary folder, with its own ports. */
export class Example implements AsyncDisposable {
  readonly world: World;
  readonly folder: string;
  readonly env: Record<string, string>;

  constructor(world: World, folder: string, env: Record<string, string>) {
    this.world = world;
    this.folder = folder;
    this.env = { PATH: process.env.PATH ?? '', HOME: world.folder, EXAMPLE_DIR: folder, ...runFolders, ...env };
  }

  /** Runs `break.mjs` or `repair.mjs` as the README says. */
  async script(file: 'break.mjs' | 'repair.mjs', ...args: string[]): Promise<void> {
    await promisify(execFile)(process.execPath, [join(this.folder, file), ...args], {
      cwd: this.folder,
      env: this.env,
    });
  }

  /** Starts the application as a shell would, with its output in `app.log`. Returns a function that stops it. */
  start(command: string, isUp: () => Promise<unknown>, through: readonly string[] = []): Promise<unknown> {
    const [program = 'sh', ...args] = [...through, 'sh', '-c', `cd ${this.folder}; exec >> app.log 2>&1; ${command}`];
    const child = this.world.spawn(program, args, { cwd: this.folder, env: this.env });
    return eventually(`${command} is up or has ended`, async () => child.exitCode !== null || (await isUp()));
  }

  /** HTTP status of the application. */
  async status(path: string, init: RequestInit = {}): Promise<number> {
    return (await fetch(`http://127.0.0.1:${this.env.PORT}${path}`, { ...init, signal: AbortSignal.timeout(5000) }))
      .status;
  }

  /** The built program's report in this folder. */
  async rediscue(
    command: 'audit' | 'diagnose',
    {
      options = [],
      env = {},
      through = [],
    }: { options?: string[]; env?: Record<string, string>; through?: string[] } = {},
  ): Promise<{ report: Report }> {
    const { world, folder } = this;
    const where = { folder, environment: env, through };
    // Beside other tests, an engine with many containers may need more than the default.
    const budget = command === 'diagnose' ? ['--budget', '60s'] : [];
    const { stdout, stderr } = await runCommand(world, [command, '--json', ...budget, ...options], where);
    for (const secret of world.secrets)
      if (`${stdout}${stderr}`.includes(secret)) throw new Error('a secret was shown');
    const report = JSON.parse(stdout || '{}') as Report;
    if (!Array.isArray(report.rootCauses)) throw new Error(`no report: ${stderr}${stdout}`);
    return { report };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.world.end();
  }
}

/** The example's files alone, in their own world. */
export function copied(name: Name): Example {
  const world = new World('rediscue-example-');
  return at(world, name, join(world.folder, name), {});
}

/** Answers of PostgreSQL: to a client that asks for TLS, and to one that has not logged in. */
const postgresql =
  "require('net').createServer((s) => s.on('data', (d) => s.write(d.length === 8 ? 'N' : Buffer.from([82, 0, 0, " +
  "0, 8, 0, 0, 0, 3])))).listen(5432, '127.0.0.1')";

/** The files, and an engine with the container as compose would have created it. */
export async function withEngine(name: Name, container: string): Promise<{ example: Example; engine: Engine }> {
  const world = new World('rediscue-example-');
  const engine = await startEngine(world);
  const labels = [`project=${name}`, `project.working_dir=${join(world.folder, name)}`, 'service=redis'].map(
    (label) => `--label=com.docker.compose.${label}`,
  );
  const env = {
    PORT: String(await freePort()),
    REDIS_PASSWORD: engine.password,
    CONTAINER_ENGINE: `podman --remote --url ${engine.host}`,
  };
  const example = at(world, name, join(world.folder, name), env);
  await example.script('repair.mjs');
  const mounts = [`--volume=${example.folder}/redis:/etc/redis:U`, `--volume=${container}-data:/data`];
  await engine.run(
    container,
    ['--user=999:999', '--restart=unless-stopped', '--publish=127.0.0.1:6379:6379', ...mounts, ...labels],
    ['/etc/redis/redis.conf'],
  );
  world.spawn(engine.exec[0] ?? '', [...engine.exec.slice(1), process.execPath, '-e', postgresql]);
  await engine.answers(container);
  return { example, engine };
}

/** The files in the folder of a running server, so that it uses the project's redis.conf. */
export async function withServer(
  name: Name,
  config: ServerOptions['config'] = {},
): Promise<{ example: Example; server: Server }> {
  const world = new World('rediscue-example-');
  const server = await startServer(world, { name, config: { maxmemory: '64mb', ...config } });
  const example = at(world, name, server.folder, { REDIS_PORT: String(server.port), PORT: String(await freePort()) });
  return { example, server };
}

function at(world: World, name: Name, folder: string, env: Record<string, string>): Example {
  // Don't copy what a reader has created there.
  const leftover = new RegExp(
    `/${name}/(\\.env|\\.env\\.staging|redis\\.conf|redis\\.log|app\\.log|dump\\.good\\.rdb|data|journal|node_modules)$|/castmatch/redis$|/__pycache__$`,
  );
  cpSync(fileURLToPath(new URL(name, import.meta.url)), folder, {
    recursive: true,
    filter: (path) => !leftover.test(path),
  });
  // Readers run `npm install`.
  symlinkSync(fileURLToPath(new URL('../node_modules', import.meta.url)), join(folder, 'node_modules'));
  return new Example(world, folder, env);
}
