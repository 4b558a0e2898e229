import type { Access, ServerAddress, Words } from '../clients/adapter.ts';
import { within } from '../common/within.ts';
import { type Code, faultWith, withoutCredentials } from '../faults/causes.ts';
import { Attempt, type Limits, ProbeFailure, type StepTime } from './attempt.ts';
import { type Connection, open } from './connection.ts';
import { explain, plainCode, subjectOf } from './explain.ts';
import { type Reply, ReplyError } from './reply.ts';

/** A connection of our own, after all steps to a login. It fails with the reason, and never as a bare error. */
export class Session {
  readonly server: ServerAddress;
  readonly #access: Access;
  readonly #attempt: Attempt;
  #connection: Connection | undefined;

  private constructor(server: ServerAddress, access: Access, attempt: Attempt) {
    this.server = server;
    this.#access = access;
    this.#attempt = attempt;
  }

  /** The attempt may have begun before, with the search for this server. */
  static async enter(
    server: ServerAddress,
    access: Access,
    database: number,
    attempt: Attempt | Limits,
  ): Promise<Session> {
    const session = new Session(server, access, attempt instanceof Attempt ? attempt : new Attempt(attempt));
    await session.#do(() => session.#enter(database));
    return session;
  }

  async #enter(database: number): Promise<void> {
    const attempt = this.#attempt;
    this.#connection = await open(this.server, this.#access, attempt, async () => {
      const code = await plainCode(this.server, this.#access, new Attempt(attempt.limits));
      if (code !== null) throw this.failure(code);
    });
    const refusal = await this.#send(['PING']).then(
      () => '',
      (error) => {
        // Without a login, this is all that it says.
        if (error instanceof ReplyError && /^NO(AUTH|PERM)/.test(error.message)) return error.message;
        throw error;
      },
    );
    attempt.next('authenticate');
    const { username, password } = await within(attempt.limitMs, this.#access.credentials()).catch(() => {
      // Its error may contain anything.
      throw new ProbeFailure(withoutCredentials(attempt.step, subjectOf(this.server)), attempt.end());
    });
    if (username || password) await this.#send(['AUTH', username || 'default', password ?? '']);
    else if (refusal.startsWith('NOAUTH')) throw this.failure('auth/password-missing');
    if (database === 0) return;
    attempt.next('select');
    await this.#send(['SELECT', String(database)]);
  }

  #send(words: Words): Promise<Reply> {
    return (this.#connection as Connection).send(words, this.#attempt.limitMs);
  }

  /** Errors of the server come back as replies if `allowed` matches them. */
  send(step: 'write' | 'ping' | 'resolve', words: Words, allowed?: RegExp): Promise<Reply> {
    this.#attempt.next(step);
    return this.#do(() =>
      this.#send(words).catch((error) => {
        if (error instanceof ReplyError && allowed?.test(error.message)) return error;
        throw error;
      }),
    );
  }

  renameStep(step: 'ping'): void {
    this.#attempt.renameStep(step);
  }

  async #do<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      this.close();
      if (error instanceof ProbeFailure) throw error;
      const fault = await explain(error, this.server, this.#access, this.#attempt);
      throw new ProbeFailure(fault, this.#attempt.end());
    }
  }

  failure(code: Code): ProbeFailure {
    return new ProbeFailure(faultWith(code, this.#attempt.step, subjectOf(this.server)), this.#attempt.end());
  }

  close(): void {
    this.#connection?.close();
  }

  done(): readonly StepTime[] {
    this.close();
    return this.#attempt.end();
  }
}
