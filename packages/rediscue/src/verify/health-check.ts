import { CheckFailed } from '../redis/checks/check.ts';
import type { Subject } from './subject.ts';
import { type Answer, ask } from './web.ts';

/** Where applications have their health check. */
const commonPaths = ['/health', '/api/health'];

/** Asks the health check at the address that is set, or the first usual one that exists. */
export async function askHealth({ app, signal }: Subject): Promise<Answer & { url: string }> {
  if (app.health !== null) return { url: app.health, ...(await ask(app.health, { signal })) };
  if (app.url === null)
    throw new CheckFailed("The app's address isn't known.", 'Set APP_URL, or `app.url` in rediscue.yaml.');
  const base = app.url.replace(/\/+$/, '');
  for (const path of commonPaths) {
    const answer = { url: `${base}${path}`, ...(await ask(`${base}${path}`, { signal })) };
    if (answer.status !== 404) return answer;
  }
  throw new CheckFailed(
    `The app has no health check at ${commonPaths.join(' or ')}.`,
    'Set HEALTH_URL, or `app.health` in rediscue.yaml.',
  );
}
