import { watchName } from '../../diagnose/sources/probes/server/own-traces.ts';
import { withFreshToken } from '../../diagnose/sources/tokens/renew.ts';
import { type Connection, ConnectionLost } from '../../redis/index.ts';
import type { Endpoint, Target } from '../../redis/target/index.ts';
import { type FailureReason, failure, type ProbeFailure } from './failure.ts';
import { failureOfLoss, openConnection } from './open.ts';
import type { Rights } from './rights.ts';

interface ProbeConnectionOptions {
  endpoint: Endpoint;
  target: Target;
  isSentinel: boolean;
  limitMs: () => number;
  renewMs: () => number;
  now: () => number;
}

/** Time until a rejected password is tried again. Servers count rejections, and many of them look like an attack. */
const rejectedMs = 300_000;
/** The app's own password is tried sooner, or its fix would go unnoticed. The pause doubles with each rejection. */
const retryLoginMs = { first: 5_000, longest: 60_000 };

/** With these failures, a server refuses all clients. With all others, it answers INFO. */
const turnsAway: ReadonlySet<FailureReason> = new Set(['password-missing', 'too-many-clients', 'protected-mode']);

/**
 * The one connection to a server. A new one replaces it every few seconds: a server is up only if new clients can
 * connect.
 */
export class ProbeConnection {
  readonly #options: ProbeConnectionOptions;
  readonly #rights: Rights;
  readonly #closed = new AbortController();
  #current: Connection | null = null;
  #openedAt = 0;
  #rejected: { failure: ProbeFailure; until: number } | null = null;
  #retryLoginMs = retryLoginMs.first;
  #adminRejectedUntil = 0;
  /** The password of the last login. */
  #password: string | null;
  /** How long the last connecting took. */
  connectMs: number | null = null;
  /** How many commands the last connecting took. */
  greetings = 0;
  /** Until when the server's certificates are valid; null without TLS. */
  certificateUntil: number | null = null;

  constructor(options: ProbeConnectionOptions, rights: Rights) {
    this.#options = options;
    this.#rights = rights;
    this.#password = options.target.credentials.password;
  }

  get current(): Connection | null {
    return this.#current?.lost ? null : this.#current;
  }

  get signal(): AbortSignal {
    return this.#closed.signal;
  }

  close(): void {
    this.#closed.abort();
    this.#current?.close();
  }

  /**
   * Opens a connection where there is none, or the old one has lasted long enough. Null without a failure. An old one
   * that still works is kept when no new one can be opened: its answers show why.
   */
  async renew(): Promise<ProbeFailure | null> {
    const began = performance.now();
    const target = await this.#withToken(false);
    // A server may close a connection when its token expires.
    const isSameLogin = target === null || target.credentials.password === this.#password;
    const isRecent = began - this.#openedAt < this.#options.renewMs();
    if (this.current !== null && isRecent && isSameLogin) return this.#expired();
    if (target === null) return failure('no-token');
    if (!isSameLogin) this.#rejected = null;
    const rejected = this.#rejected !== null && began < this.#rejected.until ? this.#rejected.failure : null;
    const open = (login: Target) => {
      this.#password = login.credentials.password;
      const usesAdmin = began >= this.#adminRejectedUntil;
      return openConnection({
        ...this.#options,
        target: login,
        limitMs: this.#options.limitMs(),
        signal: this.signal,
        logsIn: rejected === null,
        usesAdmin,
      });
    };
    let opened = await open(target);
    if ('reason' in opened && opened.reason === 'password-rejected') {
      // A token that doesn't say when it expires may just have done so.
      const next = await this.#withToken(true);
      if (next !== null && next.credentials.password !== this.#password) opened = await open(next);
    }
    if ('reason' in opened) {
      if (opened.reason === 'password-rejected') {
        this.#rejected = { failure: opened, until: began + this.#retryLoginMs };
        this.#retryLoginMs = Math.min(2 * this.#retryLoginMs, retryLoginMs.longest);
      }
      return opened;
    }
    const { connection, certificateUntil, isAdminRefused } = opened;
    if (isAdminRefused) this.#adminRejectedUntil = began + rejectedMs;
    const refusal = await this.#greet(connection);
    if (rejected !== null || refusal !== null) {
      connection.close();
      return refusal === null || refusal.reason === 'password-missing' ? (rejected ?? refusal) : refusal;
    }
    if (this.signal.aborted) {
      connection.close();
      return failure('connection-closed');
    }
    this.#current?.close();
    this.#current = connection;
    this.#retryLoginMs = retryLoginMs.first;
    this.greetings = connection.commands;
    this.#openedAt = performance.now();
    this.connectMs = this.#openedAt - began;
    this.certificateUntil = certificateUntil;
    return this.#expired();
  }

  /** The target with a token that is valid now; null if it needs one, and there is none. */
  async #withToken(isRefused: boolean): Promise<Target | null> {
    const { target } = this.#options;
    const tried = { ...target, credentials: { ...target.credentials, password: this.#password } };
    return withFreshToken(tried, this.signal, isRefused).catch(() => null);
  }

  /** Gives the connection its name, by which our other commands know it. Null when the server lets it in. */
  async #greet(connection: Connection): Promise<ProbeFailure | null> {
    const what = (['name', 'ping'] as const).find((each) => this.#rights.mayAsk(each));
    if (what === undefined) return null;
    const command = what === 'name' ? ['CLIENT', 'SETNAME', watchName] : ['PING'];
    const [reply] = await connection.ask([command], { timeoutMs: this.#options.limitMs() });
    if (reply instanceof ConnectionLost) return failureOfLoss(reply);
    const found = this.#rights.judge(what, reply);
    // Without a name, this refusal shows whose connection it is.
    if (what === 'name' && !this.#rights.mayAsk(what))
      await connection.ask([['ACL', 'WHOAMI']], { timeoutMs: this.#options.limitMs() });
    return found !== null && turnsAway.has(found.reason) ? found : null;
  }

  #expired(): ProbeFailure | null {
    const isInsecure = this.#options.target.tls?.insecure === true;
    const hasExpired = this.certificateUntil !== null && this.certificateUntil < this.#options.now();
    return hasExpired && !isInsecure ? failure('certificate-expired') : null;
  }
}
