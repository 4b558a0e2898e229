import { setTimeout as sleep } from 'node:timers/promises';
import {
  type ClientLine,
  type Command,
  infoParts,
  numberOf,
  parseClientList,
  parseInfo,
  type Reply,
} from '../redis/index.ts';
import type { NodeLoad } from './contract.ts';
import type { Layout } from './layout.ts';
import type { Stack } from './stack.ts';
import { MemberConnection } from './supervisor/member-connection.ts';

/** A healthy server answers within this time. */
const patienceMs = 500;
/** Users that are the stack itself. */
const ownUsers = ['supervisor', 'sentinel', 'replication'];
/** Listing more clients takes too long, and then ours make no difference. */
const listedClients = 500;
/** Commands that the stack itself sends all the time, and that no app sends for its data. */
const upkeep =
  /^cmdstat_(info|ping|auth|hello|role|select|client|config|acl|cluster|command|replconf|psync|subscribe)\b/;
/** At most: each Sentinel says hello to each node by PUBLISH. */
const hellosPerSecond = 2;

interface CommandCount {
  at: number;
  commands: number;
  hellos: number;
}

/** Measures what apps do with each node, without the stack's own clients and commands. */
export class LoadMeter implements Disposable {
  readonly #password: string;
  readonly #talks = new Map<string, MemberConnection>();
  readonly #counted = new Map<string, CommandCount>();

  constructor(password: string) {
    this.#password = password;
  }

  /** Null for a node that doesn't answer. Commands are counted from the second call on. */
  read({ nodes, sentinels }: Stack, files: Layout): Promise<(NodeLoad | null)[]> {
    return Promise.all(nodes.map((node) => this.#readNode(node.name, files.member(node).socket, sentinels.length)));
  }

  async #readNode(name: string, socket: string, sentinels: number): Promise<NodeLoad | null> {
    const replies = await this.#ask(name, socket, ['INFO', 'everything']);
    const info = parseInfo(replies?.[0] ?? null);
    const connected = numberOf(info?.get('connected_clients'));
    const memoryBytes = numberOf(info?.get('used_memory'));
    if (info === undefined || connected === undefined || memoryBytes === undefined) return null;
    const clients = connected > listedClients ? connected : await this.#countApps(name, socket);
    return {
      name,
      opsPerSecond: this.#opsPerSecond(name, info, sentinels),
      memoryBytes,
      clients: clients ?? connected,
    };
  }

  #opsPerSecond(name: string, info: ReadonlyMap<string, string>, sentinels: number): number | null {
    const calls = [...info].flatMap(([field, value]) =>
      field.startsWith('cmdstat_') && !upkeep.test(field)
        ? [{ field, count: Number(infoParts(value).get('calls')) }]
        : [],
    );
    const sum = (isHello: boolean) =>
      calls.reduce((all, { field, count }) => all + ((field === 'cmdstat_publish') === isHello ? count : 0), 0);
    const now = { at: performance.now(), commands: sum(false), hellos: sum(true) };
    const before = this.#counted.get(name);
    this.#counted.set(name, now);
    // A restart sets the counters back.
    if (before === undefined || now.commands < before.commands) return null;
    const seconds = (now.at - before.at) / 1000;
    const published = Math.max(0, now.hellos - before.hellos - sentinels * hellosPerSecond * Math.ceil(seconds));
    return Math.round((now.commands - before.commands + published) / seconds);
  }

  async #countApps(name: string, socket: string): Promise<number | null> {
    const replies = await this.#ask(name, socket, ['CLIENT', 'LIST']);
    // Servers of the stack are listed, too: M is the primary.
    const isApp = ({ user, flags }: ClientLine) => !ownUsers.includes(user) && !flags.includes('M');
    return parseClientList(replies?.[0] ?? null)?.filter(isApp).length ?? null;
  }

  /** Null when it doesn't answer in time. The connection is opened by the first call, and ready for the next one. */
  async #ask(name: string, socket: string, question: Command): Promise<Reply[] | null> {
    const talk = this.#talks.getOrInsertComputed(
      name,
      () => new MemberConnection(socket, this.#password, () => undefined),
    );
    talk.open();
    const late = new AbortController();
    const replies = await Promise.race([
      talk.ask([question]),
      sleep(patienceMs, 'late' as const, { signal: late.signal }).catch(() => null),
    ]);
    late.abort();
    if (replies !== 'late') return replies;
    talk.close();
    return null;
  }

  [Symbol.dispose](): void {
    for (const talk of this.#talks.values()) talk.close();
  }
}
