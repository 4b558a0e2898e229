// The mark, the first line and the exit code of a report. They follow from the links, and then from the worst risk.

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
  exit: 0 | 1 | 3;
}

export interface VerdictOptions {
  /** As `--fail-on`. */
  failOn?: string;
  /** The report is the answer also if nothing was checked, as for saved facts. */
  isAnswer?: boolean;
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

export function verdictOf(report: Report, { failOn = 'error', isAnswer = false }: VerdictOptions = {}): Verdict {
  const [mark, sentence] = rows.reduce<Said | null>((said, row) => said ?? row(report), null) ?? working(report);
  if (report.status === 'unknown' && !isAnswer) return { mark, sentence, exit: 3 };
  const severities = ['critical', 'error', 'warning', 'info'];
  const isBad = report.rootCauses.some(({ severity }) => severities.indexOf(severity) <= severities.indexOf(failOn));
  // A Redis that the app can't use is bad, even if no cause was found.
  return { mark, sentence, exit: isBad || (report.status === 'down' && failOn !== 'never') ? 1 : 0 };
}
