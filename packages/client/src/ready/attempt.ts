import type { Fault, Step } from '../faults/fault.ts';

export interface StepTime {
  step: Step;
  ms: number;
}

export interface Limits {
  /** When all must be done, as `performance.now()` has it. */
  until: number;
  /** How long one answer may take. */
  pingLimitMs: number;
}

/** A probe has ended with this fault, after these steps. */
export class ProbeFailure extends Error {
  readonly fault: Fault;
  readonly steps: readonly StepTime[];
  constructor(fault: Fault, steps: readonly StepTime[]) {
    super(fault.cause);
    this.fault = fault;
    this.steps = steps;
  }
}

/** The way to one server: its present step, and the time that each took. */
export class Attempt {
  readonly limits: Limits;
  readonly steps: StepTime[] = [];
  #step: Step = 'resolve';
  #since = performance.now();

  constructor(limits: Limits) {
    this.limits = limits;
  }

  get step(): Step {
    return this.#step;
  }

  get limitMs(): number {
    return Math.min(this.limits.pingLimitMs, this.limits.until - performance.now());
  }

  next(step: Step): void {
    if (step === this.#step) return;
    this.end();
    this.#step = step;
  }

  /** The present step turns out to be another one. */
  renameStep(step: Step): void {
    this.#step = step;
  }

  /** The present step is done. */
  end(): readonly StepTime[] {
    const now = performance.now();
    this.steps.push({ step: this.#step, ms: Math.round((now - this.#since) * 10) / 10 });
    this.#since = now;
    return this.steps;
  }
}
