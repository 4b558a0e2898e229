import { detailOf } from '../../common/errors.ts';
import { againWithSudo, isRoot } from '../../common/os/root.ts';
import { quoted } from '../../common/quoted.ts';
import { clean } from '../../common/text/layout.ts';
import { probeErrors } from '../../diagnose/sources/probes/errors.ts';
import { endpointsOf, openDirectly } from '../../diagnose/sources/probes/open-directly.ts';
import { hasSystemd } from '../../diagnose/sources/probes/systemd/units.ts';
import { parseTarget } from '../../redis/target/index.ts';
import type { World } from '../command.ts';

const answerMs = 1000;

/**
 * Throws `server/unusable` if a URL that we have guessed needs a password, and the person has given none. A diagnosis
 * would blame the app, which may well have it. Every other failure is left to the diagnosis.
 */
export async function requireLogin(
  url: string,
  { environment, signal }: Pick<World, 'environment' | 'signal'>,
): Promise<void> {
  if (environment.REDIS_PASSWORD || environment.REDISCLI_AUTH || !url.includes('://')) return;
  const target = parseTarget(url, { kind: 'argument', name: null, place: null });
  const [endpoint] = endpointsOf(target);
  if (endpoint === undefined) return;
  const isRefused = await openDirectly(endpoint, target, signal, answerMs).then(
    ({ connection }) => void connection.close(),
    (error: unknown) => detailOf(error, probeErrors.table.unusable)?.needsCredentials,
  );
  if (!isRefused) return;
  const { servicesWithErrors } = await import('../../diagnose/sources/probes/app/service-journals.ts');
  const services = hasSystemd() ? await servicesWithErrors(signal) : [];
  throw probeErrors.unusable({
    server: endpoint.subject,
    target: null,
    why: 'Redis is running, but Rediscue needs its password to check it',
    instead: [
      ...services.map((name) => `${clean(name)} logs errors of Redis.`),
      "Your app was not checked. Run this in your app's folder, or give the password. Set REDIS_PASSWORD, and run:",
      `  ${services.length > 0 && environment.SUDO_USER ? 'sudo ' : ''}rediscue diagnose ${quoted(clean(url))}`,
      ...(hasSystemd() && !isRoot() ? [`Root may find your app's settings and errors. ${againWithSudo}`] : []),
    ].join('\n'),
  });
}
