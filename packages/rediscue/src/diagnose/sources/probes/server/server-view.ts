import type { Answer, AskedProbe, CommandResult } from '../../../../facts/index.ts';
import { type ClientLine, isAtLeast, numberOf, parseVersion } from '../../../../redis/index.ts';
import type { Target } from '../../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';

/** The facts known so far about a server that is being probed. Missing means unknown. */
export class ServerView {
  readonly target: Target;
  readonly context: ProbeContext;
  /** The fields of INFO; null when the server did not return them. */
  readonly info: ReadonlyMap<string, string> | null;
  /** ACL WHOAMI of the application's user. */
  readonly whoami: CommandResult<string>;
  /** The application's user, as the server names it, or else as declared. */
  readonly user: string;
  readonly version: string | null;
  readonly isValkey: boolean;
  /** Addresses of our own connections, to leave them out of the list of clients. */
  readonly ownAddresses: ReadonlySet<string>;
  /** Whole names of the keys in the slow log, to measure them. The fact may have only their patterns. */
  slowKeys: readonly string[] = [];
  /** All lines of CLIENT LIST, of which the fact has a summary. Null while there are none. */
  clientLines: readonly ClientLine[] | null = null;
  readonly subject: string;
  readonly #localAtInfo: number;

  constructor(
    subject: string,
    target: Target,
    context: ProbeContext,
    info: ReadonlyMap<string, string> | null,
    whoami: CommandResult<string>,
    ownAddresses: ReadonlySet<string>,
  ) {
    this.subject = subject;
    this.target = target;
    this.context = context;
    this.info = info;
    this.whoami = whoami;
    this.user = whoami.state === 'ok' ? whoami.value : (target.credentials.username ?? 'default');
    const parsed = info === null ? undefined : parseVersion(info);
    this.version = parsed?.version ?? null;
    this.isValkey = parsed?.flavour === 'valkey';
    this.ownAddresses = ownAddresses;
    this.#localAtInfo = context.clock.now();
  }

  /** A recorded fact of this server, if the server answered. */
  known<K extends AskedProbe>(probe: K): Answer<K> | undefined {
    const fact = this.context.get(probe, this.subject, this.target.fact.name) as CommandResult<Answer<K>> | undefined;
    return fact?.state === 'ok' ? fact.value : undefined;
  }

  /** A current setting, once the settings are known. */
  setting(name: string): string | undefined {
    return this.known('config')?.values[name];
  }

  /** Key patterns that the application's user may access, separated by spaces; undefined when unknown. */
  get keyPatterns(): string | undefined {
    const acl = this.context.get('acl', this.subject, this.target.fact.name);
    return acl?.self.state === 'ok' ? acl.self.value.keys : undefined;
  }

  /** A number of INFO; undefined when unknown. */
  number(field: string): number | undefined {
    return numberOf(this.info?.get(field));
  }

  /** Whether the server has what a version of Redis introduced; undefined when its version is unknown. */
  isAtLeast(redisVersion: string): boolean | undefined {
    if (this.version === null) return undefined;
    // The first Valkey, 7.2.5, has all of Redis 7.2.
    return this.isValkey ? isAtLeast('7.2.4', redisVersion) : isAtLeast(this.version, redisVersion);
  }

  get isCluster(): boolean {
    return this.info?.get('cluster_enabled') === '1' || (this.info === null && this.target.fact.kind === 'cluster');
  }

  /** The server's clock in seconds since 1970, if INFO has it (6.2 and newer). Otherwise ours. */
  nowSeconds(): number {
    const server = this.number('server_time_usec');
    const local = this.context.clock.now();
    return server === undefined ? local / 1000 : server / 1e6 + (local - this.#localAtInfo) / 1000;
  }

  /** Whole seconds since a time of the server's clock, never negative. */
  ageOf(atSeconds: number): number {
    return Math.max(0, Math.round(this.nowSeconds() - atSeconds));
  }
}
