import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  can,
  eventually,
  type Namespace,
  namespace,
  preferCpu,
  runFolders,
  Server,
  type ServerOptions,
  type World,
} from '../../../../testbed/index.ts';
import { homeOf } from '../../src/watch/agent/home.ts';
import type { Answer } from '../../src/watch/agent/session-messages.ts';
import type { Entry } from '../../src/watch/notices/journal.ts';
import type { Notice } from '../../src/watch/notices/notice.ts';
import { readStore } from '../../src/watch/store/index.ts';
import type { TimelineEvent } from '../../src/watch/store/tables/events.ts';
import { program, runCommand } from '../run.ts';
import { askUntil } from './agent.ts';

/** What a channel writes of a notice. */
export type Message = Omit<Notice, 'at' | 'since'> & { at: string; since: string; affectedCount: number };

/** A network of its own: the agent finds the servers of its test there, and none of anybody else. */
export class Site {
  readonly world: World;
  readonly network: Namespace;
  /** Of all servers. */
  readonly password: string;
  #machines = 0;

  constructor(world: World, hosts?: string) {
    this.world = world;
    this.password = world.secret();
    this.network = namespace(world, hosts === undefined ? {} : { hosts: `127.0.0.1 localhost\n${hosts}` });
  }

  /** How a server is run here, and reached from the test. */
  options({ config, ...more }: ServerOptions = {}, network = this.network): ServerOptions {
    const { password } = this;
    const own = { bind: '0.0.0.0', requirepass: password, masterauth: password };
    return { host: network.inside, through: network.exec, login: { password }, ...more, config: { ...own, ...config } };
  }

  /** Ports need not be free on this machine. */
  server(port: number, options: ServerOptions = {}, network = this.network): Promise<Server> {
    return new Server(this.world, port, this.options(options, network)).start();
  }

  /** `redis://:PASSWORD@127.0.0.1:6401` */
  url(port: number, host = '127.0.0.1', scheme = 'redis'): string {
    return `${scheme}://:${this.password}@${host}:${port}`;
  }

  /** Another machine: its address here, and the network that its servers run in. */
  machine(): { address: string; network: Namespace; cut(): void; heal(): void } {
    this.#machines += 1;
    const network = namespace(this.world);
    const [here, there] = [`m${this.#machines}a`, `m${this.#machines}b`];
    const address = `192.168.${this.#machines}.2`;
    this.network.run('ip', 'link', 'add', here, 'type', 'veth', 'peer', 'name', there, 'netns', network.name);
    this.network.run('ip', 'addr', 'add', `192.168.${this.#machines}.1/24`, 'dev', here);
    this.network.run('ip', 'link', 'set', here, 'up');
    network.run('ip', 'addr', 'add', `${address}/24`, 'dev', there);
    network.run('ip', 'link', 'set', there, 'up');
    const drop = (change: '-A' | '-D') => network.run('iptables', change, 'INPUT', '-i', there, '-j', 'DROP');
    return { address, network, cut: () => drop('-A'), heal: () => drop('-D') };
  }

  project(name: string, files: Record<string, string>): Project {
    return new Project(this, name, files);
  }
}

const settings = 'watch:\n  notify: [{ service: file, path: messages.jsonl }]\n';

/** An application's folder with an agent that writes its messages into a file. */
export class Project {
  readonly site: Site;
  readonly folder: string;
  /** Of `watch:` in rediscue.yaml. */
  readonly settings = settings;
  /** No container engine of this machine belongs to the test. */
  readonly environment: Record<string, string> = { DOCKER_HOST: 'unix:///nonexistent' };
  readonly #read = new Set<number>();

  constructor(site: Site, name: string, files: Record<string, string>) {
    this.site = site;
    this.folder = join(site.world.folder, name);
    for (const [path, text] of Object.entries({ 'rediscue.yaml': settings, ...files })) this.write(path, text);
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true });
    writeFileSync(join(this.folder, path), text);
  }

  has(path: string): boolean {
    return existsSync(join(this.folder, path));
  }

  /** Starts `rediscue watch`, and waits until it watches. */
  async watch(onProcess?: (pid: number) => unknown, isPreferred = true): Promise<Watch> {
    const watch = this.start('watch', '--json', '--port', '0');
    if (watch.child.pid !== undefined) onProcess?.(watch.child.pid);
    const isStarted = () => watch.hasEnded || watch.stdout.includes('"event":"started"');
    await eventually('the agent watches', isStarted, { withinMs: 180_000 });
    if (watch.hasEnded) throw new Error(`the agent ended: ${watch.stdout}${watch.stderr}`);
    if (isPreferred) this.preferAgent(watch);
    return watch;
  }

  /** A message waits only 6 s for its cause, however busy other tests keep this machine. */
  preferAgent(watch: Watch): void {
    if (can('cgroups')) for (const pid of watch.processes()) preferCpu(this.site.world, pid);
  }

  /** Runs a command whose process doesn't matter. */
  command(...args: string[]): Promise<Answer> {
    const { site, folder, environment } = this;
    return runCommand(site.world, args, { folder, environment, through: site.network.exec });
  }

  start(...args: string[]): Watch {
    return new Watch(this, args);
  }

  /** All messages that were sent, except those about other tests that run out of memory on purpose. */
  messages(): Message[] {
    const file = join(this.folder, 'messages.jsonl');
    if (!existsSync(file)) return [];
    const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as Message).filter(({ rule }) => rule !== 'host-killed-process');
  }

  /** The timeline. */
  async events(): Promise<TimelineEvent[]> {
    const store = await readStore(homeOf(this.folder));
    try {
      return store.events();
    } finally {
      store.close();
    }
  }

  /** Waits until the server with this port has answered a probe of the agent. */
  async probed(port: number): Promise<void> {
    await askUntil(`the agent has asked port ${port}`, async () => {
      const store = await readStore(homeOf(this.folder));
      const to = Date.now();
      const all = store.series({ subject: {}, name: 'redis_up', from: to - 600_000, to, maxPoints: 10 });
      store.close();
      return all.some(({ subject, max }) => subject.instance.endsWith(`:${port}`) && max.includes(1));
    });
  }

  /** Waits until the agent has written down that all messages arrived. */
  async remembered(): Promise<void> {
    await askUntil('the agent remembers its messages', async () => {
      const store = await readStore(homeOf(this.folder));
      const journal = store.entries().find(({ id }) => id === 'notices')?.entry as unknown as Entry[] | undefined;
      store.close();
      return journal?.length && journal.every(({ waiting }) => waiting === null);
    });
  }

  /** Waits for the next message on something. */
  async next(event: Message['event'], about: Partial<Message> = {}): Promise<Message> {
    const isMeant = (message: Message) =>
      Object.entries({ event, ...about }).every(([name, value]) => message[name as keyof Message] === value);
    const index = await eventually(
      `a message: ${event} ${JSON.stringify(about)}`,
      () => this.messages().findIndex((message, at) => !this.#read.has(at) && isMeant(message)) + 1,
      // Some faults are only found by the diagnosis of each minute.
      { withinMs: 150_000 },
    );
    this.#read.add(index - 1);
    return this.messages()[index - 1] as Message;
  }
}

/** The program as a person starts it. */
export class Watch {
  readonly child: ChildProcess;
  readonly status: Promise<number | null>;
  stdout = '';
  stderr = '';

  constructor({ site, folder, environment }: Project, args: readonly string[]) {
    const [command, ...words] = [...site.network.exec, ...program, ...args] as [string, ...string[]];
    const env = { PATH: process.env.PATH, HOME: site.world.folder, LANG: 'C.UTF-8', ...runFolders, ...environment };
    this.child = spawn(command, words, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
    site.world.defer(() => this.child.kill('SIGKILL'));
    this.child.stdout?.on('data', (chunk: Buffer) => {
      this.stdout += chunk.toString();
    });
    this.child.stderr?.on('data', (chunk: Buffer) => {
      this.stderr += chunk.toString();
    });
    this.status = new Promise((resolve) => this.child.once('close', resolve));
  }

  get hasEnded(): boolean {
    return this.child.exitCode !== null || this.child.signalCode !== null;
  }

  /** Its exit status. If it hangs, the error names the command, and has what it printed. */
  async ended(): Promise<number | null> {
    let isClosed = false;
    void this.status.then(() => {
      isClosed = true;
    });
    await eventually(
      `${this.child.spawnargs.slice(-4).join(' ')} ends`,
      () => {
        if (isClosed) return true;
        throw new Error(`it ${this.hasEnded ? 'left its output open' : 'still runs'}: ${this.stdout}${this.stderr}`);
      },
      { withinMs: 150_000 },
    );
    return this.status;
  }

  /** The agent, and the process that diagnoses for it. */
  processes(): number[] {
    const { pid } = this.child;
    const read = (path: string) => {
      try {
        return readFileSync(`/proc/${path}`, 'utf8');
      } catch {
        // It has exited meanwhile.
        return '';
      }
    };
    const children = read(`${pid}/task/${pid}/children`).match(/\d+/g) ?? [];
    return [pid, ...children.filter((child) => read(`${child}/cmdline`).includes('session'))].map(Number);
  }

  /** As Ctrl-C does it. */
  async stop(signal: NodeJS.Signals = 'SIGINT'): Promise<number | null> {
    this.child.kill(signal);
    return this.status;
  }
}
