import { setTimeout as sleep } from 'node:timers/promises';
import { detailOf, isRediscueError } from '../../common/errors/errors.ts';
import { retry } from '../../common/time/wait.ts';
import { isPlanted } from '../../diagnose/judge/causes/security/planted-names.ts';
import { openServer } from '../../diagnose/sources/probes/open-server.ts';
import {
  type Command,
  type Connection,
  findUsedDatabases,
  namedFields,
  parseInfo,
  RedisError,
  type Reply,
  text,
  type UsedDatabase,
} from '../../redis/index.ts';
import { adminWithPassword } from '../../redis/target/admin.ts';
import type { Endpoint, Target } from '../../redis/target/index.ts';
import { runErrors } from '../contract/errors.ts';
import { keptPasswords, newCredentials, startLogin } from './credentials.ts';
import { lostReplicaNamed } from './lost-replicas.ts';
import { findMember } from './members.ts';
import { refuseChanges } from './only-reads.ts';

const answerMs = 30_000;
const everyMs = 200;

/** A server that a run changes. An error reply is an error here: no step continues after one. */
export class RunServer {
  readonly name: string;
  readonly connection: Connection;
  /** How many error replies `all` has returned, by their first word. */
  readonly errorCounts = new Map<string, number>();
  readonly #signal: AbortSignal;
  readonly database: number;
  readonly #onlyReads: boolean;

  /** `database`: the one that the connection has selected. */
  constructor(name: string, connection: Connection, signal: AbortSignal, database = 0, onlyReads = false) {
    this.#onlyReads = onlyReads;
    this.database = database;
    this.name = name;
    this.connection = connection;
    this.#signal = signal;
  }

  /** Throws `run/refused`, which names the command without its values: they may be secret. */
  async call(...words: (string | Buffer)[]): Promise<Reply> {
    if (this.#onlyReads) refuseChanges([words]);
    const reply = await this.connection.call(words, { timeoutMs: answerMs, signal: this.#signal });
    if (reply instanceof RedisError)
      throw runErrors.refused({ server: this.name, command: commandOf(words), reply: reply.text });
    return reply;
  }

  /** Sends several commands at once. Here, error replies are values. */
  async all(commands: readonly Command[]): Promise<Reply[]> {
    if (this.#onlyReads) refuseChanges(commands);
    const replies = await this.connection.pipeline(commands, { timeoutMs: answerMs, signal: this.#signal });
    for (const reply of replies)
      if (reply instanceof RedisError) this.errorCounts.set(reply.code, (this.errorCounts.get(reply.code) ?? 0) + 1);
    return replies;
  }

  /** The texts of an answer that is a list, such as that of ACL USERS. */
  async list(...words: string[]): Promise<string[]> {
    return textsOf(await this.call(...words));
  }

  async info(): Promise<ReadonlyMap<string, string>> {
    return parseInfo(await this.call('INFO')) ?? new Map();
  }

  /** The databases that hold keys; null if the server doesn't say. */
  usedDatabases(): Promise<UsedDatabase[] | null> {
    return findUsedDatabases((commands) => this.all(commands), this.database);
  }

  /** CONFIG GET of one setting; null if the server doesn't have it. */
  async setting(name: string): Promise<string | null> {
    return text(namedFields(await this.call('CONFIG', 'GET', name))?.get(name)) ?? null;
  }

  /** Where it saves its snapshot; empty if it doesn't say. */
  async savePlace(): Promise<{ folder: string; file: string }> {
    const names = ['dir', 'dbfilename'];
    const replies = await this.all(names.map((name) => ['CONFIG', 'GET', name]));
    const [folder = '', file = ''] = names.map((name, at) => text(namedFields(replies[at] ?? null)?.get(name)) ?? '');
    return { folder, file };
  }

  /** Throws `run/not-possible` if its snapshot would become a program or a login. */
  async refusePlanted(): Promise<void> {
    const { folder, file } = await this.savePlace();
    if (isPlanted(folder, file))
      throw runErrors.notPossible({
        why: `${this.name} would save its data as ${folder}/${file}, which an intruder may have chosen`,
        instead: 'Check it first: rediscue diagnose',
      });
  }

  /**
   * Servers write users into redis.conf as they are, and can't read it again if one has a quotation mark. `changing`: a
   * user that gets other rules before.
   */
  async refuseQuotes(changing: string | null): Promise<void> {
    const [users = null] = await this.all([['ACL', 'LIST']]);
    const names = textsOf(users).flatMap((user) => (hasQuote(user) ? (user.split(' ')[1] ?? []) : []));
    const name = names.find((each) => each !== changing);
    if (name === undefined || (await this.setting('aclfile'))) return;
    throw runErrors.notPossible({
      why: `the user ${name} has a quotation mark in its rules, and ${this.name} couldn't start with that in its file`,
      instead: 'Change that user first: in a pattern, ? stands for any character.',
    });
  }
}

/** What a server can't read in the configuration file that it wrote itself. */
export const hasQuote = (text: string): boolean => /["']/.test(text);

export const textsOf = (reply: Reply | undefined): string[] =>
  Array.isArray(reply) ? reply.flatMap((each) => text(each) ?? []) : [];

/** `CONFIG SET`, `ACL SETUSER`: the words that say what is done, and none that says with what. */
const commandOf = ([command = '', next = '']: readonly (string | Buffer)[]): string =>
  /^(ACL|CLIENT|CLUSTER|CONFIG|FUNCTION|MEMORY|SCRIPT|SENTINEL)$/i.test(String(command))
    ? `${command} ${next}`.toUpperCase()
    : String(command).toUpperCase();

/** A full server lets a client in when another one leaves, and the application wants that place, too. */
const fullEveryMs = 20;
/** A full server may close the connection before its reply is read. */
const otherErrorsMs = 5000;

/** The server's own error reply behind `run/refused`; empty for any other error. */
export const refusalIn = (error: unknown): string => detailOf(error, runErrors.table.refused)?.reply ?? '';

export const isFull = (error: unknown): boolean =>
  isRediscueError(error) && /max number of (clients|cluster connections)/.test(error.message);

/** Connections that stay open from a plan to its run: a full server may not let us in a second time. */
export class HeldServers extends Map<string, RunServer> implements Disposable {
  [Symbol.dispose](): void {
    for (const { connection } of this.values()) connection.close();
  }
}

interface ServerOptions {
  target: Target;
  folder: string;
  signal: AbortSignal;
  held?: HeldServers | undefined;
  /** A server of the target that needs no search. */
  known?: Endpoint;
  /** Its agent may know replicas of a primary that is down. */
  project?: string;
  /** Its servers throw instead of sending a command that may change something. */
  onlyReads?: boolean | undefined;
}

/** One that the target names, or that its servers announce as one of their group. Throws `run/no-server`. */
export async function endpointNamed(
  name: string,
  target: Target,
  project: string | undefined,
  signal: AbortSignal,
): Promise<Endpoint> {
  const lost = project === undefined ? null : await lostReplicaNamed(name, target, project);
  const found = lost ?? (await findMember(name, target, signal));
  if (found === null) throw runErrors.noServer({ server: name, target: target.fact.name });
  return found;
}

/** Connections to the servers of a target: each is opened once, and again after it was lost. */
export class RunServers implements AsyncDisposable {
  readonly #target: Target;
  readonly #folder: string;
  readonly #signal: AbortSignal;
  readonly #open = new Map<string, RunServer>();
  readonly #held: HeldServers | undefined;
  readonly #known: Endpoint | undefined;
  readonly #project: string | undefined;
  readonly #onlyReads: boolean;

  constructor({ target, folder, signal, held, known, project, onlyReads = false }: ServerOptions) {
    this.#onlyReads = onlyReads;
    this.#project = project;
    this.#held = held;
    this.#known = known;
    this.#target = target;
    this.#folder = folder;
    this.#signal = signal;
  }

  /** With `withinMs` it waits until the server answers. */
  async get(name: string, withinMs = 0): Promise<RunServer> {
    const known = this.#held?.get(name) ?? this.#open.get(name);
    if (known !== undefined && known.connection.lost === null) return known;
    const signal = this.#signal;
    const open = () => this.#loggedIn(async (target) => openServer(await this.#endpoint(name, target), target, signal));
    const { connection } = await retry(open, withinMs, { signal, everyMs, mayRetry: isRediscueError });
    const server = new RunServer(name, connection, signal, this.#target.fact.database ?? 0, this.#onlyReads);
    this.#open.set(name, server);
    return server;
  }

  /** Gets into a server that may have no free connection, and stays. Throws the server's last refusal. */
  async hold(name: string, withinMs: number, onFull: () => void): Promise<RunServer> {
    const known = this.#held?.get(name) ?? this.#open.get(name);
    if (known !== undefined && known.connection.lost === null) return known;
    const { fact } = this.#target;
    const admin = adminWithPassword(this.#target);
    // The application's login beside the administrator's would need a second connection.
    const target = admin === null ? this.#target : { ...this.#target, credentials: admin, admin: null };
    const endpoint = await this.#endpoint(name, this.#target);
    const began = performance.now();
    let full = { at: began, error: null as unknown };
    for (;;) {
      try {
        const { connection } = await openServer(endpoint, target, this.#signal);
        const server = new RunServer(name, connection, this.#signal, fact.database ?? 0, this.#onlyReads);
        this.#held?.delete(name);
        (this.#held ?? this.#open).set(name, server);
        return server;
      } catch (error) {
        this.#signal.throwIfAborted();
        const now = performance.now();
        if (isFull(error)) {
          full = { at: now, error };
          onFull();
        }
        if (!isRediscueError(error) || now - full.at > otherErrorsMs) throw error;
        if (now - began > withinMs) throw full.error ?? error;
        await sleep(fullEveryMs, undefined, { signal: this.#signal });
      }
    }
  }

  /**
   * After this run has changed passwords, the declared ones may be old: it tries both. If they are new, an undo may
   * have started a server with those from before.
   */
  async #loggedIn<Result>(work: (target: Target) => Promise<Result>): Promise<Result> {
    const changed = newCredentials(this.#folder);
    const declared = changed.length === 0 ? [] : [this.#target.admin, this.#target.credentials];
    const former = keptPasswords(this.#folder).map(({ user, password }) => ({ username: user, password }));
    const toTry = declared.flatMap((own) => {
      if (own === null) return [];
      const isOwn = ({ username }: Target['credentials']) => username === (own.username ?? 'default');
      return [...changed.filter(isOwn), own, ...former.filter((each) => isOwn(each) && each.password !== own.password)];
    });
    const openAdmin = adminWithPassword(this.#target) === null ? this.#target.admin : null;
    const started = startLogin(this.#folder) ?? [];
    for (const credentials of [started, toTry].flat().filter((each) => each !== openAdmin))
      try {
        return await work({ ...this.#target, admin: openAdmin, credentials });
      } catch (error) {
        if (!isRediscueError(error)) throw error;
      }
    return work(this.#target);
  }

  async #endpoint(name: string, target: Target): Promise<Endpoint> {
    if (this.#known?.subject === name) return this.#known;
    return endpointNamed(name, target, this.#project, this.#signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { connection } of this.#open.values()) connection.close();
    this.#open.clear();
  }
}
