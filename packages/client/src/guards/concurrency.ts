import { type BullWorker, concurrencyOf } from './bullmq.ts';

/** The app's limit of jobs at once. Replaced workers finish their jobs, and the current one gets what is left. */
export class SharedConcurrency {
  #worker: BullWorker;
  #earlier: { inProgress: number }[] = [];
  #wanted: number;
  #given: number;

  constructor(worker: BullWorker) {
    this.#worker = worker;
    this.#wanted = concurrencyOf(worker);
    this.#given = this.#wanted;
  }

  /** The app may also have changed it on the current worker. */
  get limit(): number {
    const now = concurrencyOf(this.#worker);
    return now === this.#given ? this.#wanted : now;
  }

  set limit(wanted: number) {
    // BullMQ refuses an invalid value.
    this.#worker.concurrency = wanted;
    this.#wanted = wanted;
    this.#given = Math.max(1, wanted - this.earlierJobs);
    this.#worker.concurrency = this.#given;
  }

  get earlierJobs(): number {
    return this.#earlier.reduce((sum, { inProgress }) => sum + inProgress, 0);
  }

  /** `jobs`: those of the worker that `next` replaces. */
  handOver(next: BullWorker, jobs: { inProgress: number }): void {
    const { limit } = this;
    this.#earlier = [...this.#earlier.filter(({ inProgress }) => inProgress > 0), jobs];
    this.#worker = next;
    this.limit = limit;
  }

  /** After a job has started or ended. */
  update(): void {
    const { limit } = this;
    if (this.#earlier.length > 0) this.limit = limit;
  }
}
