import { clean } from '../../common/text/layout.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { isUnexplained } from '../../diagnose/report/status.ts';
import { isSerious } from '../../diagnose/report/verdict-line.ts';
import type { FixPlan } from './plan.ts';
import { andRunAgain, type FileQuestion, filesOf, problemsIn, stillFailing } from './question.ts';

// A target that can't be checked has no known problem left.
const rank = { healthy: 0, unknown: 0, degraded: 1, down: 2 } as const;

/** All exact fixes of a report at once, as one question. */
export function correction(report: Report, { changes, codes }: FixPlan): FileQuestion {
  const causes = report.rootCauses.filter(({ code }) => codes.includes(code));
  return {
    asks: `Make this change in ${filesOf({ changes })}${andRunAgain(report)}`,
    reasons: [...new Set(causes.map(({ summary }) => clean(summary)))],
    changes,
    causes: problemsIn(causes),
    against: (after) => {
      const failing = stillFailing(after);
      if (failing.length > 0) return failing;
      const found = after.rootCauses.filter(
        ({ code, key, where }) =>
          (codes.includes(code) && where.some(({ file }) => changes.some((change) => change.file === file))) ||
          // Nothing is found in a file that can't be read any more.
          (code === 'config/unparsable-file' && !report.rootCauses.some((before) => before.key === key)),
      );
      const isWorse = rank[after.status] > rank[report.status] || (isUnexplained(after) && !isUnexplained(report));
      if (found.length > 0 || !isWorse) return problemsIn(found);
      const others = problemsIn(after.rootCauses.filter(isSerious));
      return others.length > 0 ? others : [{ key: '', summary: 'Redis works worse with it.' }];
    },
  };
}
