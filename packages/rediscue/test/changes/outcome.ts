/** From best to worst. `refused`: no harm, but no clean success. The last three fail the check. */
export const verdicts = ['fine', 'refused', 'false alarm', 'false success', 'harm'] as const;
export type Verdict = (typeof verdicts)[number];

/** What a check has found so far. */
export class Outcome {
  verdict: Verdict = 'fine';
  /** What differs and wasn't announced, and commands that failed. */
  readonly problems: string[] = [];
  /** `killed`, `resumed`, `restarted` … */
  readonly events: string[] = [];
  /** Why each command has refused or failed, and what became of its way on. */
  readonly refusals: string[] = [];

  fail(verdict: Verdict, problem: string): void {
    this.problems.push(problem);
    this.worsen(verdict);
  }

  worsen(verdict: Verdict): void {
    if (verdicts.indexOf(verdict) > verdicts.indexOf(this.verdict)) this.verdict = verdict;
  }
}
