import { isErrorOf } from '../../redis/errors/reply.ts';
import { type Command, RedisError, type Reply } from '../../redis/index.ts';
import type { Sample } from '../metrics/sample.ts';
import { failureOfReply } from './failure.ts';
import { type Question, type QuestionContext, questions } from './questions.ts';
import { refusedMs } from './rights.ts';
import { type Routine, sparing } from './sparing.ts';

interface Entry {
  question: Question;
  /** By the monotonic clock, in ms. */
  dueAt: number;
  isAllowed: boolean;
  samples: Sample[];
  /** The size and interval with which it was last sent. */
  routine?: Routine;
}

/**
 * Servers count refusals, and five within ten minutes look like an attack. Questions that were never answered are
 * therefore put one after the other, and no more of them after the second refusal in that time.
 */
const maxRefusals = 2;
const refusalsMs = 600_000;

/** Tracks which questions are due, and their last answers. */
export class QuestionBook {
  readonly #entries: Entry[] = questions.map((question) => ({ question, dueAt: 0, isAllowed: false, samples: [] }));
  #refusals: number[] = [];

  /** Puts all that is due. `ask` sends commands in one round trip. */
  async put(
    known: QuestionContext,
    tick: () => number,
    ask: (commands: readonly Command[]) => Promise<Reply[]>,
  ): Promise<void> {
    const due = this.#entries.filter(
      ({ dueAt, isAllowed, question }) => dueAt <= tick() || (isAllowed && question.isUrgent?.(known)),
    );
    const allowed = due.filter(({ isAllowed }) => isAllowed);
    await this.#ask(allowed, known, tick, ask);
    for (const entry of due) {
      if (entry.isAllowed) continue;
      this.#refusals = this.#refusals.filter((at) => at > tick() - refusalsMs);
      if (this.#refusals.length >= maxRefusals) return;
      await this.#ask([entry], known, tick, ask);
    }
  }

  get samples(): Sample[] {
    return this.#entries.flatMap(({ samples }) => samples);
  }

  get routines(): Routine[] {
    return this.#entries.flatMap(({ routine }) => routine ?? []);
  }

  /** Another server may answer now: what the last one said is no longer true. */
  forget(): void {
    for (const entry of this.#entries) Object.assign(entry, { samples: [], dueAt: Math.min(entry.dueAt, 0) });
  }

  async #ask(
    entries: readonly Entry[],
    known: QuestionContext,
    tick: () => number,
    ask: (commands: readonly Command[]) => Promise<Reply[]>,
  ): Promise<void> {
    const commands = entries.map(({ question }) => question.commands(known));
    const replies = commands.some((each) => each.length > 0) ? await ask(commands.flat()) : [];
    let at = 0;
    for (const [index, entry] of entries.entries()) {
      const count = commands[index]?.length ?? 0;
      this.#settle(entry, replies.slice(at, at + count), known, tick());
      at += count;
    }
  }

  #settle(entry: Entry, replies: readonly Reply[], known: QuestionContext, now: number): void {
    const [first] = replies;
    entry.samples = [];
    entry.question.forget?.(known);
    if (first === undefined) return;
    const everyMs = Math.max(entry.question.everyMs, known.isSparing ? sparing.questionEveryMs : 0);
    entry.dueAt = now + everyMs;
    entry.routine = { commands: replies.length, everyMs };
    if (first instanceof RedisError && failureOfReply(first) !== null) return;
    entry.isAllowed = !(first instanceof RedisError) && !replies.some(isForbidden);
    if (entry.isAllowed) {
      entry.samples = entry.question.read(replies, known);
    } else {
      entry.dueAt = now + refusedMs;
      entry.routine.everyMs = refusedMs;
      this.#refusals.push(now);
    }
  }
}

const isForbidden = (reply: Reply): boolean => isErrorOf(reply, 'no-right');
