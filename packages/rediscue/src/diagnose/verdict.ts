// The code that judges the gathered facts. Loaded while a server's rates are measured: see decision 5.

import type { Facts } from '../facts/index.ts';
import type { JudgedLog } from './checks/early-judge.ts';
import type { Cause } from './judge/causes/define.ts';
import { causes } from './judge/causes/generated/index.ts';
import { judgedLog } from './judge/given-log.ts';
import { type Judgement, judge } from './judge/index.ts';
import type { ReadFile } from './report/build/fixes.ts';
import { toReport } from './report/build/index.ts';
import type { Report } from './report/contract.ts';

export { toReport };

/** Judges facts by every cause. */
export const judgementOn = (facts: Facts): Judgement => judge(facts, causes);

export const judgeLog = (facts: Facts): JudgedLog => judgedLog(judgementOn(facts));

/** The judgement as a report. `durationMs` is for it; `read` has the files that fixes would change. */
export const verdictOn = (facts: Facts, durationMs: number, read?: ReadFile, apart?: ReadonlySet<string>): Report =>
  toReport(judgementOn(facts), facts, durationMs, read, apart);

/** The manual's text of a code; null for a code that is not ours. */
export const manual = (code: string): Cause | null => causes.find((cause) => cause.code === code) ?? null;
