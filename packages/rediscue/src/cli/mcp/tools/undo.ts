import { z } from 'zod';
import { defineTool } from '../tool.ts';
import { answerOf, nextFor, RunAnswer } from './run.ts';

export default defineTool({
  name: 'undo',
  what: 'Show what undoing a run would do, with a hash. `apply` does it after approval.',
  input: z.strictObject({ run: z.string().max(200).describe('its ID, as `apply` returned it') }),
  output: RunAnswer,
  changes: true,
  run: async ({ run }, use) => {
    const { findRun } = await import('../../../run/commands/index.ts');
    const found = use.kept((await findRun({ run }, use.context)).document);
    return { ...answerOf(found), ...(found.document.can.includes('undo') && nextFor({ undo: run }, use)) };
  },
});
