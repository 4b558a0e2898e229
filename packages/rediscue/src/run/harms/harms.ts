import { bytes, mebibyte } from '../../common/text/bytes.ts';
import { type Answer, firstKnown, no, unknown } from '../../common/values/answer.ts';
import type { Shortage } from '../../data/backup/restore/shortage.ts';
import { askPrimaries, type PrimaryAnswer } from '../../data/backup/sources/ask-primaries.ts';
import { sourceErrors, userOf } from '../../data/backup/sources/errors.ts';
import { isErrorOf } from '../../redis/errors/reply.ts';
import { namedFields, parseConfig, parseInfo } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { fileRefusing } from '../passwords/rotation/saved-by-hand.ts';
import type { Harm } from '../plan/operation.ts';
import { hashOf } from '../servers/credentials.ts';
import type { Info } from '../servers/reading.ts';
import { type RunServer, textsOf } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';
import type { NewValues } from './eviction.ts';
import { canEvict, isEvictingCache, refusalsOf, roomIn } from './refusing.ts';

/** Warns if a server that takes writes now would refuse them with these values. */
export async function refusedWith(at: RunServer, values: NewValues): Promise<Harm[]> {
  const wanted = new Map(values);
  const fields = { maxmemory: 'maxmemory', 'maxmemory-policy': 'maxmemory_policy' };
  const replicas = wanted.get('min-replicas-to-write');
  const lag = replicas && (wanted.get('min-replicas-max-lag') ?? (await at.setting('min-replicas-max-lag')));
  // A lag of 0 turns the rule off.
  const needed = lag === '0' ? undefined : replicas;
  if (needed === undefined && !Object.keys(fields).some((name) => wanted.has(name))) return [];
  const info = await at.info();
  const then = new Map(info);
  for (const [name, field] of Object.entries(fields)) then.set(field, wanted.get(name) ?? info.get(field) ?? '');
  // A server counts its good replicas only while it needs some.
  then.set('min_slaves_good_slaves', info.get('min_slaves_good_slaves') ?? info.get('connected_slaves') ?? '0');
  const now = refusalsOf({ info, neededReplicas: null });
  return [...refusalsOf({ info: then, neededReplicas: needed === undefined ? null : Number(needed) })]
    .filter(([code]) => !now.has(code))
    .map(([code, why]) => ({ why: `${at.name} will refuse writes (${code}): ${why} then`, unless: null }));
}

/**
 * Says why the primaries of a target would evict keys for this much more data; null if they wouldn't. A cache that is
 * full already evicts for every write, so nothing is said about it. Throws `backup/needs-info` if the user may not find
 * out.
 */
export async function evictionFor(
  size: number,
  { target, signal }: Pick<Tools, 'target' | 'signal'>,
): Promise<string | null> {
  const infos: Info[] = [];
  for await (const primary of askPrimaries(target, [['INFO']], signal)) {
    const [reply = null] = primary.replies;
    if (isErrorOf(reply, 'no-right') && (await mayEvictKeys(primary)).is !== 'no') {
      const [server, user] = [primary.endpoint.subject, userOf(target)];
      throw sourceErrors.needsInfo({ server, user, to: 'whether it would evict keys to make room' });
    }
    infos.push(parseInfo(reply) ?? new Map());
  }
  const room = infos.reduce((sum, info) => sum + Math.max(0, roomIn(info)), 0);
  if (size <= room || !infos.some((info) => canEvict(info) && !isEvictingCache(info))) return null;
  return `${target.fact.name} has room for ${bytes(room)} more, and would evict keys to store about ${bytes(size)}`;
}

/** For a user without INFO. */
const mayEvictKeys = ({ ask, usedDatabases }: PrimaryAnswer): Promise<Answer> =>
  firstKnown(
    async () => {
      const settings = parseConfig((await ask([['CONFIG', 'GET', 'maxmemory*']]))[0] ?? null);
      const isSafe = settings?.get('maxmemory') === '0' || settings?.get('maxmemory-policy') === 'noeviction';
      return isSafe ? no() : unknown('its memory is unknown');
    },
    async () => ((await usedDatabases())?.length === 0 ? no() : null),
  );

/** Says why a restart would lock the app out: it can log in now, and the server's file has another password. */
export async function lockoutByRestart(at: RunServer, { target }: Pick<Tools, 'target'>): Promise<string | null> {
  const user = target.credentials.username ?? 'default';
  const password = target.credentials.password ?? '';
  const found = namedFields(await at.call('ACL', 'GETUSER', user));
  const isValid =
    textsOf(found?.get('flags')).includes('nopass') || textsOf(found?.get('passwords')).includes(hashOf(password));
  const file = isValid ? await fileRefusing(at, user, password) : null;
  return file === null ? null : `a restart would lock your app out: ${file} has another password for the user ${user}`;
}

/** Throws `run/not-possible` if `maxmemory` is too low for a restore. `accept`: what the user adds to try it anyway. */
export function refuseShortage(name: string, shortage: Shortage | null, accept = '--accept-data-loss'): void {
  if (shortage?.limit !== 'maxmemory') return;
  const { neededLimit } = shortage;
  const raising = neededLimit
    ? `, if the machine has the memory, with \`CONFIG SET maxmemory ${neededLimit / mebibyte}mb\``
    : '';
  throw runErrors.notPossible({
    why:
      `this data needs more memory than \`maxmemory\` of ${name} leaves for it (${bytes(shortage.bytes)}), so ` +
      (shortage.policy === 'noeviction' ? 'the restore would fail halfway' : 'Redis would evict keys'),
    instead: `Raise \`maxmemory\` first${raising}. To try it anyway, add ${accept}.`,
  });
}
