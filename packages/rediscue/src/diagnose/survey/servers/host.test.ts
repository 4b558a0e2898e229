import { expect, test } from 'vitest';
import { parseUnits } from '../../sources/probes/systemd/show.ts';
import type { RedisUnit } from '../../sources/probes/systemd/units.ts';
import { projectFolder } from '../project-folder.ts';
import { ofUnit } from './host.ts';

const closed = { file: '/etc/redis/redis.conf', unreadable: 'EACCES', directives: [], setting: () => undefined };

test.each([
  ['/etc/redis/redis.conf', closed, true],
  ['/etc/redis/redis.conf --requirepass secret', closed, false],
  ['--requirepass secret', null, false],
])('sudo is offered only if it leads to the password: redis-server %s', (words, conf, isOffered) => {
  const start = `ExecStart={ path=/usr/bin/redis-server ; argv[]=/usr/bin/redis-server ${words} ; ignore_errors=no }`;
  const [unit] = parseUnits(['Id=redis.service', 'LoadState=loaded', 'ActiveState=active', start].join('\n'), false);
  const server = ofUnit(
    { unit, conf, port: 6379, tlsPort: null, socket: null } as RedisUnit,
    undefined,
    projectFolder('/'),
  );
  expect(server.isConfClosed ?? false).toBe(isOffered);
});
