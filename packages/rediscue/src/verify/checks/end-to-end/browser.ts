import { milliseconds, plural } from '../../../common/text/layout.ts';
import { flowOf, inBrowser } from '../../browser/in-browser.ts';
import { appUsers } from '../../browser/users.ts';
import { Visitor } from '../../browser/visitor.ts';
import { defineCheck } from '../../check.ts';

export default defineCheck({
  name: 'browser',
  category: 'end-to-end',
  level: 'gate',
  what: 'Users can log in and use the app in a browser.',
  causes: [],
  writes: true,
  run: async (subject) => {
    const flow = flowOf(subject);
    const [user = null] = await appUsers(subject);
    return inBrowser(subject, async (browser) => {
      const began = performance.now();
      const visitor = await Visitor.arrive(browser, user, subject);
      await visitor.follow(flow);
      const who = user === null ? 'A visitor' : `${user.name} logged in, and`;
      return `${who} did ${plural(flow.length, 'step')} in ${milliseconds(performance.now() - began)}.`;
    });
  },
});
