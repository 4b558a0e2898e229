import { CheckFailed } from '../../../redis/checks/check.ts';
import { flowOf, inBrowser } from '../../browser/in-browser.ts';
import { appUsers } from '../../browser/users.ts';
import { defineCheck } from '../../check.ts';
import { separatePages } from '../../isolation/pages.ts';
import { separateParts } from '../../isolation/parts.ts';

export default defineCheck({
  name: 'users',
  category: 'end-to-end',
  level: 'gate',
  what: "Users can't read each other's data.",
  causes: [],
  writes: true,
  run: async (subject) => {
    const flow = flowOf(subject);
    const [first, second] = await appUsers(subject);
    if (first === undefined || second === undefined)
      throw new CheckFailed(
        'Two users are needed to see whether one can read what the other wrote.',
        'Add two test users to `verify.users` in rediscue.yaml.',
      );
    const parts = await separateParts(subject);
    const { summary, servers } = await inBrowser(subject, (browser) =>
      separatePages(browser, [first, second], flow, subject),
    );
    return { summary: [summary, ...parts].join(' '), servers };
  },
});
