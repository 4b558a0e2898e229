import { CheckFailed } from '../../redis/checks/check.ts';
import { ask, shownUrl } from '../web.ts';

/** What answers there, and how messages call it. `url` may hold a login, which only goes there. */
export interface Service {
  name: 'Prometheus' | 'Alertmanager';
  url: string;
}

/** Asks a service for text. Throws CheckFailed if it isn't there or refuses. */
export async function request(
  { name, url }: Service,
  path: string,
  signal: AbortSignal,
  body?: unknown,
): Promise<string> {
  const { status, text } = await ask(`${url.replace(/\/+$/, '')}${path}`, { signal, body });
  if (status < 200 || status > 299)
    throw new CheckFailed(`${name} at ${shownUrl(url)} answers ${status} to ${path.replace(/\?.*/, '')}.`);
  return text;
}
