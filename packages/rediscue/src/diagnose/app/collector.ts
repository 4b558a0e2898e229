import { addressText } from '../../common/address.ts';
import type { ObservedClient, ObservedFact, ObservedVariable, Observer } from '../../facts/observed.ts';
import { inProject, packageOf, readStack } from './call-site.ts';
import {
  addRefusal,
  type Connection,
  hasFailed,
  isHealed,
  isRefusalHealed,
  keyOf,
  maxAddresses,
  merged,
  resultOf,
  Successes,
} from './connections.ts';
import type { HookEvent } from './events.ts';
import { readRefusal } from './refusals.ts';

export interface CollectorOptions {
  /** The real path of the project's folder. */
  project: string;
  redisAddresses: readonly string[];
  /** The time since the app started, in ms. */
  now(): number;
  /** Gets each password that the app sends, before anything else is done with it. */
  onPassword(password: string): void;
  mask(text: string): string;
  /** Whether one of these files of the project has this port or host as a setting for Redis. */
  isRedisSetting?(value: string, files: Iterable<string>): boolean;
}

/** One process or thread that reports. */
export interface Source {
  send(event: HookEvent): void;
  close(): void;
}

export interface CollectedEvents extends Pick<ObservedFact, 'clients' | 'connections' | 'variables' | 'files'> {
  seenBy: Observer[];
  isCutShort: boolean;
  passwords: Map<number, string>;
  hosts: Map<number, string>;
}

/** What decides when the app is stopped. Times count from its start. */
export interface Progress {
  hasConnections: boolean;
  /** When the oldest failure began that has not healed. */
  failingSinceMs: number | null;
  /** When a client last got its first good reply, or more connections worked than ever before. */
  workingSinceMs: number | null;
  /** A connection waits for a server that has not replied to anybody yet. */
  isWaiting: boolean;
}

/** An app may run for days with `keep`. */
const limits = {
  clients: 300,
  clientObjects: 5000,
  merged: 300,
  open: 20_000,
  places: 1000,
  variables: 1000,
  files: 300,
};
const maxCommands = 500;

const redisPorts = new Set([6379, 6380, 26379]);
const handshake = /^(?:HELLO|AUTH|CLIENT|SELECT|READONLY)(?: |$)/;
const housekeeping = /^(?:INFO|PING|CLUSTER|COMMAND|ROLE|QUIT|ASKING)(?: |$)/;
/** The client of Upstash speaks HTTP. */
const isRedisPackage = (name: string): boolean => /redis|valkey/i.test(name) && !/upstash|rediscue/.test(name);

interface ClientObject {
  group: ObservedClient;
  successes: Successes;
  isClosed: boolean;
}

interface OpenConnection {
  connection: Connection;
  needsLogin: boolean;
  isWorking: boolean;
  /** What its client's `serverReply` was before it began to work. */
  earlierServerReply: number;
}

interface Reporter {
  number: number;
  clients: Map<number, ClientObject>;
  open: Map<number, OpenConnection>;
}

type EventOf<Name extends HookEvent['event']> = Extract<HookEvent, { event: Name }>;

/** Turns the events of hooks into the parts of the fact. Events may be missing, repeated or in any order. */
export class Collector {
  readonly #options: CollectorOptions;
  readonly #seenBy = new Set<Observer>(['output']);
  readonly #clients = new Map<string, ObservedClient>();
  readonly #open = new Set<Connection>();
  readonly #closed = new Map<string, Connection>();
  readonly #places = new Map<string, Successes>();
  readonly #variables = new Map<string, ObservedVariable>();
  readonly #files = new Set<string>();
  #order = 0;
  #reporters = 0;
  #working = { now: 0, most: 0, sinceMs: 0 };
  #isCutShort = false;
  #isStopped = false;
  #progress: Progress | null = null;

  constructor(options: CollectorOptions) {
    this.#options = options;
  }

  openSource(): Source {
    const reporter: Reporter = { number: ++this.#reporters, clients: new Map(), open: new Map() };
    return {
      send: (event) => {
        if (event.event === 'login') this.#options.onPassword(event.password);
        if (!this.#isStopped) this.#add(reporter, event);
      },
      close: () => {
        if (this.#isStopped) return;
        this.#progress = null;
        for (const id of reporter.open.keys()) this.#close(reporter, id, true);
      },
    };
  }

  /** What the app does while it is stopped doesn't count. Its passwords are still reported. */
  stop(): void {
    this.#isStopped = true;
  }

  progress(): Progress {
    if (this.#progress !== null) return this.#progress;
    const all = this.#merged();
    const failures = all.flatMap((each) => [
      ...(each.failedAtMs !== null && hasFailed(each.result) && !isHealed(each) ? [each.failedAtMs] : []),
      ...[...each.refusals.values()]
        .filter((refusal) => refusal.isFault && !isRefusalHealed(refusal, each, this.#places.values()))
        .map(({ firstAtMs }) => firstAtMs),
    ]);
    for (const { usedAfterClose } of this.#clients.values())
      if (usedAfterClose) failures.push(usedAfterClose.firstAtMs);
    const replies = all.flatMap(({ firstGoodAtMs }) => firstGoodAtMs ?? []);
    this.#progress = {
      hasConnections: all.length > 0,
      failingSinceMs: failures.length === 0 ? null : Math.min(...failures),
      workingSinceMs: replies.length === 0 ? null : Math.max(this.#working.sinceMs, ...replies),
      isWaiting: [...this.#open].some(
        ({ knownBy, result, hasSent, tls, place }) =>
          knownBy !== null &&
          place.reply === 0 &&
          (result === 'connecting' || (result === 'connected' && (hasSent || tls))),
      ),
    };
    return this.#progress;
  }

  result(): CollectedEvents {
    const { mask } = this.#options;
    const passwords = new Map<number, string>();
    const hosts = new Map<number, string>();
    const connections = this.#merged().map((each, index): ObservedFact['connections'][number] => {
      const { first, firstFailure, lastFailure, failedAtMs, firstGoodAtMs, owner, place, ...shown } = each;
      const { host, path, login, knownBy } = each;
      const id = index + 1;
      if (login !== null) passwords.set(id, login.password);
      if (host !== null) hosts.set(id, host);
      return {
        id,
        ...shown,
        host: host && mask(host),
        path: path && mask(path),
        login: login && { user: login.user && mask(login.user) },
        knownBy: knownBy ?? 'address',
        refusals: [...each.refusals.values()].map((refusal) => {
          const { healedBy, last, owner, ...shown } = refusal;
          return { ...shown, isHealed: isRefusalHealed(refusal, each, this.#places.values()) };
        }),
        isHealed: isHealed(each),
      };
    });
    return {
      seenBy: [...this.#seenBy],
      isCutShort: this.#isCutShort,
      clients: structuredClone([...this.#clients.values()]),
      connections,
      variables: [...this.#variables.values()],
      files: [...this.#files],
      passwords,
      hosts,
    };
  }

  #merged(): Connection[] {
    const all = new Map(this.#closed);
    for (const each of this.#open) this.#mergeInto(all, each);
    return [...all.values()].sort((one, other) => one.first - other.first);
  }

  #mergeInto(all: Map<string, Connection>, connection: Connection): void {
    if (connection.knownBy === null) return;
    const key = keyOf(connection);
    if (all.has(key) || this.#hasRoom(all, limits.merged)) all.set(key, merged(all.get(key), connection));
  }

  #hasRoom({ size }: { size: number }, limit: number): boolean {
    this.#isCutShort ||= size >= limit;
    return size < limit;
  }

  #add(reporter: Reporter, event: HookEvent): void {
    this.#order += 1;
    if (event.event === 'hello') {
      if (!event.isLauncher) this.#seenBy.add(event.by);
    } else if (event.event === 'variable') this.#addVariable(reporter, event);
    else if (event.event === 'file') {
      const path = inProject(this.#options.project, event.path);
      if (path !== null && packageOf(path) === null && this.#hasRoom(this.#files, limits.files))
        this.#files.add(path.slice(0, 500));
    } else {
      this.#progress = null;
      if (event.event === 'client') this.#addClient(reporter, event);
      else if (event.event === 'connect') this.#connect(reporter, event);
      else if ('connection' in event) this.#changeConnection(reporter, event);
      else this.#changeClient(reporter, event);
    }
  }

  #addVariable({ number }: Reporter, { name, action, wasSet, stack }: EventOf<'variable'>): void {
    const at = readStack(this.#options.project, stack).site;
    const key = JSON.stringify([number, name, action, wasSet, at.frames[0]]);
    // Libraries read many variables. Those that may be about Redis always have room.
    const limit = /redis|valkey|cache|broker|queue/i.test(name) ? limits.variables : limits.variables / 2;
    if (this.#variables.has(key) || !this.#hasRoom(this.#variables, limit)) return;
    // A broken line of an env file can make a name of anything.
    if (!/^(?:\*|[\w.-]+)$/.test(name)) return;
    const site = { ...at, frames: at.frames.slice(0, 3) };
    this.#variables.set(key, { name, action, wasSet, at: site, atMs: this.#options.now(), process: number });
  }

  #addClient({ clients }: Reporter, event: EventOf<'client'>): void {
    if (clients.has(event.client)) return;
    const { site: madeAt, packages } = readStack(this.#options.project, event.stack);
    const library = event.library?.slice(0, 100) ?? packages[0] ?? null;
    const key = JSON.stringify([library, madeAt]);
    if (!this.#clients.has(key) && !this.#hasRoom(this.#clients, limits.clients)) return;
    const group = this.#clients.get(key) ?? {
      id: this.#clients.size + 1,
      library,
      madeAt,
      firstAtMs: this.#options.now(),
      count: 0,
      closed: 0,
      closedAt: null,
      usedAfterClose: null,
    };
    this.#clients.set(key, group);
    group.count += 1;
    // The first clients stay, because they are the ones that live long.
    if (clients.size >= limits.clientObjects)
      for (const id of [...clients.keys()].slice(limits.clientObjects / 10, limits.clientObjects / 2))
        clients.delete(id);
    clients.set(event.client, { group, successes: new Successes(), isClosed: false });
  }

  #changeClient({ clients }: Reporter, event: EventOf<'client-closed' | 'client-used-closed'>): void {
    const client = clients.get(event.client);
    if (client === undefined) return;
    const { group } = client;
    const { site } = readStack(this.#options.project, event.stack);
    if (event.event === 'client-used-closed') {
      group.usedAfterClose ??= { calledAt: site, count: 0, firstAtMs: this.#options.now() };
      group.usedAfterClose.count += 1;
    } else if (!client.isClosed) {
      client.isClosed = true;
      group.closed += 1;
      group.closedAt ??= site;
    }
  }

  #connect(reporter: Reporter, event: EventOf<'connect'>): void {
    this.#close(reporter, event.connection, false);
    if (!this.#hasRoom(this.#open, limits.open)) return;
    const client = event.client === undefined ? undefined : reporter.clients.get(event.client);
    const { site, packages } = readStack(this.#options.project, event.stack ?? []);
    const host = event.host?.slice(0, 1000) ?? null;
    const path = event.path?.slice(0, 1000) ?? null;
    const port = event.port ?? null;
    const isOfLibrary = event.isRedis || event.client !== undefined || packages.some(isRedisPackage);
    const nobody = new Successes();
    const atMs = this.#options.now();
    const connection: Connection = {
      ...{ client: client?.group.id ?? null, openedAt: site.frames.length > 0 ? site : null },
      ...{ host, addresses: [], port, path, tls: event.tls ?? false },
      ...{ knownBy: null, result: 'connecting', errorCode: null, answeredWith: null },
      ...{ login: null, database: null, isSentinel: false, hasSent: false },
      ...{ goodReplies: 0, handshakeReplies: 0, refusals: new Map(), count: 1, stillOpen: 1 },
      ...{ firstAtMs: atMs, lastAtMs: atMs, failedAtMs: null, firstGoodAtMs: null },
      ...{ first: this.#order, firstFailure: 0, lastFailure: 0, owner: client?.successes ?? nobody, place: nobody },
    };
    if (isOfLibrary) this.#markAsRedis(connection, 'library');
    else if (this.#isRedisAddress(connection)) this.#markAsRedis(connection, 'address');
    reporter.open.set(event.connection, { connection, needsLogin: true, isWorking: false, earlierServerReply: 0 });
    this.#open.add(connection);
  }

  #isRedisAddress({ host, port, path }: Connection): boolean {
    const declared = this.#options.redisAddresses;
    if (path !== null) return declared.includes(path) || /(?:redis|valkey)[^/]*\.sock$|^rediss?:/.test(path);
    if (port !== null && redisPorts.has(port)) return true;
    if (host === null) return false;
    // A name that doesn't exist may have been seen without its port.
    if (port === null) return /redis|valkey/i.test(host) || declared.some((each) => each.startsWith(`${host}:`));
    return (
      /^\W?(?:redis|valkey)s?:\/\//.test(host) ||
      declared.some((each) => placeKey(each) === placeKey(addressText({ host, port })))
    );
  }

  #isSetForRedis({ host, port, path }: Connection): boolean {
    const value = path ?? port ?? host;
    return value !== null && this.#options.isRedisSetting?.(String(value), this.#files) === true;
  }

  #markAsRedis(connection: Connection, knownBy: Connection['knownBy']): void {
    if (connection.knownBy === null) {
      const { path, host, addresses, port } = connection;
      const key = path ?? placeKey(addressText({ host: host ?? addresses[0] ?? '', port: port ?? 0 }));
      const place = this.#places.get(key) ?? connection.place;
      if (this.#places.size < limits.places) this.#places.set(key, place);
      if (connection.owner === connection.place) connection.owner = place;
      connection.place = place;
    }
    connection.knownBy = knownBy;
  }

  #changeConnection(
    reporter: Reporter,
    event: Exclude<Extract<HookEvent, { connection: number }>, { event: 'connect' }>,
  ): void {
    const open = reporter.open.get(event.connection);
    if (open === undefined) return;
    const { connection } = open;
    connection.lastAtMs = this.#options.now();
    switch (event.event) {
      case 'connected':
        if (connection.result === 'connecting') connection.result = 'connected';
        if (event.address !== undefined) connection.addresses = ipAddresses([event.address]);
        return;
      case 'tls':
        connection.tls = true;
        return;
      case 'failed':
        connection.addresses = ipAddresses([...connection.addresses, ...(event.addresses ?? [])]);
        if (connection.knownBy === null && this.#isSetForRedis(connection)) this.#markAsRedis(connection, 'address');
        if (this.#fail(connection, event.during === 'tls' ? 'tls-failed' : resultOf(event.code), event.code))
          this.#close(reporter, event.connection, false);
        return;
      case 'closed':
        if (event.by === 'server' && connection.hasSent) this.#fail(connection, 'dropped', null);
        this.#close(reporter, event.connection, false);
        return;
      case 'other-protocol':
        if (connection.knownBy !== 'protocol') connection.knownBy = null;
        this.#close(reporter, event.connection, false);
        return;
      case 'sent':
        this.#markAsRedis(connection, 'protocol');
        connection.hasSent = true;
        if (connection.result === 'connecting' && connection.addresses.length > 0) connection.result = 'connected';
        return;
      case 'login':
        connection.login = { user: event.user?.slice(0, 200) ?? null, password: event.password.slice(0, 8192) };
        return;
      case 'select':
        connection.database = event.database;
        return;
      case 'not-resp':
        if (this.#fail(connection, 'not-redis', null)) connection.answeredWith = event.looksLike;
        return;
      case 'replied':
        this.#addReply(open, event);
        return;
      case 'refused':
        this.#addRefusal(open, event);
    }
  }

  /** Only the first failure counts, and none after a reply: a client opens a new connection then. */
  #fail(connection: Connection, result: Connection['result'], errorCode: string | null): boolean {
    if (connection.result !== 'connecting' && connection.result !== 'connected') return false;
    connection.result = result;
    connection.errorCode = errorCode;
    connection.firstFailure = this.#order;
    connection.lastFailure = this.#order;
    connection.failedAtMs = connection.lastAtMs;
    return true;
  }

  #addReply(open: OpenConnection, { command, count = 1 }: EventOf<'replied'>): void {
    const { connection } = open;
    this.#markAsAnswered(open, command);
    if (!open.isWorking) open.earlierServerReply = connection.owner.serverReply;
    const isHandshake = handshake.test(command);
    const added = Math.min(count, 1e9);
    if (isHandshake) connection.handshakeReplies += added;
    else connection.goodReplies += added;
    // Redis takes these without a login.
    if (command === 'QUIT' || command === 'RESET') return;
    connection.firstGoodAtMs ??= connection.lastAtMs;
    // A client of Sentinels asks them and subscribes to their news, and does nothing else there.
    const isOfServer =
      !connection.isSentinel && !isHandshake && !(connection.owner.usesSentinel && /SUBSCRIBE$/.test(command));
    for (const successes of new Set([connection.owner, connection.place])) {
      successes.reply = this.#order;
      if (open.needsLogin) successes.login = this.#order;
      if (isOfServer) successes.serverReply = this.#order;
      if (isOfServer && !housekeeping.test(command)) successes.dataReply = this.#order;
      if (successes.commands.size < maxCommands || successes.commands.has(command))
        successes.commands.set(command, this.#order);
    }
    open.needsLogin = false;
    if (open.isWorking || !isOfServer) return;
    open.isWorking = true;
    connection.owner.working += 1;
    const working = this.#working;
    working.now += 1;
    if (working.now > working.most) Object.assign(working, { most: working.now, sinceMs: connection.lastAtMs });
  }

  #addRefusal(open: OpenConnection, event: EventOf<'refused'>): void {
    const { connection } = open;
    const command = event.command ?? null;
    const read = readRefusal(command, event.reply);
    if (command === null && read.error === null && connection.knownBy === null) return;
    this.#markAsAnswered(open, command ?? '');
    if (read.healedBy === 'login') open.needsLogin = true;
    const { site } = readStack(this.#options.project, event.stack ?? []);
    const calledAt = site.frames.length > 0 ? site : null;
    const times = { firstAtMs: connection.lastAtMs, lastAtMs: connection.lastAtMs, last: this.#order };
    const key = JSON.stringify([command, read.prefix, read.error, calledAt?.frames[0]]);
    addRefusal(connection.refusals, key, { command, ...read, calledAt, count: 1, ...times, owner: connection.owner });
  }

  #markAsAnswered(open: OpenConnection, command: string): void {
    const { connection } = open;
    this.#markAsRedis(connection, 'protocol');
    Object.assign(connection, { result: 'replied', errorCode: null, answeredWith: null });
    connection.hasSent ||= command !== '';
    connection.isSentinel ||= command.startsWith('SENTINEL');
    connection.owner.usesSentinel ||= connection.isSentinel;
    connection.owner.usesCluster ||= command.startsWith('CLUSTER');
    if (!connection.isSentinel || !open.isWorking) return;
    // Its first replies, such as that to INFO, were taken for those of a server.
    connection.owner.serverReply = open.earlierServerReply;
    this.#stopWorking(open);
  }

  #stopWorking(open: OpenConnection): void {
    if (!open.isWorking) return;
    open.isWorking = false;
    open.connection.owner.working -= 1;
    this.#working.now -= 1;
  }

  #close(reporter: Reporter, id: number, wasOpen: boolean): void {
    const open = reporter.open.get(id);
    if (open === undefined) return;
    const { connection } = open;
    reporter.open.delete(id);
    this.#open.delete(connection);
    this.#stopWorking(open);
    if (!wasOpen || hasFailed(connection.result)) connection.stillOpen = 0;
    this.#mergeInto(this.#closed, connection);
  }
}

/** A program that tries `::1` and then `127.0.0.1` means one server. */
const placeKey = (address: string): string =>
  address.toLowerCase().replace(/^(?:localhost|127\.0\.0\.1|\[::1\]):/, 'loopback:');

const ipAddresses = (given: readonly string[]): string[] =>
  [...new Set(given.filter((each) => /^[\da-f.:]{2,45}(?:%\w{1,16})?$/i.test(each)))].slice(0, maxAddresses);
