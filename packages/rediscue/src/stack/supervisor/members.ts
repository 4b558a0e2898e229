import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { NodeView, SentinelView, View } from '../decide/view.ts';
import { restoreFiles, versionOf } from '../files/index.ts';
import { HeldData } from '../held/held-data.ts';
import { findsKeys, persistenceOf } from '../held/on-disk.ts';
import type { Layout } from '../layout.ts';
import { findServers } from '../processes/find.ts';
import { startServer } from '../processes/start.ts';
import { profiles } from '../profiles.ts';
import { type DesiredState, type Member, primaryName, type Stack } from '../stack.ts';
import { isOutdated } from '../wanted.ts';
import { tableQuestions } from './cluster-table.ts';
import { write } from './journal.ts';
import type { ProcessWatch } from './process-watch.ts';
import { ProxyWatch } from './proxy.ts';
import {
  type NodeAnswer,
  nodeQuestions,
  readNode,
  readSentinel,
  type SentinelAnswer,
  sentinelQuestions,
} from './questions.ts';
import { Watch } from './watch.ts';

/**
 * Sets the line of a redis.conf that says which primary the node replicates; null: none. Only for a stopped node,
 * because a running one has already read its file. The rest of the file stays.
 */
function writeRole(file: string, of: { host: string; port: number } | null): void {
  const lines = readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => !/^\s*(replicaof|slaveof)\s/i.test(line));
  const text = [...(of === null ? [] : [`replicaof ${of.host} ${of.port}`]), ...lines].join('\n');
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, text, { mode: 0o600 });
  renameSync(draft, file);
}

/** The last decision in a Sentinel's file; null when there was none, because a new Sentinel names the first node. */
function savedSentinel(configuration: string): SentinelAnswer | null {
  const text = textOf(configuration);
  const after = (words: string) => new RegExp(`^sentinel ${words} (.*)$`, 'm').exec(text)?.[1]?.split(' ') ?? [];
  const [id = ''] = after('myid');
  const [, port] = after(`monitor ${primaryName}`);
  const epoch = Number(after(`config-epoch ${primaryName}`)[0] ?? 0);
  return port === undefined || epoch === 0
    ? null
    : { id, port: Number(port), epoch, isFailingOver: false, isInDoubt: false, others: 0 };
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    // The file was removed. It is written again before the Sentinel starts, and the other Sentinels know as much.
    return '';
  }
}

/** All members of the stack, as they are now. */
export class Members {
  readonly stack: Stack;
  readonly layout: Layout;
  readonly nodes: readonly Watch<NodeAnswer>[];
  readonly sentinels: readonly Watch<SentinelAnswer>[];
  readonly proxy: ProxyWatch | null;
  /** Whether nodes have keys: from their answers when they have loaded everything, otherwise from their files. */
  readonly #hasData = new Map<string, boolean>();
  /** Stopped nodes whose files have less data than they had. */
  readonly #isCut = new Set<string>();
  readonly held: HeldData;

  constructor(stack: Stack, layout: Layout, password: string, onNews: () => void) {
    this.stack = stack;
    this.layout = layout;
    this.held = new HeldData(layout);
    const line = { layout, password };
    const questions = stack.topology === 'cluster' ? [...nodeQuestions, ...tableQuestions] : nodeQuestions;
    this.nodes = stack.nodes.map((member) => new Watch(member, line, questions, readNode, onNews));
    this.sentinels = stack.sentinels.map((member) => new Watch(member, line, sentinelQuestions, readSentinel, onNews));
    this.proxy = stack.proxy === undefined ? null : new ProxyWatch(stack.proxy, stack, layout, onNews);
  }

  /** All servers and Sentinels. */
  get all(): readonly Watch<unknown>[] {
    return [...this.nodes, ...this.sentinels];
  }

  named(name: string): Watch<unknown> {
    const found = this.all.find(({ member }) => member.name === name);
    if (found === undefined) throw new Error(`there is no server ${name}`);
    return found;
  }

  node(name: string): Watch<NodeAnswer> {
    return this.named(name) as Watch<NodeAnswer>;
  }

  /** Takes over the processes that already run, whoever started them. */
  async find(): Promise<void> {
    this.findProcesses();
    await this.#checkData(this.nodes);
    this.#recall(this.sentinels);
  }

  /** The same without reading their files, which only matter for decisions. */
  findProcesses(): void {
    const found = findServers(
      this.layout,
      this.all.map(({ member }) => member),
      this.stack.server,
    );
    for (const watch of this.all) {
      const process = found.get(watch.member.name);
      if (process !== undefined && watch.pid === null) watch.adopt(process.pid);
    }
    this.proxy?.find();
  }

  /** Checks all members, and returns those that have just exited. */
  async check(): Promise<ProcessWatch[]> {
    const ended = this.all.filter((watch) => watch.check());
    for (const { member, answer } of this.nodes)
      if (answer?.isLoading === false) this.#hasData.set(member.name, answer.keys > 0);
    // At every check, because someone may empty a folder while its node waits to be started.
    await this.#checkData(this.nodes.filter(({ pid }) => pid === null));
    this.#recall(this.sentinels.filter((sentinel) => ended.includes(sentinel)));
    return this.proxy?.check() ? [...ended, this.proxy] : ended;
  }

  /**
   * On systems where a pause (SIGSTOP) can't be detected, a server that stays silent is resumed. That does nothing to
   * one that runs.
   */
  wakeSilent(): void {
    // Late enough for a failover to come first, as with a pause that is seen.
    const afterMs = 2 * profiles[this.stack.profile].silentMs;
    for (const watch of this.all) if (watch.mayBeStopped && watch.silentMs > afterMs) watch.wake();
  }

  /** Sentinels also save decisions that they made while nobody asked them. */
  #recall(sentinels: Members['sentinels']): void {
    for (const sentinel of sentinels)
      sentinel.last = savedSentinel(this.layout.member(sentinel.member).configuration) ?? sentinel.last;
  }

  async #checkData(nodes: Members['nodes']): Promise<void> {
    for (const { member } of nodes) {
      const files = this.layout.member(member);
      this.#hasData.set(member.name, await findsKeys(files.data, await persistenceOf(files)));
      if (await this.held.isWhole(member.name)) this.#isCut.delete(member.name);
      else this.#isCut.add(member.name);
    }
  }

  /** `leader`: the node to replicate; null: none; missing: as the node's own file says. */
  async start(watch: Watch<unknown>, leader?: Member | null): Promise<void> {
    const { configuration } = this.layout.member(watch.member);
    try {
      await restoreFiles(this.layout.folder, this.stack, watch.member);
      // Never start a second server on the same files: another program may have started one.
      const running = findServers(this.layout, [watch.member], this.stack.server).get(watch.member.name);
      if (running !== undefined) return watch.adopt(running.pid);
      if (!leader && this.stack.nodes.includes(watch.member)) {
        const repaired = await this.held.repairLog(watch.member.name, () => versionOf(this.stack.server));
        if (repaired !== null)
          write(this.layout.journal, { event: 'data-back', member: watch.member.name, text: repaired });
      }
      if (leader !== undefined)
        writeRole(configuration, leader === null ? null : { host: this.stack.host, port: leader.port });
      const child = startServer(this.stack, this.layout, watch.member);
      if (child.pid === undefined) throw new Error(`can't start ${this.stack.server}`);
      watch.adopt(child.pid, child);
    } catch (error) {
      watch.postpone();
      throw error;
    }
  }

  /** `wanted` says which members run with outdated settings. */
  view(wanted: DesiredState | null = null): Pick<View, 'nodes' | 'sentinels' | 'profile'> {
    // Without its folder a node cannot save. It is not restarted when it has the only copy of the data.
    const hasCopy =
      this.stack.topology === 'cluster'
        ? this.nodes.some(({ last }) => last?.replication?.role === 'replica')
        : this.nodes.length > 1;
    const isLost = ({ isHomeless, hasLostSocket }: Watch<unknown>) =>
      isHomeless ? hasCopy : hasLostSocket && this.nodes.length > 1;
    const isOld = (watch: Watch<unknown>) =>
      watch.process !== 'ended' && (isOutdated(wanted, watch.member, watch.startedAt) || isLost(watch));
    return {
      profile: profiles[this.stack.profile],
      nodes: this.nodes.map((watch) => ({ ...this.#node(watch), isOutdated: isOld(watch) })),
      sentinels: this.sentinels.map((watch) => ({ ...sentinelView(watch), isOutdated: isOld(watch) })),
    };
  }

  #node({
    member,
    process,
    stoppedMs,
    silentMs,
    answerMs,
    waitMs,
    deaths,
    answer,
    isReachable,
  }: Watch<NodeAnswer>): Omit<NodeView, 'isOutdated'> {
    return {
      ...member,
      process,
      stoppedMs,
      silentMs,
      answerMs,
      waitMs,
      deaths,
      isReachable,
      state: stateOf(answer),
      replication: answer?.replication ?? null,
      hasData: this.#hasData.get(member.name) === true,
      isWhole: process !== 'ended' || !this.#isCut.has(member.name),
      heldOffset: this.held.offsetOf(member.name),
    };
  }
}

function stateOf(answer: NodeAnswer | null): NodeView['state'] {
  if (answer === null) return 'silent';
  return answer.isLoading ? 'loading' : 'ready';
}

const sentinelView = ({
  member,
  process,
  stoppedMs,
  silentMs,
  waitMs,
  hasAnswered,
  answer,
  last,
}: Watch<SentinelAnswer>): Omit<SentinelView, 'isOutdated'> => ({
  ...member,
  process,
  stoppedMs,
  silentMs,
  waitMs,
  hasAnswered,
  answer,
  decided: last,
});
