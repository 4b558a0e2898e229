import { bytes, parseBytes } from '../../common/text/bytes.ts';
import { quoted } from '../../common/text/quoted.ts';
import { ownStackOf } from '../../diagnose/judge/causes/fixes/own-stack.ts';
import { byLastingNames, isAmong } from '../../diagnose/judge/causes/live/topology.ts';
import { limitInFile } from '../../diagnose/judge/causes/memory/raise-limit.ts';
import { boundOf, isNearlyFull, noRoomText, raisedMebibytes, room } from '../../diagnose/judge/causes/memory/room.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { runErrors } from '../contract/errors.ts';
import { isAnnouncedData } from '../harms/unreached.ts';
import { setConfig } from '../operations/set-config.ts';
import { defineRunbook, type Situation } from '../plan/runbook.ts';
import { lastingOf } from '../saving/lasting.ts';

const mebibyte = 1024 ** 2;

export const raiseMemoryLimit = defineRunbook({
  name: 'raise-memory-limit',
  what: 'Give Redis more memory',
  fits: ['memory/full-noeviction', 'memory/near-limit', 'memory/eviction-churn'],
  minutes: 1,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    to: {
      what: 'The new limit. Default: what `rediscue diagnose` proposes, usually 1.5 times the old one.',
      example: '3GiB',
    },
  },
  plan: async (situation, { to }) => {
    const wanted = to === undefined ? null : parseBytes(to);
    if (to !== undefined && wanted === null)
      throw runErrors.badParameter({ why: `to can't be "${to}"`, right: 'For example: --set to=3GiB' });
    const servers = limited(situation);
    const limits =
      wanted === null
        ? whereNeeded(servers, situation)
        : servers.map((each) => ({ ...each, raised: raisedLimit(each, wanted) }));
    const higher = limits.filter(({ limit, raised }) => raised > limit);
    const changed = higher.length > 0 ? higher : limits;
    const [first] = changed;
    return {
      title: `Raise the memory limit of ${changed.length === 1 ? first?.at.subject : `${changed.length} servers`}`,
      operations: changed.map(({ at, limit, raised }) =>
        setConfig({
          server: at.subject,
          settings: [{ name: 'maxmemory', from: String(limit), to: String(raised) }],
          title: `Raise the memory limit of ${at.subject}`,
          lasting: false,
        }),
      ),
      notes: ['This lasts until the server restarts. Find out what fills the memory: rediscue keys'],
      caveats: [...leftOut(situation), ...howToKeep(limits, situation)],
    };
  },
});

/**
 * Raises the servers that lack memory, or else the primaries. A server with a copy of their data may become the
 * primary, so it follows up to their new limit. The others keep theirs.
 */
function whereNeeded(servers: readonly Limited[], { causes }: Situation): Raised[] {
  const blamed = causes.flatMap(({ subjects }) => subjects);
  const lacking = servers.filter(({ at, limit }) => isAmong(at, blamed) || isNearlyFull(at, limit));
  const primaries = servers.filter(({ at }) => at.info('role') === 'master');
  const chosen = [lacking, primaries].find((some) => some.length > 0) ?? servers;
  return servers.map((each) => {
    const copies = chosen.filter(({ at }) => hasSameData(at, each.at));
    const needed = Math.max(0, ...copies.map((copy) => raisedLimit(copy, null)));
    return { ...each, raised: needed <= each.limit ? each.limit : Math.min(needed, raisedLimit(each, null)) };
  });
}

const hasSameData = (one: EndpointView, other: EndpointView): boolean =>
  one.info('cluster_enabled') !== '1' || one.info('master_replid') === other.info('master_replid');

/** A replica may be down, or lack the user: Redis doesn't replicate users. */
const leftOut = ({ view }: Situation): string[] =>
  byLastingNames(view)
    .filter((at) => isAnnouncedData(at) && at.info('role') === undefined)
    .map(({ subject }) => `${subject} can't be asked, and keeps its limit. Raise it there before a failover.`);

/** `config apply` gives all servers one value, so it only fits if they have the same. */
function howToKeep(limits: readonly Raised[], { project, view }: Situation): string[] {
  const value = Math.max(...limits.map(({ raised }) => raised));
  const ofStack = limits.find(({ at }) => ownStackOf(at) !== null)?.at;
  const own = ofStack ? limitInFile(ofStack) : value;
  // The limit may have been lowered by hand, and `config apply` would then lower that of the stack for good.
  if (!own) return [];
  if (own > value) {
    const folder = ofStack && ownStackOf(ofStack)?.folder;
    const start = `rediscue up --detach${folder ? ` --dir ${quoted(folder)}` : ''}`;
    return [`To go back to the stack's limit of ${bytes(own)}: ${start}`];
  }
  const isSame =
    limits.every(({ raised }) => raised === value) && view.endpoints.every((at) => at.infoNumber('maxmemory') !== 0);
  const size = (limit: number) => (limit % mebibyte === 0 ? `${limit / mebibyte}mb` : String(limit));
  const ways = limits.map(({ at }) => lastingOf(at, 'maxmemory', project).by);
  const apply = `rediscue config apply maxmemory=${size(value)}`;
  if (isSame && !ways.includes('hand')) return [`To keep the limit after a restart: ${apply}`];
  if (ways.includes('stack')) return [`To give all servers of the stack one limit that lasts: ${apply}`];
  return limits
    .filter(({ limit, raised }) => raised > limit)
    .map(({ at, raised }) => `To keep the limit, start ${at.subject} with \`maxmemory ${size(raised)}\`.`);
}

interface Limited {
  at: EndpointView;
  limit: number;
  used: number;
}

interface Raised extends Limited {
  raised: number;
}

/** Data servers of the target that have a limit: replicas too, as one of them may become the primary. */
function limited({ view, target }: Situation): Limited[] {
  const data = byLastingNames(view).filter((at) => at.info('role') !== undefined && at.get('speak')?.state === 'resp');
  const unnamed = view.endpoints.find(
    (at) => at.get('info')?.state === 'unknown-command' || at.info('redis_version') !== undefined,
  );
  if (data.length === 0 && unnamed !== undefined && unnamed.info('redis_mode') !== 'sentinel')
    throw runErrors.notPossible({
      why: `${unnamed.subject} doesn't report its role, so it is no Redis whose memory limit a command can change`,
      instead: "Change it in the provider's console, or at the servers behind the proxy.",
    });
  if (data.length === 0)
    throw runErrors.notPossible({
      why: `no server of ${target.fact.name} answers, so its memory limit can't be changed`,
      instead: 'Find out why: rediscue diagnose',
    });
  const found = data.flatMap((at) => {
    const [limit, used] = [at.infoNumber('maxmemory'), at.infoNumber('used_memory')];
    if (limit === undefined || used === undefined)
      throw runErrors.notPossible({ why: `${at.subject} doesn't report its memory and its limit`, instead: null });
    return limit > 0 ? [{ at, limit, used }] : [];
  });
  if (found.length === 0)
    throw runErrors.notPossible({
      why: `${data.map(({ subject }) => subject).join(' and ')} ${data.length === 1 ? 'has' : 'have'} no memory limit`,
      instead: 'See what uses the memory: rediscue keys',
    });
  return found;
}

/** Never below what is used, and never more than the machine and the container have room for. */
function raisedLimit({ at, limit, used }: Limited, wanted: number | null): number {
  const free = room(at);
  const proposed = raisedMebibytes(at, limit);
  const most = free === null ? null : Math.max(Math.max(limit, used) + free, (proposed ?? 0) * mebibyte);
  const instead = 'Delete keys, or let them expire. See which ones take the memory: rediscue keys';
  if (wanted === null) {
    if (proposed !== null) return proposed * mebibyte;
    throw runErrors.notPossible({ why: `${at.subject} can't get more memory: ${noRoomText(at, limit)}`, instead });
  }
  if (wanted <= used)
    throw runErrors.badParameter({
      why: `${at.subject} uses ${bytes(used)} already, which is more than ${bytes(wanted)}`,
      right: proposed === null ? instead : `For example: --set to=${proposed}MiB`,
    });
  // Its replicas may have a higher one already: nothing is lowered.
  if (wanted <= limit) return limit;
  const place = boundOf(at)?.name ?? `the machine of ${at.subject}`;
  if (most !== null && wanted > most)
    throw runErrors.notPossible({
      why: `${place} has room for a limit of ${bytes(most)}, not of ${bytes(wanted)}`,
      instead,
    });
  return Math.ceil(wanted / mebibyte) * mebibyte;
}
