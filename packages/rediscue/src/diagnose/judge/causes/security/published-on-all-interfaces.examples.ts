import type { Examples } from '../example.ts';
import type { EndpointExample } from '../example-facts.ts';
import { compose } from '../examples/compose.ts';
import { exampleContainer, localClients } from '../examples/parts.ts';

const onLoopback: EndpointExample = {
  ...localClients,
  connect: {
    attempts: [{ address: '127.0.0.1', port: 6379, state: 'connected', code: null, ms: 0.1 }],
    used: '127.0.0.1',
  },
};
const published = (hostAddress: string) => ({
  runtime: 'docker',
  containers: [exampleContainer({ published: [{ hostAddress, hostPort: 6379, containerPort: 6379 }] })],
  neighbours: [],
});

export const examples: Examples = {
  bad: [
    {
      name: 'published as 6379:6379 and used over localhost',
      facts: { endpoints: { '127.0.0.1:6379': { ...onLoopback, containers: published('0.0.0.0') } } },
    },
    {
      name: 'compose: the only application is in the same network',
      files: compose({
        app: 'image: shop:1\nenvironment:\n  REDIS_URL: redis://:u8Zr2Kq0pLw5@redis:6379',
        redis: 'command: redis-server --requirepass u8Zr2Kq0pLw5\nports:\n  - "6379:6379"',
      }),
      at: 'docker-compose.yml:10',
    },
  ],
  good: [
    {
      name: 'published on loopback',
      facts: { endpoints: { '127.0.0.1:6379': { ...onLoopback, containers: published('127.0.0.1') } } },
    },
    {
      name: 'a client that no file declares is connected from another machine',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...onLoopback,
            clients: { value: { byAddress: [{ address: '192.0.2.20', count: 1 }] } },
            containers: published('0.0.0.0'),
          },
        },
      },
    },
    { name: 'used from another machine', facts: { containers: published('0.0.0.0') } },
    {
      name: 'compose: published on loopback',
      files: compose({
        app: 'image: shop:1\nenvironment:\n  REDIS_URL: redis://:u8Zr2Kq0pLw5@redis:6379',
        redis: 'command: redis-server --requirepass u8Zr2Kq0pLw5\nports:\n  - "127.0.0.1:6379:6379"',
      }),
    },
    {
      name: 'no application is declared, so nobody knows who uses the port',
      files: compose({ redis: 'command: redis-server --requirepass u8Zr2Kq0pLw5\nports:\n  - "6379:6379"' }),
    },
    {
      name: 'another application connects from elsewhere',
      files: {
        '.env': 'REDIS_URL=redis://:u8Zr2Kq0pLw5@cache.shop.example:6379\n',
        ...compose({
          app: 'image: shop:1\nenvironment:\n  REDIS_URL: redis://:u8Zr2Kq0pLw5@redis:6379',
          redis: 'command: redis-server --requirepass u8Zr2Kq0pLw5\nports:\n  - "6379:6379"',
        }),
      },
    },
  ],
};
