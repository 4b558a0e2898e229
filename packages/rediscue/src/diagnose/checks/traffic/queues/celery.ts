import { numberOf, text } from '../../../../redis/index.ts';
import { parseBinding, usualSeparator } from './kombu-binding.ts';
import { type Client, isBusySince, type Library, readList, type Source, sum } from './library.ts';
import { type Lookup, texts } from './lookup.ts';

/** `priority_steps` chooses among these. Each has a list of its own, and priority 0 has the queue's name. */
const priorities = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** Each worker has queues of its own, for remote control and events. */
const isInternal = (name: string): boolean => /pidbox$|^celeryev(\.|$)/.test(name);

/** For SCAN: the sets of all exchanges, also with a `global_keyprefix`. */
export const anyBindings = '*_kombu.binding.*';

/** Celery (kombu): a queue is a list of any name. The sets `_kombu.binding.EXCHANGE` name them. */
export const celery: Library = {
  id: 'celery',
  queueOf: () => null,
  // Unless routes say otherwise, a queue has an exchange of the same name.
  registriesOf: (list) =>
    [list, list.replace(/[^a-z\d]+[1-9]$/i, '')]
      .filter((name) => !name.includes(usualSeparator))
      .map((name) => `_kombu.binding.${name}`),
  registry: {
    key: '_kombu.binding.celery',
    pattern: /^(.*)_kombu\.binding\.(?!.*pidbox$|celeryev$).+$/,
    nameOf(binding) {
      const name = parseBinding(binding)?.name;
      return !name || isInternal(name) ? null : name;
    },
    // The bindings from before a change of `sep` stay in the set.
    separatorsIn: (bindings) => [...new Set(bindings.flatMap((each) => parseBinding(each)?.separator ?? []))],
  },
  async read({ prefix, name, separators = [] }, source) {
    const key = prefix + name;
    const otherKeys = separators.flatMap((separator) => priorities.map((priority) => key + separator + priority));
    const [list, ...others] = await Promise.all([
      readList(source, key, 'right'),
      ...otherKeys.map((other) => lengthOf(other, source.lookup)),
    ]);
    const waiting = sum(list.waiting, ...others);
    if (waiting === null) return [];
    const clients = waiting > 0 ? await source.clients() : null;
    // Each worker has a connection only for BRPOP. If that is blocked while jobs wait here, it is for other queues.
    // If it is not blocked, the worker is busy, and may be ours.
    const hasNoWorker = clients?.every(({ command, flags }) => command !== 'brpop' || flags.includes('b'));
    const ends = waiting === list.waiting ? list.ends : undefined;
    const isBusy = clients && !hasNoWorker ? await hasBusyWorker(prefix, clients, source) : null;
    return [{ library: 'celery', name, key, otherKeys, waiting, ends, isBusy, workers: hasNoWorker ? 0 : null }];
  },
};

/** A worker publishes a heartbeat every 2 seconds. */
const recentSeconds = 3;

/**
 * A worker has just taken a task, or it is alive and has tasks in reserve. Never false: the solo pool gives no sign of
 * life during a task, and so looks like a worker that is stuck.
 */
async function hasBusyWorker(prefix: string, clients: readonly Client[], source: Source): Promise<true | null> {
  const recent = clients.filter(({ idleSeconds = Number.NaN }) => idleSeconds <= recentSeconds);
  if (recent.some(({ command, flags }) => command === 'brpop' && !flags.includes('b'))) return true;
  if (!recent.some(({ command }) => command === 'publish')) return null;
  const [, reservedAt] = texts(await source.lookup.get('ZRANGE', `${prefix}unacked_index`, '-1', '-1', 'WITHSCORES'));
  return reservedAt === undefined ? null : isBusySince(numberOf(reservedAt), source.nowMs);
}

/** With a separator such as `:`, the name may be that of another key of the app. */
async function lengthOf(key: string, lookup: Lookup): Promise<number | null> {
  const type = key.includes(usualSeparator) ? undefined : text(await lookup.get('TYPE', key));
  return type === undefined || type === 'list' ? lookup.count('LLEN', key) : 0;
}
