import { expect, test } from 'vitest';
import { lossIn, wrapperIn } from './wrapper.ts';

/** Each is the parent of the next. */
const top = (commands: string[]): object => ({
  Titles: ['UID', 'PID', 'PPID', 'CMD'],
  Processes: commands.map((command, index) => ['root', String(index + 1), String(index), command]),
});

test.each<[string[], string | null]>([
  [[], null],
  [['tini -- docker-entrypoint.sh valkey-server'], null],
  [['/sbin/docker-init -- sh -c exec redis-server'], null],
  [['sh -c redis-server'], 'sh -c redis-server'],
  [['/usr/bin/dumb-init /bin/sh /entrypoint.sh', '/bin/sh /entrypoint.sh'], '/bin/sh /entrypoint.sh'],
  [['sh -c tini redis-server', 'tini redis-server'], 'sh -c tini redis-server'],
])('a server below %j is wrapped by %s', (parents, wrapper) => {
  expect(wrapperIn(top([...parents, '/opt/bin/redis-server *:6379']), [])).toBe(wrapper);
});

const healthCheck = 'sh -c redis-cli ping';

test.each<[string[], string[], string | null]>([
  [
    ['docker-entrypoint.sh', 'sh', '-c', 'redis-server --requirepass ***'],
    [healthCheck, 'sh -c redis-server --requirepass a'],
    'sh -c redis-server --requirepass a',
  ],
  [['tini', '--', '/start.sh'], ['tini -- /start.sh', '{start.sh} /bin/sh /start.sh'], '/bin/sh /start.sh'],
  [['supervisord', '-n'], ['{supervisord} python3 /usr/bin/supervisord -n'], 'python3 /usr/bin/supervisord -n'],
  [['sh', '-c', 'exec redis-server'], [healthCheck], null],
  [
    ['tini', '--', 'docker-entrypoint.sh', 'redis-server'],
    ['tini -- docker-entrypoint.sh redis-server', healthCheck],
    null,
  ],
])('without parents, %j beside %j is wrapped by %s', (started, others, wrapper) => {
  const Processes = [...others, 'redis-server *:6379'].map((command, index) => [
    String(index),
    'root',
    '0:00',
    command,
  ]);
  expect(wrapperIn({ Titles: ['PID', 'USER', 'TIME', 'COMMAND'], Processes }, started)).toBe(wrapper);
});

test.each([
  ['/bin/sh -ec redis-server', 'redis:8', 'shell'],
  ['/bin/sh /entrypoint.sh', 'redis/redis-stack-server:latest', 'stack-script'],
  ['/bin/sh /entrypoint.sh', 'shop-redis', undefined],
  ['sh -c trap "redis-cli shutdown" TERM; redis-server & wait', 'redis:8', undefined],
])('%s in %s loses the signal: %s', (wrapper, image, loss) => {
  expect(lossIn(wrapper, image)).toBe(loss);
});
