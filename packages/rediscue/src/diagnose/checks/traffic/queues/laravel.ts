import { addressIn, type Library, readList } from './library.ts';

/** Laravel: `queues:NAME` holds the jobs. Its workers don't register, and failed jobs go to the SQL database. */
export const laravel: Library = {
  id: 'laravel',
  queueOf: (key, type) =>
    addressIn(/^(.*)queues:([^:]+):(?:notify|reserved|delayed)$/, key) ??
    (type === 'list' ? addressIn(/^(.*)queues:([^:]+)$/, key) : null),
  async read({ prefix, name }, source) {
    const { lookup } = source;
    const key = `${prefix}queues:${name}`;
    const [list, active, delayed] = await Promise.all([
      // `createdAt`, or Horizon's `pushedAt`.
      readList(source, key, 'left', '[cp][ru][es][ah]t?edAt'),
      // The score is the time at which a job counts as lost.
      lookup.count('ZCOUNT', `${key}:reserved`, `${source.nowMs / 1000}`, '+inf'),
      lookup.count('ZCARD', `${key}:delayed`),
    ]);
    if (list.waiting === null) return [];
    return [{ library: 'laravel', name: name.replace(/^\{(.+)\}$/, '$1'), key, ...list, active, delayed }];
  },
};
