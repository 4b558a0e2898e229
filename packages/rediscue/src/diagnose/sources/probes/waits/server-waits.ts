import { addressText } from '../../../../common/address.ts';
import type { ServerWaits, Span } from '../../../../facts/waits.ts';
import type { Endpoint, Target } from '../../../../redis/target/index.ts';
import type { Socket } from '../running/system.ts';
import type { SocketCounters } from './counters.ts';
import { minWaitMs, Pinger } from './pinger.ts';
import { keepNewest, StuckQueues } from './queues.ts';

export type AppSocket = Omit<Socket, 'pid'>;

/** A server that doesn't read acknowledges a request after up to 200 ms. */
const delayedAckMs = 250;

interface Request {
  span: Span;
  receivedBytes: number;
  isJudged: boolean;
}

/** Everybody's waits for one server. */
export class ServerRecorder {
  readonly endpoint: Endpoint;
  readonly #pinger: Pinger;
  readonly #unread = new StuckQueues();
  readonly #unacknowledged = new StuckQueues();
  readonly #unanswered: Span[] = [];
  #requests = new Map<number, Request>();
  #ports = new Set<number>();
  #seen: ServerWaits['sockets'] = 'unseen';

  constructor(endpoint: Endpoint, now: () => number, signal: AbortSignal) {
    this.endpoint = endpoint;
    this.#pinger = new Pinger(now, signal);
  }

  ping(target: Target): Promise<void> {
    return this.#pinger.run(this.endpoint, target);
  }

  /** `ours`: a lost PING shows the network's fault too, and for longer than an app waits. */
  addQueues(nowMs: number, ofApp: readonly AppSocket[], ours: readonly AppSocket[]): void {
    const toServer = (all: readonly AppSocket[]) =>
      all.flatMap(({ local, peer, queues }) =>
        peer?.port === this.endpoint.port && queues ? { socket: addressText(local), port: local.port, ...queues } : [],
      );
    const app = toServer(ofApp);
    this.#ports = new Set(app.map(({ port }) => port));
    if (app.length > 0 && this.#seen === 'unseen') this.#seen = 'queues';
    this.#unread.add(
      nowMs,
      app.map(({ socket, unread }) => ({ socket, bytes: unread, minMs: minWaitMs })),
    );
    const usualMs = this.#pinger.times?.usualMs ?? 0;
    this.#unacknowledged.add(
      nowMs,
      [...app, ...toServer(ours)].map(({ socket, unacknowledged }) => ({
        socket,
        bytes: unacknowledged,
        minMs: usualMs + delayedAckMs,
      })),
    );
  }

  addCounters(nowMs: number, all: readonly SocketCounters[]): void {
    const before = this.#requests;
    this.#requests = new Map();
    for (const { localPort, receivedBytes, unansweredMs } of all.filter((each) => this.#ports.has(each.localPort))) {
      this.#seen = 'counters';
      if (unansweredMs === null) continue;
      const last = before.get(localPort);
      // A shared connection goes on sending, and its oldest request has waited longest.
      const isSame = last?.receivedBytes === receivedBytes;
      const request = isSame
        ? last
        : { span: { fromMs: nowMs - unansweredMs, untilMs: nowMs }, receivedBytes, isJudged: false };
      request.span.untilMs = nowMs;
      this.#requests.set(localPort, request);
      if (!request.isJudged && nowMs - request.span.fromMs >= (this.#pinger.times?.usualMs ?? 0) + minWaitMs)
        void this.#judge(request, localPort);
    }
  }

  async #judge(request: Request, localPort: number): Promise<void> {
    request.isJudged = true;
    if ((await this.#pinger.isBlocked(localPort)) === false) keepNewest(this.#unanswered, request.span);
  }

  get fact(): ServerWaits {
    return {
      server: this.endpoint.subject,
      ping: this.#pinger.times,
      stalls: this.#pinger.stalls,
      sockets: this.#seen,
      unread: this.#unread.spans,
      unacknowledged: this.#unacknowledged.spans,
      unanswered: this.#unanswered,
    };
  }
}
