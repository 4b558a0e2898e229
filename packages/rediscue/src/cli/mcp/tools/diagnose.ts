import { z } from 'zod';
import { readHistory } from '../../callbacks.ts';
import { defineTool } from '../tool.ts';
import { answerOf, ReportAnswer } from './report.ts';

export default defineTool({
  name: 'diagnose',
  what: "Find out why this project's app can't use Redis, now: root causes, proof and fixes. Start here.",
  input: z.strictObject({}),
  output: ReportAnswer,
  run: async (_, { kept, context }) => {
    const { diagnoseProject } = await import('../../commands/diagnose/diagnose-project.ts');
    const running = { pid: undefined, staysInProject: true };
    return answerOf(kept(await diagnoseProject({ readHistory, running }, context)));
  },
});
