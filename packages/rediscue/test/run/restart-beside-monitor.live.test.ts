import { connect } from 'node:net';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { eventually, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const password = 'Vd41xs9QhhT2c7Lk';

test.concurrent.for([
  ["a monitor's INFO without a password", 'INFO\r\n', true, 0],
  ['HELLO before AUTH', `HELLO 3\r\nAUTH ${password}\r\nGET a\r\n`, true, 0],
  ['INFO that is refused only since the restart, as that of ioredis 5', 'INFO\r\n', false, 1],
] as const)('a restart after which an idle connection stays away, beside %s', async ([, request, isOld, status]) => {
  await using world = new World();
  const server = await startServer(world, { config: { requirepass: password }, login: { password } });
  // The test bed doesn't know the process that a restart has made.
  const shutDown = `printf 'AUTH ${password}\\nSHUTDOWN NOSAVE\\n' | redis-cli -p ${server.port} || true`;
  using _ = { [Symbol.dispose]: () => void world.run('sh', ['-c', shutDown]) };
  const idle = new Redis(server.port, { password, retryStrategy: null }).on('error', () => undefined);
  world.defer(() => idle.disconnect());
  await idle.incr('visits');
  const timer = setInterval(() => {
    if (!isOld && idle.status === 'ready') return;
    connect(server.port, '127.0.0.1')
      .on('error', () => undefined)
      .resume()
      .end(request);
  }, 200);
  world.defer(() => clearInterval(timer));
  const counted = request.startsWith('INFO')
    ? /cmdstat_info:.*rejected_calls=[1-9]/
    : /cmdstat_hello:.*failed_calls=[1-9]/;
  if (isOld) await eventually('it is refused', async () => counted.test(String(await server.call('INFO', 'ALL'))));
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}\n` });
  const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  const result = await runCommand(world, ['run', 'restart-redis', '--yes'], options);
  const text = (result.stdout + result.stderr).replaceAll(/\s+/g, ' ');
  expect(result.status, text).toBe(status);
  expect(text).toContain(isOld ? 'check that your app works' : 'Restart your app');
});
