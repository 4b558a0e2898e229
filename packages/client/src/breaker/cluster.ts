import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientAdapter, ConnectionSettings, ServerAddress, Words } from '../clients/adapter.ts';
import { adapterOf } from '../clients/index.ts';
import { type Slot, slotOf } from '../clients/slot.ts';
import type { SlotMap } from '../clients/slot-map.ts';
import { within } from '../common/within.ts';
import { isReply } from '../faults/origin.ts';
import { probe } from '../ready/probe.ts';
import { Breaker, type RedisState } from './breaker.ts';
import { isRead } from './commands.ts';
import { answerMs, type Link } from './tester.ts';

const rerouteMs = 250;
const refreshMs = 1000;

/**
 * Keeps a breaker for each primary of a cluster, and gets new slot maps while one of them has trouble. Its own trouble
 * is that of the whole client, and ends as soon as any primary answers.
 */
export class ClusterBreaker extends Breaker {
  readonly #adapter: ClientAdapter;
  readonly #map: SlotMap;
  readonly #shards = new Map<string, Breaker>();
  /** A slot stays with its breaker until the waiting commands are woken, so that no later one overtakes them. */
  readonly #held = new Map<number, Breaker>();
  /** The same for commands that wait for the client's connection. */
  #wasAway = false;
  #isFollowing = false;

  constructor(adapter: ClientAdapter, map: SlotMap) {
    super(adapter, () => void this.#follow());
    this.#adapter = adapter;
    this.#map = map;
  }

  override of(slot: Slot, words?: Words): Breaker {
    this.#wasAway = !this.#adapter.isReady || (this.#wasAway && this.trouble !== null);
    if (slot === undefined || this.#wasAway) return this;
    // A replica may answer while its primary doesn't.
    if (this.#map.readsFromReplicas && words && isRead(words)) return this;
    const held = this.#held.get(slot);
    if (held?.trouble) return held;
    const node = this.#map.ownerOf(slot);
    if (node === undefined) return this;
    const shard = this.#shards.get(node) ?? this.#add(node);
    if (shard.trouble) this.#held.set(slot, shard);
    return shard;
  }

  /** The fault of a shard shows, but doesn't open the breaker of the client. */
  override get state(): RedisState {
    const own = super.state;
    const [oldest] = this.#failing.map(([, { state }]) => state).sort((a, b) => Number(a.since) - Number(b.since));
    return own.breaker === 'closed' && oldest ? { ...oldest, breaker: 'closed' } : own;
  }

  /** The client would send it to a random node. */
  override ping(): Promise<unknown> {
    const answers = this.#map.primaries().map((node) => pingNode(this.#map, node));
    return Promise.any(answers).catch(({ errors }: AggregateError) => {
      throw errors.find(isReply) ?? errors[0] ?? closed();
    });
  }

  get #failing(): [node: string, Breaker][] {
    return [...this.#shards].filter(([, { trouble }]) => trouble !== null);
  }

  #add(node: string): Breaker {
    const shard = new Breaker(linkTo(node, this.#adapter, this.#map), () => void this.#follow(), this.options);
    this.#shards.set(node, shard);
    return shard;
  }

  /** Clients ask for a new map after MOVED or a closed connection. A silent node causes neither. */
  async #follow(): Promise<void> {
    if (this.#isFollowing) return;
    this.#isFollowing = true;
    const rerouting = setInterval(() => this.#reroute(), rerouteMs).unref();
    do {
      if (this.#adapter.isReady) await this.#refresh();
      await sleep(refreshMs, undefined, { ref: false });
    } while (this.#adapter.isOpen && (this.trouble !== null || this.#failing.length > 0));
    clearInterval(rerouting);
    this.#reroute();
    this.#isFollowing = false;
  }

  /** Lets waiting commands find the present owner of their slot. */
  #reroute(): void {
    this.#held.clear();
    const primaries = this.#map.primaries();
    for (const [node, shard] of this.#shards) {
      shard.wake();
      if (!primaries.includes(node)) this.#shards.delete(node);
    }
  }

  async #refresh(): Promise<void> {
    const failing = new Set(this.#failing.map(([node]) => node));
    const others = this.#map.primaries().filter((node) => !failing.has(node));
    const troubles = [this, ...this.#shards.values()].flatMap(({ trouble }) => trouble ?? []);
    if (others.length === 0 && this.trouble === null) this.suspect(troubles[0]?.cause);
    // These nodes answer, so they would say MOVED.
    if (troubles.every(({ fault }) => fault.meaning === 'full' || fault.meaning === 'settings')) return;
    let source = await this.#answeringNode(others).catch(() => undefined);
    if (!source && this.#adapter.isReady) {
      this.miss();
      source = await this.#answeringRoot().catch(() => undefined);
    }
    if (this.#adapter.isReady) this.#map.refresh(source, failing);
  }

  #answeringNode(nodes: readonly string[]): Promise<ServerAddress> {
    const answers = nodes.map(async (node) => {
      await pingNode(this.#map, node).catch((error) => {
        if (!isReply(error)) throw error;
      });
      return this.#map.addressOf(node);
    });
    return within(answerMs, Promise.any(answers));
  }

  /** The client may know no other primary, and the name of a root node may lead to the new one. */
  #answeringRoot(): Promise<ServerAddress> {
    const { settings } = this.#adapter;
    const limits = { until: performance.now() + 2 * answerMs, pingLimitMs: answerMs };
    return Promise.any(
      settings.servers.map((root) => probe({ ...settings, servers: [root] }, limits, false).then(() => root)),
    );
  }
}

const closed = (): Error => new Error('Connection is closed.');

/** One at a time for each node: they would pile up on a silent connection. */
const pings = new WeakMap<object, Promise<unknown>>();

async function pingNode(map: SlotMap, node: string): Promise<unknown> {
  const client = await map.clientOf(node);
  if (!client) throw closed();
  const ping =
    pings.get(client) ??
    adapterOf(client)
      .send(['PING'])
      .finally(() => pings.delete(client));
  pings.set(client, ping);
  return ping;
}

/** One primary, as if it had a client of its own. That client closes when the node loses its slots. */
const linkTo = (node: string, cluster: ClientAdapter, map: SlotMap): Link => ({
  library: cluster.library,
  get settings(): ConnectionSettings {
    const { settings } = cluster;
    return {
      ...settings,
      servers: [map.addressOf(node)],
      entry: settings.named ?? (() => settings),
      hasKey: (key) => map.ownerOf(slotOf(key) as number) === node,
    };
  },
  get isReady() {
    return cluster.isReady;
  },
  get isOpen() {
    return cluster.isOpen && map.primaries().includes(node);
  },
  connect: () => cluster.connect(),
  reconnect: async () => {
    const client = await within(answerMs, map.clientOf(node)).catch(() => undefined);
    // While node-redis connects again, it follows its own reconnect strategy.
    if (client && (adapterOf(client).isReady || cluster.library === 'ioredis')) adapterOf(client).reconnect();
  },
  send: () => pingNode(map, node),
});
