/**
 * A restart can take longer than the Sentinels wait. The primary then returns in the middle of a failover, takes
 * writes, and loses them when it becomes a replica. So the Sentinels wait longer, until they have seen it again.
 */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { addressText } from '../../common/network/address.ts';
import { until } from '../../common/time/wait.ts';
import { type Connection, parseSentinelPrimaries, type Reply } from '../../redis/index.ts';
import type { SentinelPrimaryLine } from '../../redis/replies/sentinel.ts';
import { redisCliForSentinel } from '../servers/by-hand.ts';
import { writePrivately } from '../servers/private-file.ts';
import type { Tools } from '../servers/tools.ts';
import { connectToSentinel, type KnownSentinels } from './own-sentinels.ts';

/** The time is added piece by piece. If we are killed during an outage, its failover comes only this much later. */
const [leaseMs, renewedAtMs] = [15_000, 10_000];
/** For a started server to answer, and for a failover. */
const answerMs = 15_000;
const callMs = 5000;
/** Sentinels that can agree on a failover begin it within this time. */
const votingMs = 3000;
const fileName = 'held-failover.json';

/** A Sentinel's `down-after-milliseconds`, and the highest value that we may have set. */
interface Patience {
  sentinel: string;
  id: string;
  usualMs: number;
  raisedMs: number;
}

/** It is in the run's folder while a Sentinel may have our value. */
interface Held {
  primary: string;
  primaryName: string;
  patience: Patience[];
  /** Its step is over, but these Sentinels couldn't be set back. */
  isOver?: true;
}

const isRaised = ({ usualMs, raisedMs }: Patience, { downAfterMs }: SentinelPrimaryLine): boolean =>
  downAfterMs > usualMs && downAfterMs <= raisedMs;

const isFailingOver = (view: SentinelPrimaryLine | null): boolean =>
  view !== null && (view.flags.includes('failover_in_progress') || (view.downForMs ?? votingMs) < votingMs);

const settingOf = (name: string, ms: number) => ['SENTINEL', 'SET', name, 'down-after-milliseconds', String(ms)];

/** Keeps Sentinels from replacing their primary until it is disposed of. It adds to `notes` what didn't work. */
export class FailoverHold implements AsyncDisposable {
  /** Set if the Sentinels that don't wait are enough for a failover. */
  whyNotEnough: string | null = null;
  readonly #held: Held;
  readonly #notes: string[];
  readonly #tools: Tools;
  readonly #connections = new Map<string, Connection>();
  #renewals: Promise<unknown> = Promise.resolve();
  #ending: Promise<unknown> | null = null;
  #isOver = false;

  private constructor(held: Held, notes: string[], tools: Tools) {
    this.#held = held;
    this.#notes = notes;
    this.#tools = tools;
  }

  /** For a primary that runs. */
  static async begin(primary: string, found: KnownSentinels, notes: string[], tools: Tools): Promise<FailoverHold> {
    const hold = await FailoverHold.#connect(primary, found, notes, tools);
    const quorums = (await hold.#start()).flatMap((view) => view?.quorum ?? []);
    const others = found.count - quorums.length;
    if (others >= Math.min(found.count, ...quorums))
      hold.whyNotEnough = `this machine can't run SENTINEL SET on ${others} of them`;
    return hold;
  }

  /** For a server that doesn't run. It waits for a failover that has begun, and holds only one that hasn't. */
  static async beginForDead(...args: Parameters<typeof FailoverHold.begin>): Promise<FailoverHold> {
    const hold = await FailoverHold.#connect(...args);
    let views: (SentinelPrimaryLine | null)[] = [];
    const isSettled = async () => {
      views = await Promise.all(hold.#held.patience.map((each) => hold.#view(each)));
      return !views.some(isFailingOver);
    };
    await until(isSettled, answerMs, {});
    const isAwaited = (view: SentinelPrimaryLine) => addressText(view) === args[0] && view.downForMs === undefined;
    if (views.every((view) => view === null || isAwaited(view))) await hold.#start();
    else hold.#held.patience = [];
    return hold;
  }

  static async #connect(
    ...[primary, found, notes, tools]: Parameters<typeof FailoverHold.begin>
  ): Promise<FailoverHold> {
    const hold = new FailoverHold({ primary, primaryName: found.primaryName, patience: [] }, notes, tools);
    await Promise.all(found.addresses.map((sentinel) => hold.#add(sentinel)));
    return hold;
  }

  /** The hold of an attempt that was killed. Null if there is none. */
  static async resume(notes: string[], tools: Tools): Promise<FailoverHold | null> {
    const hold = FailoverHold.#read(notes, tools);
    if (hold === null || hold.#held.isOver) return null;
    await hold.#start();
    return hold;
  }

  /** Ends the hold of an attempt that was killed. Returns sentences about what didn't work. */
  static async endLeftOver(tools: Tools): Promise<string[]> {
    const notes: string[] = [];
    await FailoverHold.#read(notes, tools)?.[Symbol.asyncDispose]();
    return notes;
  }

  static #read(notes: string[], tools: Tools): FailoverHold | null {
    const held: Held | null = JSON.parse(bytesOf(join(tools.folder, fileName))?.toString() ?? 'null');
    return held && new FailoverHold(held, notes, tools);
  }

  /**
   * Call it after the start: until they get an answer, they would still find that the primary was away too long. It
   * doesn't wait, because they may need a user that the run has yet to set again.
   */
  endWhenSeen(): void {
    const answers = Promise.all(this.#held.patience.map((each) => this.#untilAnswered(each)));
    this.#ending = answers.finally(() => this.#end());
    // The disposal throws it.
    this.#ending.catch(() => undefined);
  }

  /** Each Sentinel counts once: by a second address, our own value would look like its usual one. */
  async #add(sentinel: string): Promise<void> {
    const opened = await connectToSentinel(sentinel, this.#held.primary, this.#tools);
    if (opened === null || this.#connections.has(opened.id)) return opened?.connection.close();
    this.#connections.set(opened.id, opened.connection);
    this.#held.patience.push({ sentinel, id: opened.id, usualMs: 0, raisedMs: 0 });
  }

  /** Returns what each Sentinel says; null for one that doesn't wait. */
  async #start(): Promise<(SentinelPrimaryLine | null)[]> {
    const extendAll = () => Promise.all(this.#held.patience.map((each) => this.#extend(each)));
    const views = await extendAll();
    this.#held.patience = this.#held.patience.filter(({ raisedMs }) => raisedMs > 0);
    const renew = async () => this.#isOver || void (await extendAll());
    this.#renewals = until(renew, Number.POSITIVE_INFINITY, { everyMs: 250 });
    // The disposal throws it.
    this.#renewals.catch(() => undefined);
    return views;
  }

  async #extend(patience: Patience): Promise<SentinelPrimaryLine | null> {
    const view = await this.#view(patience);
    if (view === null) return null;
    if (!isRaised(patience, view)) patience.usualMs = view.downAfterMs;
    const dueMs = patience.usualMs + (view.lastOkPingMs ?? 0);
    if (view.downAfterMs >= dueMs + renewedAtMs) return view;
    const before = patience.raisedMs;
    patience.raisedMs = Math.max(before, dueMs + leaseMs);
    writePrivately(this.#tools.folder, fileName, JSON.stringify(this.#held));
    const isSet = await this.#set(patience, dueMs + leaseMs);
    if (isSet === false) patience.raisedMs = before;
    return isSet ? view : null;
  }

  /** Null: not known. A Sentinel that can't save its file answers with an error, but has the value. */
  async #set(patience: Patience, ms: number): Promise<boolean | null> {
    await this.#ask(patience, settingOf(this.#held.primaryName, ms));
    const view = await this.#view(patience);
    return view && view.downAfterMs === ms;
  }

  /** False if the Sentinel may still have our value. */
  async #restore(patience: Patience): Promise<boolean> {
    if (patience.raisedMs === 0) return true;
    const view = await this.#view(patience);
    if (view === null || !isRaised(patience, view)) return view !== null;
    const set = async (ms: number) => (await this.#set(patience, ms)) === true;
    // Sentinel never promotes a replica that has been cut off for ten times this value when the primary counts as down.
    const forFailoverMs = Math.ceil((view.lastOkPingMs ?? 0) / 5);
    if (forFailoverMs > patience.usualMs && view.downForMs === undefined && (await set(forFailoverMs)))
      await this.#untilAnswered(patience);
    return set(patience.usualMs);
  }

  async #untilAnswered(patience: Patience): Promise<void> {
    const since = performance.now();
    const isAnswered = async () => {
      const passedMs = performance.now() - since;
      return ((await this.#view(patience))?.lastOkPingMs ?? -1) < passedMs;
    };
    await until(isAnswered, answerMs, {});
  }

  async #view(patience: Patience): Promise<SentinelPrimaryLine | null> {
    const primaries = parseSentinelPrimaries(await this.#ask(patience, ['SENTINEL', 'MASTERS']));
    return primaries?.find(({ name }) => name === this.#held.primaryName) ?? null;
  }

  /** Null without an answer. It takes no signal, because an interruption must end the hold, too. */
  async #ask({ sentinel, id }: Patience, command: string[]): Promise<Reply> {
    const isOpen = () => this.#connections.get(id)?.lost === null;
    const opened = isOpen() ? null : await connectToSentinel(sentinel, this.#held.primary, this.#tools);
    // The address may lead to another one now, and a renewal may have connected meanwhile.
    if (opened?.id === id && !isOpen()) this.#connections.set(id, opened.connection);
    else opened?.connection.close();
    const connection = this.#connections.get(id);
    return (await connection?.call(command, { timeoutMs: callMs }).catch(() => null)) ?? null;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // After Ctrl-C, its unit or container may still be starting.
    if (this.#ending === null && this.#tools.signal.aborted) this.endWhenSeen();
    await (this.#ending ?? this.#end());
  }

  async #end(): Promise<void> {
    this.#isOver = true;
    await this.#renewals.finally(async () => {
      const { patience, primaryName } = this.#held;
      const restored = await Promise.all(patience.map((each) => this.#restore(each)));
      for (const connection of this.#connections.values()) connection.close();
      const left = patience.filter((_, index) => !restored[index]);
      for (const { sentinel, usualMs } of left)
        this.#notes.push(
          `The Sentinel ${sentinel} may still wait longer before a failover, as it did for the restart. End that: ` +
            redisCliForSentinel(this.#tools.target, sentinel, ...settingOf(primaryName, usualMs)),
        );
      const { folder } = this.#tools;
      if (left.length === 0) rmSync(join(folder, fileName), { force: true });
      else writePrivately(folder, fileName, JSON.stringify({ ...this.#held, patience: left, isOver: true }));
    });
  }
}
