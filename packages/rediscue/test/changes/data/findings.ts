/** Each of these fails the check. The worst is first. */
export const faults = [
  'loss',
  'false success',
  'caused failover',
  'outage',
  'refused healthy',
  'way on failed',
] as const;
export type Fault = (typeof faults)[number];

/** `stopped`: the checker's event made a command fail, and it said so. */
export type DataVerdict = Fault | 'refused' | 'stopped' | 'fine';

/** What a trial has found so far. */
export class Findings {
  readonly problems: { fault: Fault; text: string }[] = [];
  /** The reason of each refusal. */
  readonly refusals: string[] = [];
  /** The events that took place. */
  readonly events: string[] = [];
  isStopped = false;

  add(fault: Fault, text: string): void {
    this.problems.push({ fault, text });
  }

  has(fault: Fault): boolean {
    return this.problems.some((each) => each.fault === fault);
  }

  get verdict(): DataVerdict {
    const harmless = this.isStopped ? 'stopped' : 'fine';
    return faults.find((fault) => this.has(fault)) ?? (this.refusals.length > 0 ? 'refused' : harmless);
  }
}
