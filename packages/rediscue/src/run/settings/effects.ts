import { bytes } from '../../common/text/bytes.ts';
import { numberText } from '../../common/text/number-text.ts';
import { plural } from '../../common/text/plural.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { keyCounts } from '../../diagnose/judge/causes/live/server.ts';
import { room } from '../../diagnose/judge/causes/memory/room.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { sumOfReported } from '../../facts/servers/info.ts';
import type { ServerChanges, SettingChange } from './changes.ts';

/** What a server has after the change, and what it had. */
interface Effect {
  at: EndpointView;
  from: string;
  to: string;
  /** Any setting, as it is after the change. */
  after(name: string): string;
}

export interface Consequence {
  text: string;
  /** `deletes`: keys go at once. `stops`: writes are refused at once. */
  harm: 'deletes' | 'stops' | null;
}
type EffectText = string | Consequence | null;

/** What clients and data notice at once, or when it matters: in a sentence each. */
const effects: Readonly<Record<string, (effect: Effect) => EffectText>> = {
  maxmemory: ({ at, to, from, after }) => {
    const [limit, used] = [Number(to), at.infoNumber('used_memory')];
    if (limit === 0) return `Without a limit, ${at.subject} can use all memory of its machine.`;
    if (used === undefined) return `${at.subject} doesn't report its memory, so the data may not fit the new limit.`;
    if (used > limit) return overLimit(at, used, after);
    const free = room(at);
    const more = limit - Math.max(Number(from), used);
    return free !== null && more > free
      ? `The machine of ${at.subject} has room for ${bytes(free)} more, not for ${bytes(more)}.`
      : null;
  },
  'maxmemory-policy': ({ at, to, after }) => {
    const limit = Number(after('maxmemory'));
    const keys = keyCounts(at);
    if (to === 'noeviction') return 'When memory is full, Redis refuses writes and keeps all keys.';
    if (limit === 0) return 'The policy has no effect yet: there is no memory limit.';
    if (to.startsWith('allkeys-')) return 'When memory is full, Redis deletes keys, also those without a TTL.';
    const [expiring, all] = [keys?.expires ?? 0, keys?.keys ?? 0].map(numberText);
    return `When memory is full, Redis deletes keys that have a TTL: ${expiring} of ${all}.`;
  },
  'min-replicas-to-write': ({ at, to, after }) => {
    const [needed, good] = [Number(to), at.infoNumber('min_slaves_good_slaves') ?? at.infoNumber('connected_slaves')];
    if (needed === 0 || after('min-replicas-max-lag') === '0')
      return `${at.subject} accepts writes even if no replica gets them.`;
    if (good === undefined)
      return { text: `${at.subject} doesn't report its replicas, so it may refuse writes at once.`, harm: 'stops' };
    return needed > good
      ? {
          text: `${at.subject} refuses all writes at once: it needs ${plural(needed, 'replica')}, and has ${good}.`,
          harm: 'stops',
        }
      : `Writes stop while fewer than ${plural(needed, 'replica')} of ${at.subject} are up to date (now ${good}).`;
  },
  appendonly: ({ at, to, after }) => {
    const size = at.infoNumber('used_memory_dataset') ?? at.infoNumber('used_memory');
    const free = at.get('data')?.freeBytes ?? null;
    const ofDisk = free === null ? '' : ` of ${bytes(free)} free`;
    const amount = size === undefined ? '' : `: up to ${bytes(size)}${ofDisk}`;
    if (to === 'yes') return `${at.subject} writes all its data to disk first${amount}.`;
    return after('save') === '' ? null : `If ${at.subject} crashes, writes since its last snapshot are lost.`;
  },
  timeout: ({ at, to }) => {
    const seconds = Number(to);
    const idle = (at.value('clients')?.entries ?? []).filter(
      ({ idleSeconds, flags }) => seconds > 0 && idleSeconds > seconds && !/[SMPb]/.test(flags),
    );
    return idle.length === 0 ? null : `${at.subject} disconnects ${plural(idle.length, 'idle client')} at once.`;
  },
  'client-output-buffer-limit': () => 'Clients whose replies need more than their limit are disconnected.',
  'maxmemory-clients': ({ to }) => (to === '0' ? null : 'Clients are disconnected when all together need more.'),
};

/** A server that has more data than its new limit refuses writes if it has too little to evict. */
function overLimit(at: EndpointView, usedBytes: number, after: Effect['after']): Consequence | null {
  const policy = after('maxmemory-policy');
  const { keys = 0, expires = 0 } = keyCounts(at) ?? {};
  if (policy.startsWith('allkeys-') && keys > 0) return null;
  if (policy.startsWith('volatile-') && expires > 0) {
    const expiringBytes = ((usedBytes - sumOfReported({ get: at.info }, 'used_memory_startup')) * expires) / keys;
    if (usedBytes - expiringBytes <= Number(after('maxmemory'))) return null;
    const share = `${numberText(expires)} of ${plural(keys, 'key')}`;
    return { text: `${at.subject} probably refuses writes then: it may delete only ${share}.`, harm: 'stops' };
  }
  const used = bytes(usedBytes);
  return { text: `${at.subject} refuses writes at once: it uses ${used}, more than the new limit.`, harm: 'stops' };
}

function deletion({ at, settings, eviction }: ServerChanges): Consequence[] {
  if (eviction === null) return [];
  const { keys, usedBytes, limitBytes, backlogBytes } = eviction;
  if (usedBytes === null)
    return [{ text: `${at.subject} doesn't report its memory, and may delete keys at once.`, harm: 'deletes' }];
  const isNew = settings.some(({ name, from, to }) => name === 'maxmemory' && from !== to);
  const limit = isNew ? 'the new limit' : `its limit of ${bytes(limitBytes)}`;
  const what = `${at.subject} deletes ${keys === null ? 'keys' : `about ${plural(keys, 'key')}`}`;
  const text =
    backlogBytes > 0 && usedBytes <= limitBytes
      ? `${what}: it uses ${bytes(usedBytes)}, and ${bytes(backlogBytes)} more for the backlog don't fit ${limit}.`
      : `${what} at once: it uses ${bytes(usedBytes)}, ${usedBytes > limitBytes ? 'more than' : 'close to'} ${limit}.`;
  return [{ text, harm: 'deletes' }];
}

/** The servers that saved their data until this change. */
const savingNoMore = (servers: readonly ServerChanges[]): EndpointView[] =>
  servers
    .filter(({ after }) => after('appendonly') !== 'yes' && after('save') === '')
    .filter(({ settings }) => settings.some(({ name, from, to }) => /^(appendonly|save)$/.test(name) && from !== to))
    .map(({ at }) => at);

/** What the next restart loses by this change. Null: nothing, because the servers save, or have no keys. */
export const unsavedKeys = (servers: readonly ServerChanges[]): string | null =>
  savingNoMore(servers).some((at) => keyCounts(at)?.keys !== 0) ? (endOfSaving(servers)[0]?.text ?? null) : null;

function endOfSaving(servers: readonly ServerChanges[]): Consequence[] {
  const names = savingNoMore(servers).map(({ subject }) => subject);
  if (names.length === 0) return [];
  const verb = names.length === 1 ? 'saves' : 'save';
  return [{ text: `${listed(names)} ${verb} nothing any more: a restart loses all data.`, harm: null }];
}

/**
 * Replicas do what their primary does: only primaries are asked, if there is one. But any server may evict keys, and a
 * replica may be the only one that saves.
 */
export function effectsOf(servers: readonly ServerChanges[]): Consequence[] {
  const primaries = servers.filter(({ isPrimary }) => isPrimary);
  const found = (primaries.length === 0 ? servers : primaries).flatMap(({ at, settings, after }) =>
    settings
      .filter(({ from, to }) => from !== to)
      .flatMap(({ name, from, to }: SettingChange) => effects[name]?.({ at, from, to, after }) ?? [])
      .map((said): Consequence => (typeof said === 'string' ? { text: said, harm: null } : said)),
  );
  const distinct = found.filter(({ text }, index) => found.findIndex((other) => other.text === text) === index);
  return [...servers.flatMap(deletion), ...endOfSaving(servers), ...distinct];
}
