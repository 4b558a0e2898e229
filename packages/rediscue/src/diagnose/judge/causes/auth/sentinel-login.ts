import { sentinelLoginOf } from '../../../sources/clients/advice.ts';
import { inSettings, placeText } from '../declared/places.ts';
import type { CauseFinding, EndpointView, TargetView } from '../define.ts';
import { edit, fix } from '../fixes/index.ts';

type Client = NonNullable<TargetView['consumers'][number]['client']>;

/**
 * The client that has a password for Redis alone, where a Sentinel needs one as well. Rediscue has tried that one; the
 * client sends none.
 */
export function withoutSentinelLogin(at: EndpointView): Client | null {
  const { consumers, declared } = at.target;
  const isRefused = at.isEntry && at.get('auth')?.outcome === 'rejected';
  if (!isRefused || declared?.kind !== 'sentinel' || declared.sentinelPassword?.set) return null;
  const clients = consumers.flatMap(({ client }) => client ?? []);
  return clients.find(({ library }) => sentinelLoginOf(library) !== null) ?? null;
}

export const sentinelNeedsPassword = (at: EndpointView, { library, place }: Client): CauseFinding => ({
  ...inSettings(at),
  summary:
    `The Sentinel ${at.subject} needs a password, but the client in ${placeText(place)} sends it none: ${library} ` +
    'uses the password in the address only for Redis.',
  why: `${library} sends no password to the Sentinel`,
  evidence: ['auth', 'target'],
  remedies: fix(`Set the password of the Sentinels as well: \`${sentinelLoginOf(library)}\``, edit(place)),
});
