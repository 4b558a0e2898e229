import type { Fault, Step } from '../faults/fault.ts';
import type { ProbeFailure, StepTime } from './attempt.ts';

/**
 * Why Redis isn't ready. The message is for people: print it, and exit. The fields for programs are getters, so that
 * Node.js doesn't print everything twice.
 */
export class RedisNotReady extends Error {
  readonly #fault: Fault;
  readonly #steps: readonly StepTime[];

  constructor({ fault, steps }: Pick<ProbeFailure, 'fault' | 'steps'>) {
    const seconds = ((steps.at(-1)?.ms ?? 0) / 1000).toFixed(2);
    super(
      `${fault.cause}\n${fault.fix}\n` +
        `The step "${fault.step}" failed after ${seconds} s. Details: npx rediscue explain ${fault.code}`,
    );
    this.#fault = fault;
    this.#steps = steps;
  }

  override get name(): string {
    return 'RedisNotReady';
  }
  get fault(): Fault {
    return this.#fault;
  }
  get code(): string {
    return this.#fault.code;
  }
  get step(): Step {
    return this.#fault.step;
  }
  /** All steps of the last attempt. The last one has failed. */
  get steps(): readonly StepTime[] {
    return this.#steps;
  }

  toJSON(): Fault & { steps: readonly StepTime[] } {
    return { ...this.#fault, steps: this.#steps };
  }
}
