import { dirname } from 'node:path/posix';
import { isOwnMachine } from '../../../common/own-machine.ts';
import type { DeclaredObject, FilePlace } from '../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { type Client, clientsOf, platformsIn, tools } from './clients-of-code.ts';
import { asksForIpv4 } from './ioredis-version.ts';
import type { ProjectReading } from './read-project.ts';

const code = /\.(?:[cm]?[jt]sx?|py|rb|ru|go|java|kt|php|cs|exs?|rs)$/;

/** Heroku signs the certificates of its Redis itself; the one within a test's dyno has none. */
const herokuRedis = /\bheroku-(?:redis|kvs)\b(?!:in-dyno)/;
const setsUpHeroku = /(?:^|\/)(?:app\.json|heroku\.yml|[^/]+\.tf)$/;
const checksNothing =
  /VERIFY_NONE|verify_mode|rejectUnauthorized|cert_reqs|InsecureSkipVerify|verify_peer|verifyPeer|ca_file|ca_certs|disable_ssl_peer/i;
/** Switches the check off for all that Node.js connects to. */
const nodeChecksNothing = 'NODE_TLS_REJECT_UNAUTHORIZED';

/** These names have only an IPv6 address, and these libraries ask only for IPv4 unless a setting changes that. */
const ipv6Only = /\.railway\.internal\b|\.flycast\b|\bfly-[\w-]+\.upstash\.io\b/;
const ipv4Only = /^(?:ioredis|bull|bullmq|bee-queue|nestjs-redis)$/;
const switches: readonly { of: string; name: string; since: string }[] = [
  { of: 'QUEUE_BULL_REDIS_HOST', name: 'QUEUE_BULL_REDIS_DUALSTACK', since: 'n8n 1.79.0' },
];

/** Clients that can't work on the platform that the project's files set up. */
export function hostedClients({ uses, variables }: ProjectReading, files: Files): DeclaredObject[] {
  const clients = clientsOf(uses).filter(({ place }) => !tools.test(place.file));
  return [
    ...onOwnMachine(clients, files),
    ...withOwnCertificate(clients, files),
    ...withoutIpv4(clients, variables, files),
    ...askingIpv4(clients, files),
  ];
}

type HostedClient = Extract<DeclaredObject, { kind: 'hosted-client' }>;

const hosted = (
  name: string,
  place: FilePlace,
  data: Omit<HostedClient['data'], 'switch'> & Partial<HostedClient['data']>,
): HostedClient => ({
  kind: 'hosted-client',
  name,
  place,
  data: { switch: null, ...data },
});

/** Nothing that a platform sets changes an address that is fixed in the code. */
function onOwnMachine(clients: readonly Client[], files: Files): HostedClient[] {
  const found = platformsIn(files);
  if (found.length === 0) return [];
  // Beside a client whose address can be set, the other one is for development.
  const settable = new Set(
    clients.flatMap(({ place, addresses }) => (addresses.some(({ variable }) => variable) ? place.file : [])),
  );
  return clients.flatMap(({ place, addresses, library }) => {
    const platform = found.find(({ path }) => isWithin(place.file, dirname(path)));
    const isFixed = addresses.every(
      ({ variable, fallback, place: { file }, environment }) =>
        variable === null && code.test(file) && !environment && isOwnMachine(hostOf(fallback ?? '')),
    );
    const variable = platform && (givenBy.exec(files.text(platform.path) ?? '')?.[1] ?? 'REDIS_URL');
    return platform && variable && isFixed && !settable.has(place.file)
      ? [hosted(platform.name, place, { fault: 'own-machine', library, variable })]
      : [];
  });
}

/** `key: REDIS_URL` of Render, with where its value comes from below. */
const givenBy = /\bkey:\s*["']?(\w+)["']?\s+fromService:(?:\s+(?!key:)\w+:.*){0,3}?\s+type:\s*(?:redis|keyvalue)\b/;

function withOwnCertificate(clients: readonly Client[], files: Files): HostedClient[] {
  if (!files.paths.some((path) => setsUpHeroku.test(path) && herokuRedis.test(files.text(path) ?? ''))) return [];
  if (files.paths.some((path) => files.text(path)?.includes(nodeChecksNothing))) return [];
  return clients.flatMap(({ place, addresses, library, mayCheckNothing }) => {
    const variable = addresses.find((use) => /^REDIS(?:_TLS)?_URL$/.test(use.variable ?? ''))?.variable;
    return variable && !mayCheckNothing && !checksNothing.test(files.text(place.file) ?? '')
      ? [hosted('Heroku', place, { fault: 'own-certificate', library, variable })]
      : [];
  });
}

function withoutIpv4(clients: readonly Client[], all: ProjectReading['variables'], files: Files): HostedClient[] {
  const given = all.flatMap(({ variables }) => variables).filter(({ value }) => ipv6Only.test(value ?? ''));
  return given.flatMap(({ name, value, place }): HostedClient[] => {
    const platform = /railway/.test(value ?? '') ? 'Railway' : 'Fly.io';
    const known = switches.find(({ of }) => of === name);
    if (known !== undefined) {
      const isSet = all.some(({ variables }) => variables.some((each) => each.name === known.name));
      const { name: by, since } = known;
      const found = { fault: 'ipv4-only', library: 'ioredis', variable: name, switch: { name: by, since } } as const;
      return isSet ? [] : [hosted(platform, place, found)];
    }
    const client = clients.find(
      ({ addresses, library }) => ipv4Only.test(library) && addresses.some(({ variable }) => variable === name),
    );
    const setsFamily = /family/.test(`${value} ${client ? files.text(client.place.file) : ''}`);
    return client && !setsFamily && asksForIpv4(files)
      ? [hosted(platform, client.place, { fault: 'ipv4-only', library: client.library, variable: name })]
      : [];
  });
}

/** Where their address is set only on the platform, its API says what kind of name that is. */
const askingIpv4 = (clients: readonly Client[], files: Files): HostedClient[] =>
  clients.flatMap(({ place, addresses, library }) => {
    const variable = addresses.find((use) => use.variable !== null)?.variable;
    return variable && ipv4Only.test(library) && !/family/.test(files.text(place.file) ?? '') && asksForIpv4(files)
      ? [hosted('Railway', place, { fault: 'asks-ipv4', library, variable })]
      : [];
  });

const hostOf = (address: string): string => address.replace(/^\w+:\/\/(?:[^@/]*@)?/, '').replace(/[:/].*$/, '');
