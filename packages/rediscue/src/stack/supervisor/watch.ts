import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command, Reply } from '../../redis/index.ts';
import type { Layout } from '../layout.ts';
import type { Member } from '../stack.ts';
import { MemberConnection } from './member-connection.ts';
import { ProcessWatch } from './process-watch.ts';

/** After we were paused for this long, other processes may have changed something: earlier answers no longer count. */
const standstillMs = 500;
/** How long a connection test counts: a network can fail at any time. */
const connectionTestMs = 500;

/** One supervised member: its process, our connection to it, and its last answer. `Answer` is the type of that. */
export class Watch<Answer> extends ProcessWatch {
  readonly talk: MemberConnection;
  readonly #questions: readonly Command[];
  readonly #read: (replies: Reply[]) => Answer | null;
  #isAsking = false;
  /** Answers to questions from before a change may be outdated. */
  #changes = 0;
  silentMs = 0;
  /** How long the last answer took. */
  answerMs = 0;
  #connectionTest: { at: number; isAnswered: boolean } | null = null;
  /** This process has answered since the last change, even without useful data. */
  hasAnswered = false;
  /** Its current answer; null until this process has answered, and again after a change. */
  answer: Answer | null = null;
  /** Its last answer, however old. */
  last: Answer | null = null;

  constructor(
    member: Member,
    { layout, password }: { layout: Layout; password: string },
    questions: readonly Command[],
    read: (replies: Reply[]) => Answer | null,
    onNews: () => void,
  ) {
    super(member, layout, onNews);
    this.#questions = questions;
    this.#read = read;
    this.talk = new MemberConnection(layout.member(member).socket, password, () => {
      this.forget();
      onNews();
    });
  }

  /** Whether it answers over the network; null when that was not tried lately. */
  get isReachable(): boolean | null {
    return this.#connectionTest === null || performance.now() - this.#connectionTest.at > connectionTestMs
      ? null
      : this.#connectionTest.isAnswered;
  }

  override adopt(pid: number, child?: ChildProcess): void {
    this.forget();
    super.adopt(pid, child);
  }

  recordConnection(isAnswered: boolean): void {
    this.#connectionTest = { at: performance.now(), isAnswered };
  }

  /** Something was changed, so its last answer is outdated. It is asked again at once. */
  forget(): void {
    this.#changes += 1;
    this.hasAnswered = false;
    this.answer = null;
    this.#connectionTest = null;
  }

  /** Checks its process and sends the next question, without waiting. True when the process has just exited. */
  override check(): boolean {
    const hasEnded = super.check();
    if (this.sinceCheckMs > standstillMs || hasEnded) this.forget();
    if (hasEnded) {
      this.silentMs = 0;
      this.talk.close();
    }
    if (this.pid === null) return hasEnded;
    if (this.#isAsking || !this.talk.isOpen) this.silentMs += this.passedMs;
    if (!this.talk.isOpen) this.talk.open();
    else if (!this.#isAsking) void this.#ask();
    return false;
  }

  async #ask(): Promise<void> {
    this.#isAsking = true;
    const changes = this.#changes;
    const replies = await this.talk.ask(this.#questions);
    this.#isAsking = false;
    if (replies === null || changes !== this.#changes) return;
    this.answerMs = this.silentMs;
    this.silentMs = 0;
    this.hasAnswered = true;
    const isFirst = this.answer === null;
    this.answer = this.#read(replies);
    this.last = this.answer ?? this.last;
    if (isFirst && this.answer !== null) this.onNews();
  }

  /** Asks it now, and waits a limited time for that answer. */
  async askNow(withinMs: number): Promise<void> {
    this.forget();
    const changes = this.#changes;
    const replies = await Promise.race([this.talk.ask(this.#questions), sleep(withinMs, null)]);
    if (replies !== null && changes === this.#changes) this.answer = this.#read(replies);
    this.last = this.answer ?? this.last;
  }
}
