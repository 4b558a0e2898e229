import type { ObjectOf } from '../../../../facts/index.ts';
import { adviceFor } from '../../../sources/clients/advice.ts';
import type { CauseFinding, FilePlace, ProjectView } from '../define.ts';
import { type Action, change } from '../fixes/steps.ts';
import { placeText } from './places.ts';

interface PlatformFault extends Pick<CauseFinding, 'summary' | 'why'> {
  platform: string;
  place: FilePlace;
  remedies: Action;
}

/** The clients of one file are one finding. */
const byFile = (faults: readonly PlatformFault[]): CauseFinding[] =>
  [...Map.groupBy(faults, ({ platform, place }) => `${platform} ${place.file}`).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ platform, place, ...texts }) => ({
      ...texts,
      which: [platform, place.file],
      evidence: { probe: 'objects', subject: place.file },
      where: alike.map((each) => each.place),
    })),
  );

const code = (text: string | null | undefined): string => (text ? `: \`${text}\`` : '');

/** No platform runs a Redis beside the application. */
export const localhostOnPlatforms = (project: ProjectView): CauseFinding[] =>
  byFile(
    project.objects('localhost-client').map(({ name, place, data: { variable, library } }) => ({
      platform: name,
      place,
      summary: `The client in ${placeText(place)} always connects to localhost. On ${name}, Redis is another service.`,
      why: `on ${name}, no Redis is running beside the application`,
      remedies: change(`Give the client the address in ${variable}${code(adviceFor(library, place.file)?.url)}`, place),
    })),
  );

/** Clients check certificates by default, and Heroku signs those of its Redis itself. */
export const selfSignedOnPlatforms = (project: ProjectView): CauseFinding[] =>
  byFile(
    project.objects('client-without-certificate-options').map(({ name, place, data: { library } }) => ({
      platform: name,
      place,
      summary:
        `The client in ${placeText(place)} refuses to connect: it checks the certificate of Redis, which ${name} has ` +
        'signed itself.',
      why: `the certificates of ${name} are self-signed`,
      remedies: change(`Switch the check off for this client${code(adviceFor(library, place.file)?.unchecked)}`, place),
    })),
  );

/** Without `family`, ioredis did so before https://github.com/redis/ioredis/releases/tag/v5.8.2 */
export function asksOnlyIpv4({ data: { maxVersion, unsetSwitch } }: ObjectOf<'client-without-family'>): boolean {
  if (maxVersion === null) return unsetSwitch !== null;
  // An `x` is NaN, so no comparison with it holds.
  const [major = 0, minor = 0, patch = 0] = maxVersion.split('.').map(Number);
  return major < 5 || (major === 5 && (minor < 8 || (minor === 8 && patch < 2)));
}

/** The first release that reads each variable. */
const switchSince: Readonly<Record<string, string>> = { QUEUE_BULL_REDIS_DUALSTACK: 'n8n 1.79.0' };

/** Private names have only an IPv6 address, unless Railway has said that they have both. */
export function ipv4OnPlatforms(project: ProjectView): CauseFinding[] {
  const hasBoth = project.cloud.instances.some((each) => each.provider === 'railway' && !each.isIpv6Only);
  const clients = project.objects('client-without-family').filter(asksOnlyIpv4);
  return byFile(
    clients.flatMap(({ name, place, data: { variable, privateNetwork: platform, unsetSwitch } }) => {
      if (platform === null || (hasBoth && platform === 'Railway')) return [];
      const setting = `${unsetSwitch}=true`;
      return {
        platform,
        place,
        summary:
          `The name in ${variable} has only an IPv6 address in many projects on ${platform}, but ${name} asks for ` +
          'IPv4. It reports ENOTFOUND, although the name is right.',
        why: `${name} asks for IPv4 alone`,
        remedies:
          unsetSwitch === null
            ? change('Let the client take both: `family: 0`', place)
            : change(`Set ${setting} (${switchSince[unsetSwitch]} or later)`, place, { insertBelow: setting }),
      };
    }),
  );
}
