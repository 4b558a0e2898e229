import { z } from 'zod';
import { offered } from '../../../run/fix/offered.ts';
import { defineTool } from '../tool.ts';
import { answerOf, ReportAnswer } from './report.ts';

export default defineTool({
  name: 'audit',
  what: "Check only the project's files, such as before a deployment. No server is contacted.",
  input: z.strictObject({}),
  output: ReportAnswer,
  run: async (_, { kept, context }) => {
    const { auditProject } = await import('../../../diagnose/audit.ts');
    const { report, project } = await auditProject({}, context);
    return answerOf(kept(await offered(report, project, context.environment)));
  },
});
