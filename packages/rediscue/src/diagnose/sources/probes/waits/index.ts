// Records who waits for whom while an app runs. It needs no hook, so it serves every language, and TLS.

import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { hasProc } from '../../../../common/os/proc.ts';
import type { Span, WaitsFact } from '../../../../facts/waits.ts';
import type { Target } from '../../../../redis/target/index.ts';
import { endpointsOf } from '../open-server.ts';
import { thisSystem } from '../running/system.ts';
import { socketCounters } from './counters.ts';
import { keepNewest } from './queues.ts';
import { type AppSocket, ServerRecorder } from './server-waits.ts';

const maxServers = 6;
const queuesMs = 30;
const countersMs = 50;
/** With thousands of sockets, a sample is slow. The pause after it is longer then. */
const restPerWork = 3;
/** One error may be printed in several parts. */
const sameErrorMs = 100;

/** The first stall only shows where the server's process is, and a second may be chance. */
export const enoughTimeOuts = 3;
const nextTimeOutMs = 5000;

export class WaitRecorder {
  readonly #began = performance.now();
  readonly #stop = new AbortController();
  readonly #signal: AbortSignal;
  readonly #servers: { target: Target; recorder: ServerRecorder }[];
  readonly #sockets: () => Promise<AppSocket[] | null>;
  readonly #timeOuts: Span[] = [];
  #work: Promise<unknown>[] | null = null;
  #hasCounters = false;

  /** `sockets`: those of the app. */
  constructor(targets: readonly Target[], sockets: () => Promise<AppSocket[] | null>, signal: AbortSignal) {
    this.#signal = AbortSignal.any([signal, this.#stop.signal]);
    setMaxListeners(0, this.#signal);
    this.#sockets = sockets;
    // The entries of a Sentinel group aren't the servers that the app waits for.
    const usable = targets.filter(
      ({ fact }) => fact.kind !== 'sentinel' && fact.problems.every((each) => each.tolerated),
    );
    this.#servers = usable
      .flatMap((target) => endpointsOf(target).map((endpoint) => ({ target, endpoint })))
      .filter(({ endpoint }, at, all) => all.findIndex((each) => each.endpoint.subject === endpoint.subject) === at)
      .slice(0, maxServers)
      .map(({ target, endpoint }) => ({ target, recorder: new ServerRecorder(endpoint, this.now, this.#signal) }));
  }

  readonly now = (): number => Math.round(performance.now() - this.#began);

  /** Nothing is sent or read before this. */
  begin(): void {
    if (this.#work !== null || this.#signal.aborted) return;
    this.#work = [];
    for (const { target, recorder } of this.#servers) this.#run(recorder.ping(target));
    if (hasProc() && this.#servers.length > 0) this.#run(this.#repeat(queuesMs, () => this.#sampleQueues()));
  }

  /** Also samples what only helps an app that times out, and costs a process each time. */
  suspect(): void {
    this.begin();
    if (this.#hasCounters || !hasProc() || this.#servers.length === 0) return;
    this.#hasCounters = true;
    this.#run(this.#repeat(countersMs, () => this.#sampleCounters()));
  }

  /** The app has logged a time-out, by default just now. */
  addTimeOut(span: Span = { fromMs: this.now(), untilMs: this.now() }): void {
    if (this.#signal.aborted) return;
    this.suspect();
    const last = this.#timeOuts.at(-1);
    if (last === undefined || span.untilMs - last.untilMs >= sameErrorMs) keepNewest(this.#timeOuts, span);
  }

  /** A time-out has been seen, and more of them would show whose it was. */
  get wantsMore(): boolean {
    const last = this.#timeOuts.at(-1);
    return last !== undefined && this.#timeOuts.length < enoughTimeOuts && this.now() < last.untilMs + nextTimeOutMs;
  }

  /** Undefined if it never began. `app`: its name, unless it is watched. */
  async finish(app: string | null): Promise<WaitsFact | undefined> {
    const windowMs = this.now();
    this.#stop.abort();
    if (this.#work === null || this.#servers.length === 0) return undefined;
    await Promise.all(this.#work);
    return { app, windowMs, timeOuts: this.#timeOuts, servers: this.#servers.map(({ recorder }) => recorder.fact) };
  }

  /** A failure is thrown by `finish`. */
  #run(work: Promise<void>): void {
    work.catch(() => undefined);
    this.#work?.push(work);
  }

  async #repeat(everyMs: number, sample: () => Promise<boolean>): Promise<void> {
    for (let at = this.now(); !this.#signal.aborted && (await sample()); at = this.now()) {
      const restMs = Math.max(everyMs, Math.min(restPerWork * (this.now() - at), 4 * everyMs));
      await sleep(restMs, undefined, { signal: this.#signal }).catch(() => undefined);
    }
  }

  async #sampleQueues(): Promise<boolean> {
    const [ofApp, ours] = await Promise.all([this.#sockets(), thisSystem(this.#signal).sockets([process.pid])]);
    for (const { recorder } of this.#servers) recorder.addQueues(this.now(), ofApp ?? [], ours ?? []);
    return true;
  }

  async #sampleCounters(): Promise<boolean> {
    const ports = this.#servers.flatMap(({ recorder: { endpoint } }) => (endpoint.path === null ? endpoint.port : []));
    const at = this.now();
    const counters = ports.length === 0 ? null : await socketCounters(ports, this.#signal);
    for (const { recorder } of this.#servers) recorder.addCounters(at, counters ?? []);
    return counters !== null;
  }
}
