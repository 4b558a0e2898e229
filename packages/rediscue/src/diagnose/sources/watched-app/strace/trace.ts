import { isIP } from 'node:net';
import { resolve, sep } from 'node:path';
import type { HookEvent } from '../events.ts';
import { type Chunk, Conversation } from './conversation.ts';
import { parseDnsAnswer } from './dns.ts';
import { addressOf, buffersOf, descriptorsOf, type SocketAddress, type SystemCall, TraceLines } from './lines.ts';
import { Requests } from './requests.ts';

const writes = ['write', 'writev', 'sendto', 'sendmsg'];
const reads = ['read', 'readv', 'recvfrom', 'recvmsg'];
/** With `?`, strace accepts a call that this architecture doesn't have. */
export const tracedCalls = [
  ...['socket', 'connect', 'getsockopt', 'close', 'dup2', 'dup3', 'open', 'openat', 'execve'],
  ...['clone', 'clone3', 'fork', 'vfork', ...writes, ...reads],
].map((name) => `?${name}`);

const notYet = ['EINPROGRESS', 'EALREADY', 'EAGAIN', 'EINTR'];
/** How long a failure waits for the app to try the name's next address, or the next search domain. */
const nextTryMs = 300;
/** A socket that is closed sooner without an answer was not waited for. */
const minTimeoutMs = 200;
const maxEntries = 10_000;

interface Connection {
  id: number;
  process: number;
  target: SocketAddress;
  /** From an answer of DNS. */
  name: string | undefined;
  tried: string[];
  /** `failed`: at this address, and not reported yet. */
  state: 'connecting' | 'failed' | 'open' | 'over';
  code: string | undefined;
  isAnnounced: boolean;
  sinceMs: number;
  conversation: Conversation;
  /** A write whose end strace has not printed yet. Another thread may read its reply first. */
  writing: SystemCall | null;
  writtenEarlyBy: number | null;
}

export interface TraceOptions {
  project: string;
  cwd: string;
  /** A process that connects to this socket has a hook, which reports more than its system calls can. */
  hookSocket: string | undefined;
  send(event: HookEvent): void;
}

/** Turns the output of strace into the events that a hook would send. */
export class Trace {
  /** The threads and processes whose exit was not seen. */
  readonly running = new Set<number>();
  readonly #options: TraceOptions;
  readonly #lines = new TraceLines();
  readonly #processOfThread = new Map<number, number>();
  readonly #hooked = new Set<number>();
  readonly #streams = new Set<string>();
  readonly #resolvers = new Set<string>();
  readonly #connections = new Map<string, Connection>();
  readonly #undecided = new Set<Connection>();
  readonly #names = new Map<string, string>();
  /** By their first label, which search domains don't change. */
  readonly #missingNames = new Map<string, { name: string; sinceMs: number }>();
  readonly #files = new Set<string>();
  readonly #requests: Requests;
  #rest = '';
  #lastId = 0;
  #nowMs = 0;

  constructor(options: TraceOptions) {
    this.#options = options;
    this.#requests = new Requests(options.send);
  }

  feed(text: string, nowMs: number): void {
    this.#nowMs = nowMs;
    const lines = (this.#rest + text).split('\n');
    this.#rest = lines.pop() ?? '';
    // strace ends a line when the call returns, so a connect that hangs is the last, open line.
    if (/^\d+ +connect\(.*\}, \d+$/.test(this.#rest)) lines.push(this.#rest);
    for (const each of lines) {
      const line = this.#lines.read(each);
      if (line?.kind === 'call') this.#onCall(line);
      if (line?.kind === 'exit') this.#onExit(line.thread);
    }
  }

  /** Reports what has waited long enough for a next try. With `Infinity`, all of it. */
  flush(nowMs: number): void {
    for (const connection of this.#undecided) {
      if (nowMs - connection.sinceMs < nextTryMs) continue;
      this.#announce(connection);
      if (connection.state === 'failed') this.#fail(connection, connection.code ?? 'EIO', 'connect');
    }
    for (const [label, { name, sinceMs }] of this.#missingNames) {
      if (nowMs - sinceMs < nextTryMs) continue;
      this.#missingNames.delete(label);
      const connection = ++this.#lastId;
      this.#options.send({ event: 'connect', connection, host: name });
      this.#options.send({ event: 'failed', connection, code: 'ENOTFOUND', during: 'connect' });
    }
  }

  #processOf(thread: number): number {
    return this.#processOfThread.get(thread) ?? thread;
  }

  #onExit(thread: number): void {
    for (const each of [this.running, this.#processOfThread, this.#hooked]) each.delete(thread);
    this.#requests.onExit(thread);
  }

  #onCall(call: SystemCall): void {
    const { name, args, result, returned } = call;
    const process = this.#processOf(call.thread);
    this.running.add(call.thread);
    if (name.startsWith('clone') && result !== null && result > 0 && args.includes('CLONE_THREAD'))
      this.#processOfThread.set(result, process);
    if (name === 'execve' && result === 0) this.#hooked.delete(process);
    if (this.#hooked.has(process)) return;
    if (name === 'socket' && returned !== null && args.includes('SOCK_STREAM')) {
      if (this.#streams.size > maxEntries) this.#streams.clear();
      this.#streams.add(returned);
    }
    if (name.startsWith('open') && returned !== null && !/O_WRONLY|O_DIRECTORY/.test(args)) this.#onOpen(returned);

    // Java closes a socket by putting another one in its place.
    const socket = descriptorsOf(args, name.startsWith('dup') ? 2 : 1).at(-1) ?? '';
    if (!socket.startsWith('socket:')) return;
    const connection = this.#connections.get(socket);
    if (name === 'connect') this.#onConnect(call, socket, process);
    else if (name === 'close' || name.startsWith('dup')) this.#onClose(socket, process);
    else if (connection !== undefined) this.#onUse(call, connection);
    else if (reads.includes(name) && (this.#resolvers.has(socket) || args.includes('_port=htons(53)')))
      this.#onDnsAnswer(call);
    else if (reads.includes(name)) this.#requests.onRead(call, socket, process);
    else if (writes.includes(name)) this.#requests.onWrite(call, socket);
  }

  #onOpen(path: string): void {
    if (!path.startsWith(this.#options.project + sep) || this.#files.has(path) || this.#files.size > maxEntries) return;
    this.#files.add(path);
    this.#options.send({ event: 'file', path });
  }

  #onDnsAnswer(call: SystemCall): void {
    const answer = parseDnsAnswer(buffersOf(call)[0]?.bytes ?? Buffer.alloc(0));
    if (answer === null) return;
    const [label = ''] = answer.name.split('.');
    const missing = this.#missingNames.get(label)?.name;
    const name = missing !== undefined && answer.name.startsWith(`${missing}.`) ? missing : answer.name;
    if (this.#names.size > maxEntries) this.#names.clear();
    for (const address of answer.addresses) this.#names.set(address, name);
    // Some servers fail only the question for IPv6 addresses.
    const isFound = answer.addresses.length > 0 || [...this.#names.values()].includes(answer.name);
    if (isFound) this.#missingNames.delete(label);
    else if (answer.isFailure) this.#missingNames.set(label, { name, sinceMs: this.#nowMs });
  }

  #onConnect({ args, result, errno }: SystemCall, socket: string, process: number): void {
    const target = addressOf(args);
    if (target === null) return;
    if ('path' in target && target.path === this.#options.hookSocket) this.#hooked.add(process);
    else if ('port' in target && target.port === 53) this.#resolvers.add(socket);
    else if (this.#streams.delete(socket)) this.#connections.set(socket, this.#begin(target, process));
    const connection = this.#connections.get(socket);
    if (connection !== undefined && result !== null) this.#onConnectResult(connection, errno);
  }

  #begin(target: SocketAddress, process: number): Connection {
    const ip = 'ip' in target ? target.ip : undefined;
    const isLoopback = (address: string) => address === '::1' || address === '127.0.0.1';
    // A loopback address has many names, and most of them never reach DNS.
    const name = ip === undefined || isLoopback(ip) ? undefined : this.#names.get(ip);
    const earlier = [...this.#undecided].find(
      (each) =>
        each.state === 'failed' &&
        'ip' in each.target &&
        'ip' in target &&
        each.target.port === target.port &&
        !each.tried.includes(target.ip) &&
        (name === undefined ? isLoopback(each.target.ip) && isLoopback(target.ip) : each.name === name),
    );
    if (earlier !== undefined) this.#undecided.delete(earlier);
    const id = earlier?.id ?? ++this.#lastId;
    const connection: Connection = {
      id,
      process,
      target,
      name,
      tried: [...(earlier?.tried ?? []), ...(ip !== undefined && isIP(ip) !== 0 ? [ip] : [])],
      state: 'connecting',
      code: earlier?.code,
      isAnnounced: earlier?.isAnnounced ?? false,
      sinceMs: this.#nowMs,
      conversation: new Conversation(id, this.#options.send),
      writing: null,
      writtenEarlyBy: null,
    };
    this.#undecided.add(connection);
    return connection;
  }

  #announce(connection: Connection): void {
    this.#undecided.delete(connection);
    if (connection.isAnnounced) return;
    connection.isAnnounced = true;
    const { id, target, name, tried } = connection;
    const host = name ?? (tried.length > 1 ? 'localhost' : tried[0]);
    const where =
      'path' in target
        ? { path: resolve(this.#options.cwd, target.path) }
        : { port: target.port, ...(host === undefined ? {} : { host }) };
    this.#options.send({ event: 'connect', connection: id, ...where });
  }

  #onConnectResult(connection: Connection, errno: string | null): void {
    if (connection.state !== 'connecting' || notYet.includes(errno ?? '')) return;
    connection.sinceMs = this.#nowMs;
    if (errno === null || errno === 'EISCONN') {
      connection.state = 'open';
      this.#announce(connection);
      const address = connection.tried.at(-1);
      this.#options.send({ event: 'connected', connection: connection.id, ...(address ? { address } : {}) });
      return;
    }
    connection.state = 'failed';
    // "No IPv6 here" says less than the refusal at the name's other address.
    if (connection.code !== 'ECONNREFUSED' && connection.code !== 'ETIMEDOUT') connection.code = errno;
    this.#undecided.add(connection);
  }

  #fail(connection: Connection, code: string, during: 'connect' | 'tls' | 'use'): void {
    connection.state = 'over';
    this.#options.send({
      event: 'failed',
      connection: connection.id,
      code,
      during,
      addresses: connection.tried,
      unanswered: connection.conversation.awaited,
    });
  }

  #onUse(call: SystemCall, connection: Connection): void {
    const { name, args, result, errno, thread } = call;
    if (name === 'getsockopt') {
      const error = /SO_ERROR, \[(\w+)\]/.exec(args)?.[1];
      if (error !== undefined) this.#onConnectResult(connection, error === '0' ? null : error);
      return;
    }
    const isWrite = writes.includes(name);
    if (!isWrite && !reads.includes(name)) return;
    if (result === null) {
      if (isWrite) connection.writing = call;
      return;
    }
    this.#onConnectResult(connection, errno);
    if (connection.state !== 'open') return;
    const { conversation, writing } = connection;
    if (isWrite) {
      const wasReported = connection.writtenEarlyBy === thread;
      [connection.writing, connection.writtenEarlyBy] = [null, null];
      if (conversation.unanswered === null) connection.sinceMs = this.#nowMs;
      if (result > 0 && !wasReported) conversation.sent(chunkOf(call, result));
    } else if (result >= 0 && writing !== null) {
      [connection.writing, connection.writtenEarlyBy] = [null, writing.thread];
      conversation.sent(chunkOf(writing, null));
    }
    const during = conversation.unanswered ?? 'use';
    if (errno !== null && !notYet.includes(errno)) this.#fail(connection, errno, during);
    else if (isWrite) return;
    else if (result > 0 && !args.includes('MSG_PEEK')) conversation.received(chunkOf(call, result));
    else if (result === 0 && during === 'tls') this.#fail(connection, 'ECONNRESET', 'tls');
    else if (result === 0) this.#close(connection, 'server');
  }

  #onClose(socket: string, process: number): void {
    this.#streams.delete(socket);
    this.#resolvers.delete(socket);
    this.#requests.onClose(socket, process);
    const connection = this.#connections.get(socket);
    // A child closes its copies of the parent's sockets.
    if (connection?.process !== process) return;
    this.#connections.delete(socket);
    const hasWaited = this.#nowMs - connection.sinceMs >= minTimeoutMs;
    const { state, conversation } = connection;
    if (state === 'connecting' && hasWaited) this.#onConnectResult(connection, 'ETIMEDOUT');
    else if (state === 'open' && hasWaited && conversation.unanswered !== null)
      this.#fail(connection, 'ETIMEDOUT', conversation.unanswered);
    else if (state === 'open' || state === 'connecting') this.#close(connection, 'app');
  }

  #close(connection: Connection, by: 'app' | 'server'): void {
    this.#announce(connection);
    connection.state = 'over';
    this.#options.send({ event: 'closed', connection: connection.id, by, unanswered: connection.conversation.awaited });
  }
}

/** `size` is null for a write that has not returned. */
function chunkOf(call: SystemCall, size: number | null): Chunk {
  const buffers = buffersOf(call);
  const firstCut = buffers.findIndex(({ isCut }) => isCut);
  const shown = firstCut < 0 ? buffers : buffers.slice(0, firstCut + 1);
  const bytes = Buffer.concat(shown.map((each) => each.bytes)).subarray(0, size ?? undefined);
  if (size === null) return { bytes, missing: firstCut < 0 ? 0 : Number.POSITIVE_INFINITY };
  return { bytes, missing: size - bytes.length };
}
