import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, numberOf, parseConfig, parseInfo, RedisError, type Reply } from '../../redis/index.ts';
import type { Layout } from '../layout.ts';
import type { Member, Stack } from '../stack.ts';
import { readState } from '../state-file.ts';
import { MemberConnection } from '../supervisor/member-connection.ts';

/** A healthy node answers within this time. */
const answerMs = 200;
/** The supervisor names a new primary sooner. After this time it hangs, and the Sentinels may have chosen one. */
const undecidedMs = 500;

/**
 * A new primary refuses writes until enough replicas follow it. Clients wait this long for that, and can then at least
 * read. After a restart of the primary, its replicas need up to a second to connect, and another one to copy its data.
 */
const joiningMs = { whileOthersRun: 5000, otherwise: 1000 };

/** A server that is loading its data answers INFO. PING then returns an error. */
const questions: readonly Command[] = [['INFO', 'replication'], ['PING'], ['CONFIG', 'GET', 'min-replicas-to-write']];

type Role = 'primary' | 'primary-without-replicas' | 'replica' | 'busy';

interface Node {
  member: Member;
  talk: MemberConnection;
}

/**
 * Knows where the primary is: the node that the supervisor has named, once that node says so itself. Two nodes may call
 * themselves primary for a moment, so the answers alone are not enough.
 */
export class PrimaryFinder {
  readonly #nodes: Node[] = [];
  readonly #layout: Layout;
  readonly #password: string;
  /** The supervisor's decision that was followed last. */
  #named: string | undefined;
  #current: Node | undefined;
  readonly #now: () => number;
  #foundAt: number;
  /** Since when the current primary lacks replicas. */
  #aloneSince: number | null = null;
  #round: Promise<Member | null> = Promise.resolve(null);
  #next: Promise<Member | null> | null = null;
  /** Called when the current primary is replaced, or has become a replica. */
  onReplaced: () => void = () => undefined;

  constructor({ nodes }: Stack, layout: Layout, password: string, now = () => performance.now()) {
    this.#layout = layout;
    this.#password = password;
    this.#now = now;
    this.#foundAt = now();
    this.#addNodes(nodes);
  }

  /** A stack may grow while its proxy runs. */
  #addNodes(nodes = readState<Stack>(this.#layout.stack)?.nodes ?? []): void {
    for (const member of nodes.slice(this.#nodes.length)) {
      // A primary that is replaced closes its connections.
      const talk = new MemberConnection(this.#layout.member(member).socket, this.#password, () => void this.find());
      this.#nodes.push({ member, talk });
    }
  }

  /** The primary, by an answer to a question that is sent after this call. Null: no node accepts writes now. */
  find(): Promise<Member | null> {
    // The current round may have asked before something changed. All who wait share the next one.
    this.#next ??= this.#round.then(() => {
      this.#next = null;
      this.#round = this.#check();
      return this.#round;
    });
    return this.#next;
  }

  async #check(): Promise<Member | null> {
    const named = readState<{ node: string }>(this.#layout.leader)?.node;
    if (named !== undefined && named !== this.#named) {
      this.#named = named;
      this.#addNodes();
      this.#follow(this.#nodes.find(({ member }) => member.name === named));
    }
    const role = this.#current === undefined ? null : await roleOf(this.#current);
    const now = this.#now();
    if (role === 'replica') this.onReplaced();
    this.#aloneSince = role === 'primary-without-replicas' ? (this.#aloneSince ?? now) : null;
    if (this.#aloneSince !== null && now - this.#aloneSince < this.#joiningMs()) return null;
    const isPrimary = role === 'primary' || role === 'primary-without-replicas';
    if (!isPrimary && (now - this.#foundAt < undecidedMs || !(await this.#followSentinels())))
      // SCRIPT KILL has to reach a primary that is busy with a script.
      return role === 'busy' ? (this.#current?.member ?? null) : null;
    this.#foundAt = now;
    // The Sentinels' choice may have to wait for its replicas too.
    return isPrimary ? (this.#current?.member ?? null) : this.#check();
  }

  #joiningMs(): number {
    const others = this.#nodes.filter((node) => node !== this.#current);
    for (const { talk } of others) talk.open();
    return others.some(({ talk }) => talk.isOpen) ? joiningMs.whileOthersRun : joiningMs.otherwise;
  }

  /** The supervisor hangs: the only other primary is the Sentinels' choice. False when there is none. */
  async #followSentinels(): Promise<boolean> {
    this.#addNodes();
    const others = this.#nodes.filter((node) => node !== this.#current);
    const roles = await Promise.all(others.map(roleOf));
    const [first, ...more] = others.filter((_, index) => roles[index]?.startsWith('primary'));
    if (first === undefined || more.length > 0) return false;
    this.#follow(first);
    return true;
  }

  #follow(node: Node | undefined): void {
    if (node === this.#current) return;
    this.#current = node;
    this.#aloneSince = null;
    this.onReplaced();
  }
}

/** Null when it doesn't answer, or is loading its data. */
async function roleOf({ talk }: Node): Promise<Role | null> {
  if (!talk.isOpen) {
    talk.open();
    return null;
  }
  const replies = await Promise.race([talk.ask(questions), sleep(answerMs, null)]);
  return replies && readRole(replies);
}

function readRole([info = null, ping = null, config = null]: readonly Reply[]): Role | null {
  if (info instanceof RedisError && info.code === 'BUSY') return 'busy';
  const fields = parseInfo(info);
  if (fields === undefined || (ping instanceof RedisError && ping.code === 'LOADING')) return null;
  if (fields.get('role') !== 'master') return 'replica';
  // Missing where no replicas are required.
  const replicas = numberOf(fields.get('min_slaves_good_slaves'));
  const required = numberOf(parseConfig(config)?.get('min-replicas-to-write')) ?? 0;
  return replicas !== undefined && replicas < required ? 'primary-without-replicas' : 'primary';
}
