import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const compose = (host: string, server: string) =>
  `services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_URL: redis://${host}:6379\n  cache:\n    ${server}\n`;

test.each<[string, string[], Record<string, string>]>([
  [
    'a password in its command',
    ['auth/password-missing compose.yml:5'],
    {
      'compose.yml': compose('cache', 'build: ./redis\n    command: --requirepass k3Pq9vXw2LmZ'),
      'redis/Dockerfile': 'FROM redis:7.4\nCMD ["redis-server"]\n',
    },
  ],
  [
    'a password in the configuration that is copied into its image',
    ['auth/password-missing compose.yml:5'],
    {
      'compose.yml': compose('cache', 'build: ./redis'),
      'redis/Dockerfile':
        'FROM valkey/valkey:8.0\nCOPY valkey.conf /etc/valkey/\nCMD ["valkey-server", "/etc/valkey/valkey.conf"]\n',
      'redis/valkey.conf': 'requirepass k3Pq9vXw2LmZ\n',
    },
  ],
  [
    'another container',
    ['config/localhost-in-container compose.yml:5'],
    {
      'compose.yml': compose('localhost', 'build: { context: ., dockerfile: redis.Dockerfile }'),
      'redis.Dockerfile': 'FROM redis:7.4\n',
    },
  ],
  [
    'nothing wrong',
    [],
    { 'compose.yml': compose('cache', 'build: ./redis'), 'redis/Dockerfile': 'FROM redis:7.4\nUSER redis\n' },
  ],
])('a server with an image of its own: %s', async (_, found, files) => {
  const all = await foundInFiles(files, /^(?:auth|config|network)\//);
  expect(all.map((each) => each.split(' ').slice(0, 2).join(' '))).toEqual(found);
});
