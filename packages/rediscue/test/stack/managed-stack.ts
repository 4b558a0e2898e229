import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePortBlock, type World } from '../../../../testbed/index.ts';
import type { Address, Login } from '../../../../testbed/replicated/index.ts';
import { processesIn } from '../../../../testbed/replicated/index.ts';
import type { Answer } from '../../src/watch/agent/session-messages.ts';
import { type RunOptions, rediscue, runCommand } from '../run.ts';

export interface StatusNode extends Address {
  name: string;
  pid: number | null;
  role: 'primary' | 'replica' | null;
}

/** What `rediscue status --json` says; more may stand there. */
export interface Status {
  status: string;
  primary: Address | null;
  nodes: StatusNode[];
  sentinels: (Address & { name: string; pid: number | null })[];
  proxy: { port: number; pid: number | null } | null;
  /** Process id. */
  supervisor: number | null;
}

/** A stack that is driven as a person drives it: by the command line alone. */
export class ManagedStack {
  readonly world: World;
  readonly folder: string;
  readonly port: number;
  readonly #settings: readonly string[];

  private constructor(world: World, port: number, settings: readonly string[]) {
    this.world = world;
    this.folder = join(world.folder, '.rediscue');
    this.port = port;
    this.#settings = settings;
    // What a test leaves behind would run on without end.
    world.defer(() => {
      for (const pid of processesIn(this.folder)) process.kill(pid, 'SIGKILL');
    });
  }

  /** Started, and healthy. */
  static async up(world: World, settings: readonly string[] = []): Promise<ManagedStack> {
    const stack = new ManagedStack(world, await freePortBlock(), settings);
    await stack.run('up');
    return stack;
  }

  /** One call of the command line, whatever comes of it. */
  async attempt(
    command: 'up' | 'down' | 'status' | 'failover',
    { during }: Pick<RunOptions, 'during'> = {},
  ): Promise<Omit<Answer, 'status'> & { status: number | null }> {
    const more = command === 'status' ? [] : ['--yes'];
    if (command === 'up') more.push('--detach', '--port', String(this.port), ...this.#settings);
    const words = [command, '--dir', this.folder, ...more, '--json'];
    return during ? rediscue(this.world, words, { during }) : runCommand(this.world, words);
  }

  /** Throws what it said where it was not done. */
  async run(command: 'up' | 'down' | 'failover'): Promise<Answer> {
    const run = await this.attempt(command);
    const { status, stdout, stderr } = run;
    if (status !== 0) throw new Error(`rediscue ${command} ended with ${status}: ${stderr}${stdout}`);
    return { status, stdout, stderr };
  }

  async status(): Promise<Status> {
    const { stdout, stderr } = await this.attempt('status');
    try {
      return JSON.parse(stdout) as Status;
    } catch {
      throw new Error(`rediscue status said no JSON: ${stderr}${stdout}`);
    }
  }

  login(username: 'app' | 'admin' | 'metrics' | 'supervisor'): Login {
    const secrets = JSON.parse(readFileSync(join(this.folder, 'secrets.json'), 'utf8')) as Record<string, string>;
    return { username, password: secrets[username] as string };
  }
}
