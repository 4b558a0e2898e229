import type { ClientLibrary } from './types.ts';

const redix = {
  url: 'uri',
  host: 'host',
  port: 'port',
  username: 'username',
  password: 'password',
  database: 'db',
  ssl: 'tls',
  socket_opts: 'tls_params',
  sentinel: 'inner',
  sentinels: 'sentinels',
  group: 'sentinel_name',
} as const;

export const elixirLibraries: readonly ClientLibrary[] = [
  {
    id: 'redix',
    alone: { address: 'redis://localhost:6379' },
    from: /^$/,
    calls: { 'Redix.start_link': 'uri' },
    options: redix,
    drivers: { 'child Redix': 'uri' },
  },
  {
    id: 'phoenix-pubsub-redis',
    use: 'PUBSUB',
    options: { ...redix, redis_opts: 'inner' },
    drivers: { 'child Phoenix.PubSub': '-', 'child Phoenix.PubSub.Redis': '-' },
  },
  { id: 'exq', use: 'QUEUE', options: { ...redix, redis_options: 'inner' }, drivers: { 'config exq': '-' } },
  {
    id: 'hammer-redis',
    use: 'RATE_LIMIT',
    options: { redis_url: 'uri', redix_config: 'inner', redis_config: 'inner', ...redix },
    drivers: { 'child Hammer.Backend.Redis': '-' },
  },
];
