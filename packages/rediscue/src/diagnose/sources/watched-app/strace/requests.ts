import type { EventOf, HookEvent } from '../events.ts';
import { buffersOf, type SystemCall } from './lines.ts';

const textOf = (call: SystemCall): string =>
  Buffer.concat(buffersOf(call).map(({ bytes }) => bytes)).toString('latin1');

function kindOf(head: string): EventOf<'request'>['kind'] {
  if (/\n(?:accept: text\/event-stream|upgrade: websocket)/i.test(head)) return 'stream';
  return /\naccept: text\/html/i.test(head) ? 'page' : 'other';
}

/** Reports the HTTP requests that the app reads from sockets that it didn't connect, and the status that it writes. */
export class Requests {
  /** By socket. */
  readonly #waiting = new Map<string, { request: number; process: number; hasCallerLeft: boolean }>();
  /** The threads whose write has not returned. Another thread may read the next request before it does. */
  readonly #writing = new Set<number>();
  readonly #send: (event: HookEvent) => void;
  #lastId = 0;

  constructor(send: (event: HookEvent) => void) {
    this.#send = send;
  }

  onRead(call: SystemCall, socket: string, process: number): void {
    const waiting = this.#waiting.get(socket);
    if (waiting !== undefined) waiting.hasCallerLeft ||= call.result === 0 || call.errno === 'ECONNRESET';
    if (waiting !== undefined || (call.result ?? 0) <= 0 || call.args.includes('MSG_PEEK')) return;
    const head = textOf(call);
    if (!/^[A-Z]+ \S+ HTTP\/1\.[01]\r\n/.test(head)) return;
    const request = ++this.#lastId;
    this.#waiting.set(socket, { request, process, hasCallerLeft: false });
    this.#send({ event: 'request', request, kind: kindOf(head) });
  }

  onWrite(call: SystemCall, socket: string): void {
    const waiting = this.#waiting.get(socket);
    const wasSeen = this.#writing.delete(call.thread);
    if (call.result === null) this.#writing.add(call.thread);
    if (wasSeen || waiting === undefined) return;
    const status = /^HTTP\/1\.[01] (\d{3})/.exec(textOf(call))?.[1];
    // The real answer follows these.
    if (/^10[023]$/.test(status ?? '')) return;
    const { request, hasCallerLeft } = waiting;
    this.#waiting.delete(socket);
    if (hasCallerLeft) this.#send({ event: 'request-closed', request });
    this.#send({ event: 'answer', request, ...(status && { status: Number(status) }) });
  }

  onClose(socket: string, process: number): void {
    const waiting = this.#waiting.get(socket);
    // A child closes its copies of the parent's sockets.
    if (waiting?.process !== process) return;
    this.#waiting.delete(socket);
    this.#send({ event: 'request-closed', request: waiting.request, isDropped: !waiting.hasCallerLeft });
  }

  onExit(thread: number): void {
    this.#writing.delete(thread);
    for (const [socket, { request, process }] of this.#waiting) {
      if (process !== thread) continue;
      this.#waiting.delete(socket);
      this.#send({ event: 'request-closed', request });
    }
  }
}
