import type { Scene } from '../scene.ts';

const lowerLimit = 'config apply maxmemory=8mb maxmemory-policy=allkeys-lru';
const tooFull: Partial<Scene> = {
  on: ['server'],
  prepare: ({ stage }) =>
    stage.send([stage.first], 'EVAL', "for id = 1, 1000 do redis.call('SETRANGE', 'page:' .. id, 10000, 'x') end", '0'),
};

/** Changes of settings. */
export const settingScenes: readonly Scene[] = [
  { command: 'config apply maxmemory=300mb maxmemory-policy=allkeys-lru', isRepeatable: true },
  { command: 'run config timeout=600' },
  { command: 'config apply appendonly=yes', config: { save: '3600 1' }, isRepeatable: true },
  {
    command: 'config apply appendonly=yes',
    situation: 'set by hand',
    leavesNoTrace: true,
    config: {},
    prepare: ({ stage }) => stage.configureByHand('appendonly', 'yes'),
    isRepeatable: true,
  },
  { command: 'config apply appendonly=no', config: { appendonly: 'yes', save: '3600 1' }, isRepeatable: true },
  {
    command: 'config apply appendonly=no save= --accept-data-loss',
    config: { appendonly: 'yes', save: '3600 1' },
    isRepeatable: true,
  },
  { command: 'config apply save= --accept-data-loss', config: { save: '3600 1' }, on: ['server'], isRepeatable: true },
  { command: lowerLimit, ...tooFull, exits: [3] },
  { command: `${lowerLimit} --accept-data-loss`, ...tooFull },
  { command: 'run enable-persistence', config: {}, isPerServer: true },
  { command: 'run raise-memory-limit --set to=400mb' },
  { command: 'run stop-writes' },
  {
    command: 'run allow-writes',
    refusesWrites: true,
    prepare: ({ stage }) => stage.configureByHand('min-replicas-to-write', '5'),
    isPerServer: true,
  },
  {
    command: 'run allow-failover',
    on: ['cluster'],
    config: { appendonly: 'yes', 'cluster-replica-no-failover': 'yes' },
    isPerServer: true,
  },
];
