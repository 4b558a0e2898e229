import { join } from 'node:path';
import { Client, eventually, freePortBlock, serverBinary, type World } from '../../../../../testbed/index.ts';
import type { StackSettings } from '../../config/schema/index.ts';
import { layout } from '../layout.ts';
import { isSentinel, type Member, primaryName, type Stack } from '../stack.ts';
import { prepare, type Secrets, secretsOf, stackOf, type UserName } from './index.ts';

/** A stack whose members a test starts by hand from the files that were prepared, as the supervisor would. */
export class RunningStack {
  readonly world: World;
  readonly folder: string;
  readonly stack: Stack;
  readonly secrets: Secrets;

  private constructor(world: World, folder: string, stack: Stack, secrets: Secrets) {
    this.world = world;
    this.folder = folder;
    this.stack = stack;
    this.secrets = secrets;
  }

  static async prepared(world: World, settings: StackSettings = {}): Promise<RunningStack> {
    const folder = join(world.folder, '.rediscue');
    const stack = await stackOf(
      { port: await freePortBlock(), profile: 'fast', server: serverBinary, ...settings },
      null,
    );
    await prepare(folder, stack);
    return new RunningStack(world, folder, stack, await secretsOf(folder));
  }

  node(number: number): Member {
    return this.stack.nodes[number - 1] as Member;
  }

  member(name: string): Member {
    return [...this.stack.nodes, ...this.stack.sentinels].find((each) => each.name === name) as Member;
  }

  /** Starts a member and waits until it answers over its socket. */
  async start(member: Member): Promise<ReturnType<World['spawn']>> {
    const { data, log } = layout(this.folder).member(member);
    let output = '';
    const child = this.world.spawn(
      this.stack.server,
      isSentinel(member.name) ? ['../sentinel.conf', '--sentinel'] : ['../redis.conf'],
      {
        cwd: data,
        onOutput: (text) => {
          output += text;
        },
      },
    );
    await eventually(`${member.name} answers`, async () => {
      if (child.exitCode !== null) throw new Error(`it ended: ${output}, its log is ${log}`);
      const client = await this.inside(member);
      const answer = await client.call('PING');
      client.close();
      return answer;
    });
    return child;
  }

  /** Connects over the socket in the member's folder, with all rights. */
  inside(member: Member): Promise<Client> {
    return Client.open({
      path: layout(this.folder).member(member).socket,
      username: 'supervisor',
      password: this.secrets.supervisor,
    });
  }

  /** Connects over the network. */
  client(member: Member, username: UserName = 'app'): Promise<Client> {
    const tls = this.stack.tls ? { tls: { ca: layout(this.folder).certificates.authority } } : {};
    return Client.open({
      host: this.stack.host,
      port: member.port,
      username,
      password: this.secrets[username],
      ...tls,
    });
  }

  /** Asks over the socket, on a connection of its own. */
  async ask(member: Member, ...command: string[]) {
    const client = await this.inside(member);
    try {
      return await client.call(...command);
    } finally {
      client.close();
    }
  }

  async info(member: Member, field: string): Promise<string | undefined> {
    return new RegExp(`^${field}:(.*)\\r?$`, 'm').exec(String(await this.ask(member, 'INFO')))?.[1]?.trim();
  }

  /** The port of the primary, from the Sentinels. */
  async primaryPort(sentinel: Member): Promise<number> {
    const address = (await this.ask(sentinel, 'SENTINEL', 'get-master-addr-by-name', primaryName)) as Buffer[];
    return Number(String(address[1]));
  }
}
