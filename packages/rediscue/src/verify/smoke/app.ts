import { CheckFailed } from '../../redis/checks/check.ts';
import { defineCheck } from '../check.ts';
import { askHealth } from '../health-check.ts';
import { shownUrl } from '../web.ts';

export default defineCheck({
  name: 'app',
  category: 'end-to-end',
  level: 'must',
  what: 'The health check of the app succeeds.',
  causes: ['app/*'],
  run: async (subject) => {
    const { url, status } = await askHealth(subject);
    if (status < 200 || status > 299) throw new CheckFailed(`${shownUrl(url)} answers ${status}.`);
    return { summary: `${shownUrl(url)} answers ${status}.`, servers: [] };
  },
});
