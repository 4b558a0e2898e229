import { isWatched } from '../../data/backup/sources/find.ts';
import { text } from '../../redis/index.ts';
import type { RunServer } from './server.ts';
import type { Tools } from './tools.ts';

/** A pause outlives our connection. If we are killed, writes continue after this time. */
export const leaseMs = 3000;
const renewMs = 500;
/** A pause also holds up the Sentinels, however it is renewed. This is a third of the shortest usable `down-after`. */
const watchedMs = 250;
const answerMs = 10_000;

export const hasSentinels = async (at: RunServer, { target, signal }: Tools): Promise<boolean> =>
  target.fact.primaryName != null || (await isWatched(at.connection, signal));

/** Holds back the writes of a primary. It is renewed until it is disposed of, or the server stops or is a replica. */
export class WritePause implements AsyncDisposable {
  readonly #at: RunServer;
  readonly #limitAt: number;
  #leaseMs = leaseMs;
  #endsAt = 0;
  #hasLapsed = false;
  #isRenewing = false;
  #isOver = false;
  #timer: NodeJS.Timeout | undefined;

  private constructor(at: RunServer, limitMs: number) {
    this.#at = at;
    this.#limitAt = performance.now() + limitMs;
  }

  /** It ends by itself after `limitMs`, and far sooner if Sentinels watch the server. Null if the server refuses. */
  static async begin(at: RunServer, tools: Tools, limitMs: number): Promise<WritePause | null> {
    return WritePause.#start(new WritePause(at, (await hasSentinels(at, tools)) ? watchedMs : limitMs));
  }

  /** For as long as a step needs it, because writes would be lost without it. Null if the server refuses. */
  static hold(at: RunServer): Promise<WritePause | null> {
    return WritePause.#start(new WritePause(at, Number.POSITIVE_INFINITY));
  }

  static async #start(pause: WritePause): Promise<WritePause | null> {
    if (!(await pause.#extend())) return null;
    pause.#planRenewal();
    return pause;
  }

  /** From now on, it outlasts us by this time: the server would lose the writes that it takes. */
  async outlastUs(ms: number): Promise<void> {
    this.#leaseMs = ms;
    await this.#extend();
  }

  /** Renews it no more, and lets it run out. */
  leave(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
  }

  /** Whether no write has got through so far. A server that is too busy to answer a renewal takes none either. */
  get hasHeld(): boolean {
    return !this.#hasLapsed && (this.#isRenewing || performance.now() < this.#endsAt);
  }

  async #extend(): Promise<boolean> {
    const now = performance.now();
    const ms = Math.max(1, Math.round(Math.min(this.#leaseMs, this.#limitAt - now)));
    const isPaused = text(await this.#send('CLIENT', 'PAUSE', String(ms), 'WRITE')) === 'OK';
    if (isPaused) this.#endsAt = now + ms;
    return isPaused;
  }

  #planRenewal(): void {
    if (!this.#isOver && this.#endsAt < this.#limitAt - 1) this.#timer = setTimeout(() => this.#renew(), renewMs);
  }

  async #renew(): Promise<void> {
    const endsAt = this.#endsAt;
    this.#hasLapsed = !this.hasHeld;
    this.#isRenewing = true;
    const isReplica = String(await this.#send('INFO', 'replication')).includes('role:slave');
    const isRenewed = !isReplica && !this.#isOver && (await this.#extend());
    // It has stopped without an answer.
    if (this.#at.connection.lost) return;
    this.#isRenewing = false;
    this.#hasLapsed ||= performance.now() > endsAt;
    if (isRenewed) this.#planRenewal();
  }

  /** Without the signal, because an interruption must end the pause, too. The step may have stopped the server. */
  #send(...command: string[]) {
    return this.#at.connection.call(command, { timeoutMs: answerMs }).catch(() => null);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isOver) return;
    this.leave();
    await this.#send('CLIENT', 'UNPAUSE');
  }
}
