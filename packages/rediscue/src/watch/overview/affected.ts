import { plural } from '../../common/text/layout.ts';
import { lowerFirst } from '../../common/text/letter-case.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { inWords, sourcesOf } from '../../diagnose/report/declared-at.ts';
import { writtenName } from '../../facts/source-name.ts';
import type { Member } from '../agent/members.ts';
import type { Wrong } from '../agent/status.ts';
import type { ApplicationState } from '../applications/errors.ts';
import { connectedTo } from '../clients/connected.ts';
import { clientName, unnamedClient } from '../clients/group.ts';
import { storyIn } from '../events/story.ts';
import { listed } from '../incidents/say.ts';
import { waitingFor } from '../incidents/waiting.ts';
import { isAnswering } from '../probes/answering.ts';
import type { Overview, State } from './contract.ts';
import { serverOf } from './servers.ts';

type Affected = Overview['affected'][number];

interface Around {
  members: readonly Member[];
  report: Report | null;
  applications: readonly ApplicationState[];
}

const most = 6;
const order: readonly State[] = ['broken', 'risk', 'unknown', 'healthy'];

/** Who is affected: applications, clients by their names, and the servers of a dead machine. */
export function affectedBy(wrong: Wrong, { members, report, applications }: Around): Affected[] {
  const hit = hitBy(wrong, members);
  const story = wrong.incident && storyIn(wrong.incident);
  if (wrong.incident && story && story.kind !== 'blackout') {
    const says = "Can't reach the new primary";
    const missing = waitingFor(wrong.incident).map((name): Affected => ({ name, state: 'broken', says, figure: null }));
    return [...missing.slice(0, most), ...applications.map(application)];
  }
  const clients = clientsOf(hit, wrong);
  const isKnown = applications.length > 0 || clients.some(({ state }) => state === 'broken');
  const all = [
    ...applications.map(application),
    ...(isKnown ? [] : ownUse(wrong, report)),
    ...(wrong.incident?.host ? hit.map(server) : []),
    ...clients,
  ].toSorted((one, other) => order.indexOf(one.state) - order.indexOf(other.state));
  const left = all.length - most;
  if (left <= 1) return all;
  return [...all.slice(0, most), { name: `${left} more`, state: all[most]?.state ?? 'unknown', ...nothing }];
}

/** `web and checkout can read, but not write`; null where nobody is known by name. */
export function affectedText(affected: readonly Affected[]): string | null {
  const broken = affected.filter(({ state, says }) => state === 'broken' && says !== null && /^Can/.test(says));
  const says = broken[0]?.says ?? null;
  const names = broken
    .filter((each) => each.says === says && !each.name.startsWith(unnamedClient))
    .map(({ name }) => name);
  return says === null || names.length === 0 ? null : `${listed(names)} ${lowerFirst(says)}`;
}

const nothing = { says: null, figure: null };

/** The servers that a problem is about. */
export const hitBy = (wrong: Wrong, members: readonly Member[]): Member[] =>
  members.filter((member) => isHit(wrong, member));

const isHit = ({ incident, rootCause }: Wrong, { planned: { subject, targets } }: Member): boolean =>
  (incident !== null && (incident.host === subject.host || incident.group === subject.group)) ||
  (typeof rootCause?.target === 'string' && targets.includes(rootCause.target));

function application({ name, errorsPerMinute, fault }: ApplicationState): Affected {
  if (fault !== null) return { name, state: 'broken', says: `Can't use Redis (${fault})`, figure: null };
  if (errorsPerMinute === null) return { name, state: 'unknown', says: 'Its metrics say nothing', figure: null };
  if (errorsPerMinute === 0) return { name, state: 'healthy', says: null, figure: 'no errors' };
  const count = Math.max(1, Math.round(errorsPerMinute));
  return { name, state: 'broken', says: null, figure: `${plural(count, 'error')} a minute` };
}

/** The application of this project, where its own settings keep it from Redis. */
function ownUse({ rootCause }: Wrong, report: Report | null): Affected[] {
  if (rootCause === null || report === null || !/^(?:auth|tls|config|network)\//.test(rootCause.code)) return [];
  // Replicas log in with a password of their own, and a server that is full or slow still serves its connections.
  if (/^(?:auth\/replica-|network\/(?:connection-|slow-path))/.test(rootCause.code)) return [];
  const [source] = sourcesOf(report, rootCause.target);
  if (source === undefined || source.kind === 'argument') return [];
  const place = source.place ? ` (${inWords(source.place)})` : '';
  return [
    {
      name: 'This application',
      state: 'broken',
      says: `It uses ${writtenName(source) ?? 'this address'}${place}`,
      figure: null,
    },
  ];
}

const server = (member: Member): Affected => ({
  name: member.planned.subject.instance,
  state: serverOf(member).state,
  says: member.last?.role ?? null,
  figure: null,
});

const lost = "Can't reach Redis";

/** What a fault means for those who are connected. Its server's last answer says more than a cause. */
const effects: readonly (readonly [fault: RegExp, state: State, says: string])[] = [
  [
    /^(?:cannot-save|memory\/full|persistence\/writes-blocked|replication\/(?:not-enough|write-to))/,
    'broken',
    'Can read, but not write',
  ],
  [/^(?:busy|loading|no-answer)$/, 'broken', "Can't get answers"],
  [
    /^(?:too-many-clients|network\/connection-limit|process\/open-files)/,
    'risk',
    'Connected, but new connections are refused',
  ],
  [/^(?:password|certificate|tls|own-certificate|auth\/|config\/)/, 'healthy', 'Connected'],
  [/^(?:refused|unreachable|no-socket|connect-|connection-closed)/, 'broken', lost],
];

const wasConnected = [null, 'unknown', 'Was connected before'] as const;

function clientsOf(hit: readonly Member[], { rootCause, incident }: Wrong): Affected[] {
  const code = rootCause?.code ?? incident?.cause ?? '';
  const effectOf = ({ last }: Member) =>
    effects.find(([pattern]) => pattern.test(last?.failure?.reason ?? '')) ??
    effects.find(([pattern]) => pattern.test(code));
  const served = connectedTo(hit.filter(({ last }) => last?.isUp === true && last.role === 'primary'));
  const each = hit.flatMap((member) => {
    const effect = effectOf(member);
    if (effect === undefined) return [];
    // Who is connected now is only known of a server that answers.
    const isOld = effect[1] === 'healthy' && !isAnswering(member.last);
    const [, state, says] = isOld ? wasConnected : effect;
    // An application that is on a working primary doesn't need the server that failed.
    const isServed = (name: string) => member.last?.isUp === false && served.includes(name);
    return (member.connected ?? []).flatMap((client) =>
      client.kind === 'application' && !isServed(clientName(client)) ? [{ client, state, says }] : [],
    );
  });
  return [...Map.groupBy(each, ({ client }) => clientName(client))].flatMap(([name, all]) => {
    const worst = all.find(({ state }) => state === 'broken') ?? all[0];
    const count = all.reduce((sum, { client }) => sum + client.connections, 0);
    if (worst === undefined) return [];
    const { state, says } = worst;
    // A server that is gone has no connections.
    return [{ name, state, says, figure: `${says === lost ? 'had ' : ''}${plural(count, 'connection')}` }];
  });
}
