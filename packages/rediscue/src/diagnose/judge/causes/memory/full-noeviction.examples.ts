import { mebibyte } from '../../../../common/text/bytes.ts';
import type { Examples } from '../example.ts';
import { configFile, containers, exampleContainer, ownStack } from '../examples/parts.ts';
import { withQueue } from '../examples/queues.ts';
import { debianUnit } from '../examples/units.ts';

const oom = {
  state: 'refused',
  step: 'set',
  error: 'OOM',
  reply: "OOM command not allowed when used memory > 'maxmemory'.",
} as const;

const full = (mebibytes: number) => ({
  write: oom,
  info: { value: { used_memory: String(mebibytes * mebibyte), maxmemory: String(mebibytes * mebibyte) } },
});
const stackFile = '/srv/shop/.rediscue/node-1/redis.conf';
const limited = { containers: containers(exampleContainer({ memoryLimitBytes: 512 * mebibyte })) };
const measured = (...patterns: [pattern: string, keys: number, bytes: number, expiring?: number][]) => ({
  keys: {
    value: {
      total: 1000,
      patterns: patterns.map(([pattern, keys, bytes, expiring]) => ({ pattern, keys, bytes, expiring })),
    },
  },
});

export const examples: Examples = {
  bad: [
    {
      name: 'a 2 MiB limit is reached under noeviction',
      facts: { write: oom, info: { value: { used_memory: '2097152', maxmemory: '2097152' } } },
    },
    {
      name: "the limit of a stack's server was lowered while it was being checked",
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...full(1),
            config: { value: { values: { maxmemory: String(64 * mebibyte) } } },
            configFile: configFile([['maxmemory', '64mb']], { foundBy: 'info', modifiedAt: null }),
          },
        },
        machine: { ownStack },
      },
      leadsWith: "Set the limit back to the stack's 64 MiB",
    },
    {
      name: "a stack's server whose own limit is unknown",
      facts: { endpoints: { '127.0.0.1:6379': { ...full(1), configFile: null } }, machine: { ownStack } },
      leadsWith: 'That lasts until the server restarts',
    },
    {
      name: 'a lowered limit, in a stack that only the path of its file shows',
      facts: {
        write: oom,
        info: { value: { ...full(1).info.value, config_file: stackFile } },
        configFile: configFile([['maxmemory', '64mb']], { file: stackFile, foundBy: 'info', modifiedAt: null }),
      },
      leadsWith: 'That lasts until the server restarts',
    },
    {
      name: 'volatile-lru, and no key has a TTL',
      facts: {
        write: oom,
        info: {
          value: {
            used_memory: '1073750000',
            maxmemory: '1073741824',
            maxmemory_policy: 'volatile-lru',
            db0: 'keys=100000,expires=0,avg_ttl=0',
          },
        },
      },
    },
    {
      name: 'a container of 512 MiB',
      facts: { ...full(128), ...limited },
      offers: 'Raise the limit to 384 MiB. That is the most that fits in the 512 MiB of the container shop-redis-1',
    },
    {
      name: 'finished jobs have filled that too',
      facts: {
        ...full(384),
        ...limited,
        ...measured(['bull:mail:*', 100, 38 * mebibyte]),
        ...withQueue({ finished: 990, waiting: 3 }),
      },
      says: 'keeps 990 finished jobs, and bull:mail:* takes about 380 MiB. The container shop-redis-1 may use only',
      leadsWith: 'Remove old finished jobs, and set removeOnComplete',
    },
    {
      name: 'a cache whose sample has found its one counter',
      facts: { ...full(16), ...measured(['cache:page:*', 99, 1.5 * mebibyte], ['visits', 1, 48]) },
      leadsWith: 'If this server is only a cache',
    },
    {
      name: 'a cache beside many small keys that expire',
      facts: { ...full(16), ...measured(['cache:page:*', 60, 1.5 * mebibyte], ['order:*', 40, 2000, 40]) },
      leadsWith: 'If this server is only a cache',
    },
    {
      name: 'a cache beside many small keys that stay',
      facts: { ...full(16), ...measured(['cache:page:*', 60, 1.5 * mebibyte], ['order:*', 40, 2000, 0]) },
      leadsWith: 'Raise the limit',
    },
    {
      name: 'only the refusal is known',
      facts: {
        write: oom,
        info: { state: 'refused', reply: 'NOPERM' },
        config: { state: 'refused', reply: 'NOPERM' },
        keys: { state: 'refused', reply: 'NOPERM' },
      },
    },
    {
      name: 'small writes work, but larger ones have been refused',
      facts: { info: { value: { used_memory: '1072000000', errorstat_OOM: 'count=812' } } },
    },
    {
      name: 'no write was tried, and those of the app are refused',
      says: 'Writes to',
      facts: {
        write: { state: 'not-asked', why: '--no-write' },
        info: { value: { used_memory: '2147483648', errorstat_OOM: 'count=1' } },
      },
    },
    {
      name: 'no write was tried',
      facts: { write: { state: 'not-asked', why: '--no-write' }, info: { value: { used_memory: '1073750000' } } },
    },
    {
      name: 'the limit is an option in a unit',
      facts: {
        write: oom,
        info: { value: { used_memory: '2097152', maxmemory: '2097152' } },
        unit: debianUnit({
          files: ['/etc/systemd/system/redis-server.service'],
          command: ['redis-server', '--maxmemory', '2mb'],
        }),
      },
      offers: 's/(--maxmemory ',
    },
  ],
  good: [
    {
      name: 'nearly full, but eviction makes room',
      facts: { info: { value: { used_memory: '1070000000', maxmemory_policy: 'allkeys-lru' } } },
    },
    { name: 'nearly full, but nothing was refused yet', facts: { info: { value: { used_memory: '1060000000' } } } },
    {
      name: 'volatile-lru with keys to evict',
      facts: {
        info: { value: { used_memory: '1072000000', maxmemory_policy: 'volatile-lru', errorstat_OOM: 'count=2' } },
      },
    },
    {
      name: 'writes that were refused before the limit was raised',
      facts: { info: { value: { errorstat_OOM: 'count=812' } } },
    },
  ],
};
