import { reportUnsupported, wholeProcess } from '../clients/unsupported.ts';
import { ignoreTimeOver, within } from '../common/within.ts';
import {
  aroundJobs,
  type BullWorker,
  clientsOf,
  concurrencyOf,
  forward,
  isClosing,
  jobsPerPeriod,
  keyOf,
  missingParts,
  reportError,
  startsItself,
  successorOf,
} from './bullmq.ts';
import { SharedConcurrency } from './concurrency.ts';

export interface WorkerGuardOptions {
  /** Restart the worker after this time without a job, although jobs wait. Default: 10,000. */
  stuckAfterMs?: number;
  /** Called after each restart, with the reason in one sentence. By default, a warning of the process has it. */
  onRestart?: (reason: string) => void;
}

const everyMs = 1000;
/** While something is wrong. */
const oftenMs = 500;
/** Longer than this, and the connection is opened again. */
const answersWithinMs = 5000;
/** A worker whose loop has ended, or that doesn't react once Redis is back, won't do it later either. */
const deadAfterMs = 1000;
const closesWithinMs = 1000;

/**
 * Restarts a BullMQ worker that takes no jobs although jobs wait. Call it right after `new Worker(…)`. It ends when the
 * worker is closed.
 */
export function guard(worker: BullWorker, options: WorkerGuardOptions = {}): WorkerGuard {
  return new WorkerGuard(worker, options);
}

/** BullMQ stores the time of a delayed job multiplied by this, plus a counter. */
const delayedFactor = 0x1000;

/**
 * What the server says about a queue:
 * - `jobs`: a worker could take one now
 * - `none`: the queue is empty, paused, or at a limit
 * - `moved`: this server is a replica, so the primary is another one
 */
type QueueState = 'jobs' | 'none' | 'moved';

async function queueState(worker: BullWorker): Promise<QueueState> {
  const { main } = clientsOf(worker);
  const key = (type: string) => keyOf(worker, type);
  // A second ago, so that a worker has the time to take them.
  const due = (Date.now() - 1000) * delayedFactor;
  // In lower case, because older versions of ioredis only then send a command to the node that has its key.
  const [info, settings, active, done, limitEndsIn, ...waiting] = await Promise.all([
    // A cluster client follows its primaries by itself, and may ask any node.
    main.isCluster ? '' : main.call('info', 'replication'),
    main.call('hmget', key('meta'), 'paused', 'concurrency', 'max'),
    main.call('llen', key('active')),
    main.call('get', key('limiter')),
    main.call('pttl', key('limiter')),
    main.call('llen', key('wait')),
    main.call('zcard', key('prioritized')),
    main.call('zcount', key('delayed'), 0, due),
  ]);
  if (String(info).includes('role:slave')) return 'moved';
  const [paused, concurrency, max = null] = settings as (string | null)[];
  const limit = Number(max ?? jobsPerPeriod(worker) ?? Number.POSITIVE_INFINITY);
  const isHeld =
    paused !== null ||
    (concurrency && Number(active) >= Number(concurrency)) ||
    (Number(limitEndsIn) > 0 && Number(done) >= limit);
  return !isHeld && waiting.some((count) => Number(count) > 0) ? 'jobs' : 'none';
}

export class WorkerGuard {
  readonly #stuckAfterMs: number;
  readonly #onRestart: (reason: string) => void;
  #worker: BullWorker;
  /** BullMQ notices a higher concurrency only when a job ends. `limit` is the one that it has noticed. */
  #jobs = { inProgress: 0, limit: 1 };
  readonly #concurrency: SharedConcurrency;
  #restarts = 0;
  #timer: NodeJS.Timeout | undefined;
  #isEnded = false;
  #hasRun = false;
  #wasAway = false;
  /** Since when jobs have been waiting and the worker could take one; null if there is no such job. */
  #idleSince: number | null = null;
  /** A question to the server that it hasn't answered. It is sent again after a reconnect. */
  #question: Promise<QueueState | null> | null = null;
  #answeredAt = performance.now();
  /** Ends when all earlier workers have finished their jobs. */
  #closed: Promise<unknown> = Promise.resolve();

  constructor(worker: BullWorker, { stuckAfterMs = 10_000, onRestart = warn }: WorkerGuardOptions) {
    this.#stuckAfterMs = stuckAfterMs;
    this.#onRestart = onRestart;
    this.#worker = worker;
    this.#concurrency = new SharedConcurrency(worker);
    const missing = missingParts(worker);
    if (missing) {
      reportUnsupported(wholeProcess, `a worker without ${missing}`, `the queue ${worker.name} is not guarded`);
      return;
    }
    this.#hasRun = startsItself(worker);
    this.#watch(worker);
    this.#checkSoon();
  }

  /** The worker that runs now. The first one leads to it, too. */
  get worker(): BullWorker {
    return this.#worker;
  }

  get restarts(): number {
    return this.#restarts;
  }

  /** Leaves the worker alone from now on. */
  stop(): void {
    this.#isEnded = true;
    clearTimeout(this.#timer);
  }

  #watch(worker: BullWorker): void {
    const jobs = { inProgress: 0, limit: concurrencyOf(worker) };
    this.#jobs = jobs;
    const count = (change: number) => {
      jobs.inProgress += change;
      this.#concurrency.update();
      jobs.limit = concurrencyOf(worker);
    };
    aroundJobs(
      worker,
      () => {
        count(1);
        this.#idleSince = null;
        this.#wasAway = false;
      },
      () => count(-1),
    );
  }

  #checkSoon(): void {
    if (this.#isEnded) return;
    const isSuspicious = this.#idleSince !== null || !clientsOf(this.#worker).main.isReady;
    this.#timer = setTimeout(
      () => {
        this.#check()
          .catch((error) => reportError(this.#worker, error))
          .finally(() => this.#checkSoon());
      },
      isSuspicious ? oftenMs : everyMs,
    ).unref();
  }

  async #check(): Promise<void> {
    const worker = this.#worker;
    if (isClosing(worker)) return this.stop();
    this.#hasRun ||= worker.isRunning();
    if (!this.#hasRun || worker.isPaused()) {
      this.#idleSince = null;
      this.#answeredAt = performance.now();
      return;
    }
    const state = await this.#ask();
    const isFull = this.#jobs.inProgress >= Math.min(this.#jobs.limit, concurrencyOf(worker));
    if (state !== 'jobs' || isFull) {
      this.#idleSince = null;
      return;
    }
    this.#idleSince ??= performance.now();
    const idleMs = performance.now() - this.#idleSince;
    const isDead = this.#wasAway || !worker.isRunning();
    if (idleMs >= Math.min(this.#stuckAfterMs, isDead ? deadAfterMs : Number.POSITIVE_INFINITY))
      await this.#restart(idleMs);
  }

  /** The state of the queue; null while Redis is away. */
  async #ask(): Promise<QueueState | null> {
    const { main, blocking } = clientsOf(this.#worker);
    main.keepConnecting();
    blocking.keepConnecting();
    if (main.isReady)
      this.#question ??= queueState(this.#worker)
        .catch((error: Error) => this.#failed(error))
        .finally(() => {
          this.#question = null;
        });
    const state = (await within(everyMs, this.#question ?? Promise.resolve(null)).catch(ignoreTimeOver)) ?? null;
    if (state === 'jobs' || state === 'none') {
      this.#answeredAt = performance.now();
      return state;
    }
    this.#wasAway = true;
    const { isConnected } = main;
    const isHanging = isConnected && performance.now() - this.#answeredAt > answersWithinMs;
    if (isHanging || state === 'moved') main.reconnect();
    if (isHanging || !isConnected) this.#answeredAt = performance.now();
    return null;
  }

  #failed(error: Error): null {
    if (error.message.startsWith('NOPERM')) {
      reportError(this.#worker, new Error(`The guard of this worker has stopped: ${error.message}`));
      this.stop();
    }
    return null;
  }

  async #restart(idleMs: number): Promise<void> {
    const old = this.#worker;
    const jobs = this.#jobs;
    const next = successorOf(old);
    this.#worker = next;
    this.#concurrency.handOver(next, jobs);
    this.#watch(next);
    this.#idleSince = null;
    const closed = close(old, jobs);
    this.#closed = Promise.all([this.#closed, closed]);
    forward(
      old,
      () => this.#worker,
      () => this.#closed,
      this.#concurrency,
    );
    // Jobs in progress are finished by the old worker, which keeps their locks. They count for its concurrency.
    do await within(closesWithinMs * 1.5, closed).catch(ignoreTimeOver);
    while (jobs.inProgress > 0 && this.#concurrency.earlierJobs >= this.#concurrency.limit);
    next.run().catch((error) => reportError(next, error));
    this.#restarts += 1;
    const seconds = Math.round(idleMs / 1000);
    this.#onRestart(`The worker of the queue ${next.name} took no job for ${seconds} s although jobs were waiting.`);
  }
}

function warn(reason: string): void {
  process.emitWarning(`${reason} It was restarted.`, 'RediscueWarning');
}

/** Closes a worker. Once it has no jobs in progress, it gets little time: what it still waits for may never come. */
async function close(worker: BullWorker, jobs: { inProgress: number }): Promise<void> {
  const closed = worker.close().then(() => true);
  while (!(await within(closesWithinMs, closed).catch(ignoreTimeOver)))
    if (jobs.inProgress === 0) {
      const { main, blocking, isShared } = clientsOf(worker);
      blocking.close();
      if (isShared) main.reconnect();
      else main.close();
      return;
    }
}
