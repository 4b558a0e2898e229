import type { ObjectOf } from '../../../facts/index.ts';
import { adviceFor } from '../../clients/advice.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { type Action, change } from '../fixes/steps.ts';
import { placeText } from './places.ts';

type HostedClient = ObjectOf<'hosted-client'>;
type Fault = Exclude<HostedClient['data']['fault'], 'asks-ipv4'>;

/** The description and the fix of each fault. */
const faultTexts: Readonly<Record<Fault, (client: HostedClient) => { summary: string; why: string; remedy: string }>> =
  {
    'own-machine': ({ name, place, data: { variable, library } }) => ({
      summary: `The client in ${placeText(place)} always connects to localhost. On ${name}, Redis is another service.`,
      why: `on ${name}, no Redis is running beside the application`,
      remedy: `Give the client the address in ${variable}${code(adviceFor(library, place.file)?.url)}`,
    }),
    'own-certificate': ({ name, place, data: { library } }) => ({
      summary:
        `The client in ${placeText(place)} refuses to connect: it checks the certificate of Redis, which ${name} has ` +
        'signed itself.',
      why: `the certificates of ${name} are self-signed`,
      remedy: `Switch the check off for this client${code(adviceFor(library, place.file)?.unchecked)}`,
    }),
    'ipv4-only': ({ name, data: { variable, switch: by, library } }) => ({
      summary:
        `The name in ${variable} has only an IPv6 address in many projects on ${name}, but ${library} asks for IPv4. ` +
        'It reports ENOTFOUND, although the name is right.',
      why: `${library} asks for IPv4 alone`,
      remedy: by === null ? 'Let the client take both: `family: 0`' : `Set ${by.name}=true (${by.since} or later)`,
    }),
  };

const code = (text: string | null | undefined): string => (text ? `: \`${text}\`` : '');

/** Clients that can't work on the platform that the project is deployed to. */
export const onPlatforms =
  (fault: Fault) =>
  (project: ProjectView): CauseFinding[] => {
    const { instances } = project.cloud;
    // Railway has said that its names have both addresses.
    const isKnown = fault === 'ipv4-only' && instances.some((each) => each.provider === 'railway' && !each.isIpv6Only);
    const clients = project
      .objects('hosted-client')
      .filter(({ name, data }) => data.fault === fault && !(isKnown && name === 'Railway'));
    return [...Map.groupBy(clients, ({ name, place }) => `${name} ${place.file}`).values()].flatMap((alike) => {
      const [first] = alike;
      if (!first) return [];
      const { remedy, ...said } = faultTexts[fault](first);
      return {
        ...said,
        which: [first.name, first.place.file],
        evidence: { probe: 'objects', subject: first.place.file },
        where: alike.map(({ place }) => place),
        remedies: correction(remedy, first),
      };
    });
  };

const correction = (title: string, { place, data }: HostedClient): Action =>
  change(title, place, data.switch === null ? null : { insertBelow: `${data.switch.name}=true` });
