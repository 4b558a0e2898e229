import { nameOf } from '../breaker/commands.ts';
import { RedisUnavailable } from '../breaker/unavailable.ts';
import type { Words } from '../clients/adapter.ts';
import { isBatch } from '../clients/batches.ts';
import type { ClientConnection } from '../clients/connection.ts';
import { faultWith } from '../faults/causes.ts';
import type { Subject } from '../faults/fault.ts';
import { isReply } from '../faults/origin.ts';

/** A transaction that the application sends command by command. */
interface Transaction {
  /** The connection that got its MULTI. Null while that waits. */
  epoch: number | null;
  /** When the application first got an error for it, after it was lost. */
  reportedAt?: number;
}

/** The state that a command relies on, at the time when the application called it. */
export interface Context {
  /** The name of the command, or of all commands of a batch. */
  readonly names: readonly string[];
  readonly database: string | symbol;
  readonly transaction: Transaction | null;
}

/** No connection has this number. */
const never = -1;

const losses = {
  watch: ['The connection was lost after WATCH, so the transaction was not sent.', 'Start again with WATCH.'],
  multi: [
    'The connection was lost after MULTI, so the command was not sent.',
    'Start again with MULTI, or end the transaction with DISCARD.',
  ],
  select: [
    'The command was not sent, because it might have reached another database: a SELECT came in between, or failed.',
    'Use one client for each database.',
  ],
} as const;

/**
 * WATCH, MULTI and SELECT belong to one connection. This follows them, and refuses the commands that would mean
 * something else on the next one.
 */
export class ConnectionState {
  /** Counts the connections. */
  #epoch = 0;
  /** The connection that got the first WATCH. */
  #watchEpoch: number | null = null;
  #transaction: Transaction | null = null;
  /** The database of the last SELECT that the application called, and of the last one that was sent. */
  #wanted: string | symbol = '';
  #selected: string | symbol = '';
  /** Commands that the client has got, and that must not reach another connection. */
  #bound = 0;
  readonly #connection: ClientConnection;
  readonly #subject: () => Subject;
  readonly #patienceMs: number;

  constructor(connection: ClientConnection, subject: () => Subject, patienceMs: number) {
    this.#connection = connection;
    this.#subject = subject;
    this.#patienceMs = patienceMs;
    connection.onLoss(() => {
      this.#epoch += 1;
      if (this.#bound > 0) connection.dropUnsent();
    });
    connection.onSelect((database) => {
      if (this.#wanted === this.#selected) this.#wanted = database;
      this.#selected = database;
    });
  }

  /** Whether an ordinary command can be sent without a context. */
  get isPlain(): boolean {
    return this.#transaction === null && this.#wanted === this.#selected;
  }

  get database(): string | symbol {
    return this.#wanted;
  }

  /** Whether Redis would queue a command now. */
  get isQueuing(): boolean {
    return this.#transaction?.epoch === this.#epoch;
  }

  /** Call it in the order in which the application calls its commands. */
  contextOf(words: Words): Context {
    const names = isBatch(words) ? words.slice(1).map((name) => nameOf([name])) : [nameOf(words)];
    const name = isBatch(words) ? '' : names[0];
    if (this.#transaction !== null && this.#isAbandoned(this.#transaction, names)) this.#transaction = null;
    if (name === 'multi') this.#transaction ??= { epoch: null };
    const transaction = this.#transaction;
    if (name === 'exec' || name === 'discard' || name === 'reset') this.#transaction = null;
    if (name === 'select' && transaction === null) this.#wanted = String(words[1]);
    return { names, database: this.#wanted, transaction };
  }

  /** An application that got an error may start again, or never send EXEC. */
  #isAbandoned(transaction: Transaction, names: readonly string[]): boolean {
    if (!this.#isLost(transaction.epoch)) return false;
    if (names[0] === 'multi' || names[0] === 'watch') return true;
    return performance.now() - (transaction.reportedAt ?? Infinity) > this.#patienceMs;
  }

  #isLost(epoch: number | null): boolean {
    return epoch !== null && epoch !== this.#epoch;
  }

  /** Hands a command to the client. Throws if what it relies on is gone. */
  send(words: Words, { names, database, transaction }: Context, send: () => Promise<unknown>): Promise<unknown> {
    const isSelect = nameOf(words) === 'select' && transaction === null;
    const isBound = isSelect || transaction !== null || (this.#watchEpoch !== null && names.includes('exec'));
    if (isSelect) this.#selected = database;
    else if (database !== this.#selected) throw this.#refusal('select');
    if (transaction !== null && this.#isLost(transaction.epoch)) throw this.#refusal('multi');
    for (const name of names) this.#followWatch(name, isBatch(words));
    if (transaction !== null) transaction.epoch ??= this.#epoch;
    if (!isBound) return send();
    const answer = send();
    this.#bound += 1;
    return answer.finally(() => {
      this.#bound -= 1;
    });
  }

  #followWatch(name: string, isInBatch: boolean): void {
    if (name === 'watch' && (this.#watchEpoch ?? never) === never) this.#watchEpoch = this.#epoch;
    // A transaction in single commands is refused at its start, so that Redis isn't left in it.
    const isGuarded = name === 'multi' && !(isInBatch && this.#connection.guardsWatch);
    const isRefused = isGuarded && this.#isLost(this.#watchEpoch);
    if (isRefused || /^(exec|discard|unwatch|reset)$/.test(name)) this.#watchEpoch = null;
    if (isRefused) throw this.#refusal('watch');
  }

  /** The application gets this error for its command. */
  fail(words: Words, { names, database, transaction }: Context, error: unknown): void {
    // The application may not wait for WATCH before it sends its transaction.
    if (names.includes('watch') && !names.includes('exec') && !isReply(error)) this.#watchEpoch = never;
    const name = nameOf(words);
    // Commands that the application calls before it can see the error still rely on the SELECT or the MULTI.
    queueMicrotask(() => {
      if (name === 'multi' && this.#transaction === transaction) this.#transaction = null;
      if (name !== 'select' || transaction !== null || this.#wanted !== database) return;
      this.#selected = Symbol('unknown');
      this.#wanted = this.#selected;
    });
    if (transaction === null) return;
    // If its MULTI was not sent, the rest must not be sent either.
    if (transaction.epoch === null) transaction.epoch = never;
    if (!this.#isLost(transaction.epoch)) return;
    transaction.reportedAt ??= performance.now();
    if (name === 'exec' || name === 'discard') this.#watchEpoch = null;
  }

  #refusal(loss: keyof typeof losses): RedisUnavailable {
    const [cause, fix] = losses[loss];
    const fault = { ...faultWith('process/not-running', 'connect', this.#subject()), cause, publicCause: cause, fix };
    return new RedisUnavailable({ fault, since: performance.now() });
  }
}
