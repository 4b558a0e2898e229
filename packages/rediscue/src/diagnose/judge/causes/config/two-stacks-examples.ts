import type { FileExample } from '../define.ts';

/** Two clients, and each reads a variable of its own. */
const twoClients = (more: string, cache = 'cache.js') => ({
  'compose.yaml':
    'services:\n  web:\n    build: .\n    environment:\n      REDIS_URL: redis://store\n' +
    `${more}  store:\n    image: valkey/valkey:8.0\n`,
  Dockerfile: 'FROM node:24\nCOPY . .\nCMD ["node", "app.js"]\n',
  'package.json': '{"dependencies":{"ioredis":"5.9.0"}}',
  'limits.js': "const Redis = require('ioredis');\nnew Redis(process.env.REDIS_URL);\n",
  [cache]: "const Redis = require('ioredis');\nnew Redis({ host: process.env.REDIS_HOST || '127.0.0.1' });\n",
});

const twoStacks = {
  'compose.yaml':
    'services:\n  api:\n    build: api\n    environment:\n      QUEUE_REDIS_URL: redis://cache\n' +
    '    depends_on: [cache]\n' +
    '  cache:\n    image: valkey/valkey:8.0\n',
  'api/package.json': '{"dependencies":{"ioredis":"5.9.0"}}',
  'api/Dockerfile': 'FROM node:24\nCOPY . .\nCMD ["node", "app.js"]\n',
  'api/app.js':
    "const Redis = require('ioredis');\nnew Redis(process.env.QUEUE_REDIS_URL || 'redis://localhost:6379');\n",
};

/** One of two stacks or clients has no Redis. */
export const withoutServer: FileExample[] = [
  {
    name: 'compose: a second file starts the application without its Redis',
    files: { ...twoStacks, 'e2e/compose.yaml': 'services:\n  api:\n    build: ../api\n    ports: ["8080:80"]\n' },
    at: 'e2e/compose.yaml:2',
  },
  {
    name: 'compose: one client is given its address, and another reads a variable that is not set',
    files: twoClients(''),
    at: 'compose.yaml:2',
    says: 'REDIS_HOST',
  },
];

/** Each has one, or may have. */
export const withServer: FileExample[] = [
  {
    name: 'compose: a second file starts the application with a Redis elsewhere',
    files: {
      ...twoStacks,
      'e2e/compose.yaml':
        'services:\n  api:\n    build: ../api\n    environment:\n' +
        '      QUEUE_REDIS_URL: redis://redis.example.org\n',
    },
  },
  {
    name: 'compose: a second file may be laid over the one with the Redis',
    files: {
      ...twoStacks,
      'compose.monitoring.yaml':
        'services:\n  api:\n    build: api\n    labels: { scrape: "yes" }\n' +
        '  grafana:\n    image: grafana/grafana:12.0.0\n',
    },
  },
  {
    name: 'compose: the other client belongs to a service that is given its address',
    files: twoClients('  jobs:\n    build: .\n    command: node cache.js\n    environment: { REDIS_HOST: store }\n'),
  },
  { name: 'compose: the other client is a script for developers', files: twoClients('', 'scripts/cache.js') },
];
