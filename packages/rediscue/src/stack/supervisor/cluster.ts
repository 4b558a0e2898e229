import { parseInfo } from '../../redis/index.ts';
import type { StackEvent } from '../contract.ts';
import { type ClusterAction, type ClusterNodeView, decideCluster } from '../decide/cluster.ts';
import type { DesiredState } from '../stack.ts';
import { savedTable } from './cluster-table.ts';
import { write } from './journal.ts';
import { awaitLastWrites } from './last-writes.ts';
import type { Leadership } from './leadership.ts';
import type { Members } from './members.ts';

/** How long a replica has to take over. The other primaries may refuse their votes at first. */
const relievingMs = 2000;
/** A request that cannot be fulfilled for this long is dropped: a late failover would surprise people. */
const patienceMs = 15_000;
/** A replica tries to take over for this long after it was asked. Source: cluster.h, `CLUSTER_MF_TIMEOUT`. */
const attemptMs = 5000;
/** The other members aren't checked while we wait for an answer. */
const answerMs = 200;

/** Carries out what `decideCluster` decides. Throws when a member refuses. */
export class ClusterKeeper {
  readonly #members: Members;
  /** When replicas were asked to take over from a running primary. */
  readonly #asked = new Map<string, number>();
  /** The last request whose successor we have seen as a replica. */
  #begun: string | null = null;

  constructor(members: Members) {
    this.#members = members;
  }

  /** The actions that are needed now. */
  async decide(wanted: DesiredState | null): Promise<ClusterAction[]> {
    const actions = this.#byLastAnswers(wanted);
    if (!actions.some((action) => action.do === 'take-over')) return actions;
    const ended = this.#members.nodes.filter(({ process }) => process === 'ended');
    await Promise.all(ended.map(({ member }) => awaitLastWrites(this.#members, member.name)));
    return this.#byLastAnswers(wanted);
  }

  #byLastAnswers(wanted: DesiredState | null): ClusterAction[] {
    const members = this.#members;
    const { profile, nodes } = members.view(wanted);
    const withTables = nodes.map((node, index): ClusterNodeView => {
      const table = members.nodes[index]?.answer?.table ?? null;
      const hasAnswered = node.process !== 'ended' && table !== null;
      return { ...node, table, saved: hasAnswered ? null : savedTable(members.layout.member(node).data) };
    });
    return decideCluster({ profile, primaries: members.stack.primaries, nodes: withTables });
  }

  /**
   * Handles a user's request that a replica take over from its primary, without losing a write. It is answered when
   * that is done, or cannot be.
   */
  async fulfil({ to, request }: NonNullable<DesiredState['failover']>, leadership: Leadership): Promise<void> {
    const successor = this.#members.nodes.find(({ member }) => member.name === to);
    // The user may have seen a newer state than our last answer shows. On a slow machine, we may have none at all.
    if (successor?.process === 'running' && successor.answer?.table?.self.role !== 'replica')
      await successor.askNow(answerMs);
    const role = successor?.answer?.table?.self.role;
    const isLate = Date.now() - Date.parse(request) > patienceMs;
    if (successor !== undefined && role !== 'primary') {
      const { name } = successor.member;
      if (role === 'replica') this.#begun = request;
      if (role === 'replica' && !isLate) await this.#relieve(name);
      // The last attempt may still succeed.
      if (!isLate || this.#sinceAsked(name) < attemptMs) return;
    }
    if (successor !== undefined && role === 'primary' && this.#begun === request)
      this.#record('primary-changed', successor.member.name, `${to} is now a primary (planned failover)`);
    else this.#record('failover-undone', to, `no failover: ${whyNot(to, isLate)}`);
    // A cluster has several primaries, so the answer is stored without the name of one.
    leadership.take(to ?? this.#members.nodes[0]?.member.name ?? '', 0);
    leadership.answer(request);
  }

  async act(action: ClusterAction): Promise<void> {
    const { stack } = this.#members;
    switch (action.do) {
      case 'start':
        await this.#members.start(this.#members.named(action.member));
        return this.#record('started', action.member, `${action.member} started`);
      case 'kill':
        if (!this.#members.named(action.member).kill()) return;
        return this.#record(
          'killed',
          action.member,
          `${action.member} was killed, so it can't accept writes that would be lost: ${action.why}`,
        );
      case 'wake':
        this.#members.named(action.member).wake();
        return this.#record('woken', action.member, `${action.member} was paused (SIGSTOP), and is running again`);
      case 'restart':
        this.#members.named(action.member).terminate();
        return this.#record('restarted', action.member, this.#members.named(action.member).restartText);
      case 'rank':
        // An interrupted creation has already set it, and a node refuses a second one.
        if (
          parseInfo(await this.#members.node(action.node).talk.send('CLUSTER', 'INFO'))?.get('cluster_my_epoch') !== '0'
        )
          return;
        return this.#command(action.node, 'SET-CONFIG-EPOCH', String(action.epoch));
      case 'meet':
        return this.#command(action.node, 'MEET', stack.host, String(action.port));
      case 'serve': {
        // ADDSLOTSRANGE exists since 7.0.
        await this.#command(
          action.node,
          'ADDSLOTS',
          ...Array.from({ length: action.to - action.from + 1 }, (_, index) => String(action.from + index)),
        );
        return this.#record(
          'primary-changed',
          action.node,
          `${action.node} serves slots ${action.from} to ${action.to}`,
        );
      }
      case 'forget':
        return this.#command(action.node, 'FORGET', action.id);
      case 'replicate':
        return this.#command(action.node, 'REPLICATE', action.id);
      case 'take-over':
        await this.#command(action.node, 'FAILOVER', 'TAKEOVER');
        return this.#record('primary-changed', action.node, `${action.why}. ${action.node} is now a primary`);
      case 'relieve':
        if (await this.#relieve(action.node))
          this.#record(
            'primary-changed',
            action.node,
            `${action.node} becomes a primary without losing writes: ${action.why}`,
          );
        return;
    }
  }

  /**
   * The primary pauses writes until the replica has all of them, and the other primaries vote for it. False when the
   * replica was asked a moment ago.
   */
  async #relieve(name: string): Promise<boolean> {
    if (this.#sinceAsked(name) < relievingMs) return false;
    this.#asked.set(name, performance.now());
    await this.#command(name, 'FAILOVER');
    return true;
  }

  #sinceAsked(name: string): number {
    return performance.now() - (this.#asked.get(name) ?? Number.NEGATIVE_INFINITY);
  }

  async #command(name: string, ...words: string[]): Promise<void> {
    const node = this.#members.node(name);
    await node.talk.send('CLUSTER', ...words);
    node.forget();
  }

  #record(event: StackEvent['event'], member: string | null, text: string): void {
    write(this.#members.layout.journal, { event, member, text });
  }
}

function whyNot(to: string | null, isLate: boolean): string {
  if (to === null) return 'a cluster has several primaries. Choose the replica that should become one';
  return isLate ? `${to} wasn't ready in time` : `${to} isn't a replica`;
}
