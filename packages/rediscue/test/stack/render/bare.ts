import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, freePort, type World } from '../../../../../testbed/index.ts';
import type { StackSettings } from '../../../src/config/schema/index.ts';
import { deploymentOf, planFiles, renderChange, writeFiles } from '../../../src/stack/render/index.ts';
import { systemd } from '../../../src/stack/render/systemd/index.ts';

/** The rendered start scripts on this machine, without containers or systemd. */
export class BareStack {
  readonly world: World;
  readonly folder: string;
  readonly nodes: Member[] = [];
  readonly sentinels: Member[] = [];
  environment: Record<string, string> = {};

  private constructor(world: World) {
    this.world = world;
    this.folder = join(world.folder, 'rendered');
  }

  /** Nothing runs yet. */
  static async render(world: World, settings: StackSettings): Promise<BareStack> {
    const stack = new BareStack(world);
    const { primaries, replicas, sentinels } = deploymentOf(settings);
    while (stack.nodes.length < primaries * (1 + replicas))
      stack.nodes.push(new Member(stack, 'node', await freePort()));
    while (stack.sentinels.length < sentinels) stack.sentinels.push(new Member(stack, 'sentinel', await freePort()));
    await stack.render(settings);
    return stack;
  }

  /** Members get the result when they start. Members that the settings no longer have are dropped from the lists. */
  async render(settings: StackSettings): Promise<void> {
    const deployment = deploymentOf(settings);
    const existing = (path: string) => (existsSync(this.path(path)) ? readFileSync(this.path(path), 'utf8') : null);
    const certificates = (await systemd.certificates?.(deployment, existing)) ?? [];
    const { files } = renderChange(systemd, deployment, existing);
    await writeFiles(this.folder, await planFiles(this.folder, [...files, ...certificates]));
    this.sentinels.splice(deployment.sentinels);
    this.environment = {
      REDISCUE_NODES: this.nodes.map(({ address }) => address).join(' '),
      REDISCUE_SENTINELS: this.sentinels.map(({ address }) => address).join(' '),
      REDISCUE_QUORUM: String(deployment.quorum),
      REDISCUE_TLS: deployment.tls ? this.path('secrets') : '',
      REDISCUE_CONFIG: this.path('server'),
    };
  }

  /** Waits until the Sentinels know each other and the replicas. */
  async start(): Promise<this> {
    await Promise.all(this.nodes.map((node) => node.start()));
    // Sentinels look for replicas when they start, and then every ten seconds.
    await Promise.all(this.nodes.map((node) => node.ready()));
    await Promise.all(this.sentinels.map((sentinel) => sentinel.start()));
    const complete = `slaves=${this.nodes.length - 1},sentinels=${this.sentinels.length}`;
    for (const sentinel of this.sentinels)
      await eventually('the Sentinel knows the stack', () => sentinel.ask('admin', 'INFO sentinel').includes(complete));
    return this;
  }

  /** Starts a proxy, for a stack that was rendered with one. It may not have found the primary yet. */
  async proxy(): Promise<Member> {
    const proxy = new Member(this, 'proxy', await freePort(), { REDISCUE_STATUS: `127.0.0.1:${await freePort()}` });
    proxy.spawn();
    return proxy;
  }

  path = (name: string): string => join(this.folder, name);
  password = (user: string): string => readFileSync(this.path(`secrets/${user}`), 'utf8');
  primaries = (): Member[] => this.nodes.filter((node) => node.ask('admin', 'ROLE').startsWith('master'));
}

/** A server, a Sentinel or a proxy. */
export class Member {
  readonly port: number;
  readonly address: string;
  readonly data: string;
  /** Since its last start. */
  log = '';
  /** Resolves with the exit code of the start script. */
  exited: Promise<unknown> = Promise.resolve();
  readonly #stack: BareStack;
  readonly #kind: string;
  readonly variables: Readonly<Record<string, string>>;
  #child: ChildProcess | null = null;

  constructor(stack: BareStack, kind: 'node' | 'sentinel' | 'proxy', port: number, variables = {}) {
    this.variables = variables;
    this.#stack = stack;
    this.#kind = kind;
    this.port = port;
    this.address = `127.0.0.1:${port}`;
    this.data = join(stack.world.folder, `${kind}-${port}`);
    mkdirSync(this.data);
  }

  /** As with systemd, it has its own copy of the passwords, which only changes when it starts. */
  get #environment(): Record<string, string> {
    const own = {
      REDISCUE_PORT: String(this.port),
      REDISCUE_DATA: this.data,
      REDISCUE_SECRETS: `${this.data}-secrets`,
      ...this.variables,
    };
    return { PATH: process.env.PATH ?? '', REDISCUE_HOST: '127.0.0.1', ...this.#stack.environment, ...own };
  }

  spawn(): void {
    const { world, path } = this.#stack;
    world.run('sh', ['-c', 'rm -rf "$1"; cp -R "$0" "$1"', path('secrets'), `${this.data}-secrets`]);
    this.log = '';
    const options = { env: this.#environment, cwd: this.data, onOutput: (text: string) => (this.log += text) };
    this.#child = world.spawn('/bin/sh', [path(`server/start-${this.#kind}.sh`)], options);
    this.exited = once(this.#child, 'exit').then(([code]) => code);
  }

  async start(): Promise<void> {
    this.spawn();
    await eventually(`${this.address} answers`, () => this.ask('metrics', 'PING') === 'PONG');
  }

  /** Throws with the reason when it isn't ready. */
  probe(): true {
    const variables = Object.entries(this.#environment).map((pair) => pair.join('='));
    this.#stack.world.run('env', [...variables, 'sh', this.#stack.path('server/probe.sh'), 'ready']);
    return true;
  }

  ready = (): Promise<unknown> => eventually(`${this.address} is ready`, () => this.probe());
  says = (text: string): Promise<unknown> => eventually(`the log has "${text}"`, () => this.log.includes(text));

  stop(): Promise<unknown> {
    this.#child?.kill('SIGTERM');
    return this.exited;
  }

  async crash(): Promise<void> {
    const [, pid] = /^process_id:(\d+)/m.exec(this.ask('admin', 'INFO server')) ?? [];
    process.kill(Number(pid), 'SIGKILL');
    await this.exited;
  }

  /** Stops it, and overwrites its log of writes. Returns the path of that file in its data folder. */
  async damage(): Promise<string> {
    await eventually('it has written its log', () =>
      /aof_enabled:1.*aof_rewrite_in_progress:0.*aof_rewrite_scheduled:0/s.test(this.ask('admin', 'INFO persistence')),
    );
    await this.stop();
    const log = `appendonlydir/${readdirSync(join(this.data, 'appendonlydir')).findLast((name) => name.endsWith('.incr.aof'))}`;
    writeFileSync(join(this.data, log), 'damaged\r\n');
    return log;
  }

  /** Empty when it doesn't answer. */
  ask(user: string, command: string, password = this.#stack.password(user)): string {
    const { REDISCUE_TLS: tls } = this.#stack.environment;
    const args = ['-p', String(this.port), ...(tls ? ['--tls', '--cacert', `${tls}/ca.crt`] : [])];
    try {
      const reply = this.#stack.world.run('redis-cli', args, { input: `AUTH ${user} ${password}\n${command}\n` });
      return reply.replace(/^OK\n/, '').trim();
    } catch {
      return '';
    }
  }
}
