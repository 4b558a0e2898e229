import { plural } from '../../../common/text/layout.ts';
import { auditProject } from '../../../diagnose/audit.ts';
import { decideExitCode } from '../../../diagnose/report/verdict/exit-code.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { repeatedCall } from '../../repeated-call.ts';
import { fixAndShow, formatOf, showReport } from '../../show-report.ts';
import type { options as known } from './options.ts';

export async function runAudit(call: Call<typeof known>, world: World): Promise<Outcome> {
  formatOf(call.options);
  const { baseline, 'write-baseline': writeBaseline } = call.options;
  const { report, project, accepted, hasUnread, again } = await auditProject(
    { paths: call.arguments, baseline, writeBaseline },
    world,
  );
  const options = { ...call.options, again: repeatedCall('audit', call), folder: project };
  const notes: string[] = [];
  if (writeBaseline !== undefined) notes.push(`Baseline saved in ${writeBaseline}`);
  if (accepted > 0) notes.push(`${plural(accepted, 'finding')} left out: accepted in a baseline or a comment`);
  const { manual } = await import('../../../diagnose/verdict.ts');
  const circumstances = { failOn: options['fail-on'], needsNoServer: true, hasUnreadFile: hasUnread };
  if (options.fix) return fixAndShow({ report, project, again }, options, world, manual, circumstances);
  return {
    ...(await showReport(report, options, world, manual, notes)),
    status: decideExitCode(report, circumstances),
  };
}
