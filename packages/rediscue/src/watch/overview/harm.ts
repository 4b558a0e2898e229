import { clean } from '../../common/text/layout.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { notableHarm } from '../../diagnose/report/text/harm.ts';
import type { Wrong } from '../agent/status.ts';
import type { Overview } from './contract.ts';

/** The lines that `diagnose` prints beside these problems. */
export function harmOf(report: Report | null, problems: readonly Wrong[]): NonNullable<Overview['harm']> {
  const shown = problems.flatMap(({ rootCause }) => rootCause?.chain.map(({ code }) => code) ?? []);
  return notableHarm(report ?? {}, shown).map(({ summary, next: { title, command, note }, isOngoing, explainedBy }) => {
    const hasFix = isOngoing && shown.includes(explainedBy ?? '');
    return {
      says: clean(summary),
      next: hasFix
        ? null
        : { title: clean(note === undefined ? title : `${note} ${title}`), command: command && clean(command) },
    };
  });
}
