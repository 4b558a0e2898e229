import { type Library, readList, sum } from './library.ts';

/** Kombu joins the parts of a binding with this, and a queue's name with a priority. */
const separator = '\x06\x16';
const priorities = [3, 6, 9];

/** Each worker has queues of its own, for remote control and events. */
const isInternal = (name: string): boolean => /pidbox$|^celeryev(\.|$)/.test(name);

/** Celery (kombu): a queue is a list of any name. The sets `_kombu.binding.EXCHANGE` name them. */
export const celery: Library = {
  id: 'celery',
  queueOf: () => null,
  // Unless routes say otherwise, a queue has an exchange of the same name.
  registryOf: (list) => `_kombu.binding.${list.split(separator)[0]}`,
  registry: {
    key: '_kombu.binding.celery',
    pattern: /^(.*)_kombu\.binding\.(?!.*pidbox$|celeryev$).+$/,
    nameOf(binding) {
      const name = binding.split(separator)[2];
      return !name || isInternal(name) ? null : name;
    },
  },
  async read({ prefix, name }, source) {
    const key = prefix + name;
    const [list, ...others] = await Promise.all([
      readList(source, key, 'right'),
      ...priorities.map((priority) => source.lookup.count('LLEN', `${key}${separator}${priority}`)),
    ]);
    const waiting = sum(list.waiting, ...others);
    if (waiting === null) return [];
    const clients = waiting > 0 ? await source.clients() : null;
    // Each worker has a connection only for BRPOP. If that is blocked while jobs wait here, it is for other queues.
    // If it is not blocked, the worker is busy, and may be ours.
    const hasNoWorker = clients?.every(({ command, flags }) => command !== 'brpop' || flags.includes('b'));
    const ends = waiting === list.waiting ? list.ends : undefined;
    return [{ library: 'celery', name, key, waiting, ends, workers: hasNoWorker ? 0 : null }];
  },
};
