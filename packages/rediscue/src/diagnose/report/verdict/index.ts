// The mark and the first line of a report. They follow from the links, and then from the worst risk.

import type { Report } from '../contract.ts';
import { failingApp, failingLink, failingServer } from './failing.ts';
import { ofAudit, risk } from './problems.ts';
import { failingQueue, waitingJobs } from './queues.ts';
import type { Said } from './said.ts';
import { nothingChecked, unseenApp } from './unproven.ts';
import { working } from './working.ts';

export interface Verdict {
  mark: Said[0];
  sentence: string;
}

export const symbols: Readonly<Record<Verdict['mark'], string>> = { fails: '✖', risk: '!', unknown: '?', works: '✔' };

/** The first that fits is the verdict. */
const rows: readonly ((report: Report) => Said | null)[] = [
  ofAudit,
  nothingChecked,
  failingApp,
  failingLink,
  failingQueue,
  failingServer,
  risk,
  waitingJobs,
  unseenApp,
];

export function verdictOf(report: Report): Verdict {
  const [mark, sentence] = rows.reduce<Said | null>((said, row) => said ?? row(report), null) ?? working(report);
  return { mark, sentence };
}
