import { expect, test } from 'vitest';
import { isServerByCommand } from './command.ts';

const bitnami = '/opt/bitnami/scripts/redis';

test.each([
  ['redis:8', 'docker-entrypoint.sh redis-server', true],
  ['redis:8', 'docker-entrypoint.sh --appendonly yes', true],
  ['redis:8', 'docker-entrypoint.sh /etc/redis/redis.conf', true],
  ['redis:8', 'docker-entrypoint.sh sh -c chmod 777 /run/redis && exec redis-server --port 0', true],
  ['valkey/valkey', 'tini -- docker-entrypoint.sh valkey-server', true],
  ['bitnami/redis', `${bitnami}/entrypoint.sh ${bitnami}/run.sh`, true],
  ['redis/redis-stack-server', '/entrypoint.sh', true],
  ['vendor/store', 'env redis-server /etc/redis.conf', true],
  ['vendor/store', 'bash -ec "gosu redis /usr/bin/redis-server"', true],
  ['redis:8', 'docker-entrypoint.sh redis-cli -h redis-server ping', false],
  ['redis:8', 'docker-entrypoint.sh sh /seed.sh', false],
  ['redis:8', 'docker-entrypoint.sh sh -c exit 1', false],
  ['shop', './wait-for redis-server 6379 -- npm start', false],
  ['shop', 'sh -c redis-server & npm start', false],
])('%s with `%s` is a server: %s', (image, command, isServer) => {
  expect(isServerByCommand({ image, command: command.split(' ') })).toBe(isServer);
});
