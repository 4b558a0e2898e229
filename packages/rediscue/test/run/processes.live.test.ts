import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { can, eventually, startServer, World } from '../../../../testbed/index.ts';
import { callInGroup, runCommand } from '../run.ts';
import { Site } from '../watch/site.ts';
import { Emergency } from './emergency.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

test('a stopped process continues, and a server reads its changed file without losing a key', async () => {
  const site = new Site(world);
  // On the usual port, a unit of this machine could be meant.
  const port = 6401;
  const emergency = new Emergency(world, site.network.exec);
  const server = await site.server(port, { config: { maxmemory: '50mb' } });
  const url = site.url(port);
  const memory = async () => String(await server.call('CONFIG', 'GET', 'maxmemory'));
  await server.call('SET', 'order', 'paid');
  server.freeze();
  expect((await emergency.run('continue-process', '--target', url)).cured).toEqual(['process/unresponsive']);

  await eventually('the file is visibly newer than the start', async () =>
    /uptime_in_seconds:([4-9]|\d\d)/.test(String(await server.call('INFO', 'server'))),
  );
  appendFileSync(server.configFile, 'maxmemory 60mb\n');
  const { cured, id } = await emergency.run('restart-redis', '--target', url);
  expect(cured).toEqual(['config/change-not-applied']);
  expect([String(await server.call('GET', 'order')), await memory()]).toEqual(['paid', `maxmemory,${60 * 1024 ** 2}`]);
  await emergency.run('undo', id ?? '', '--target', url);
  expect(await memory()).toBe(`maxmemory,${50 * 1024 ** 2}`);

  // Its configuration file is in the project's folder, and says how it is started.
  await server.call('SHUTDOWN').catch(() => 'it is gone');
  const here = new Emergency(world, site.network.exec, {}, server.folder);
  expect((await here.run('restart-redis', '--target', url)).cured).toEqual(['process/not-running']);
  expect(String(await server.call('PING'))).toBe('PONG');
  await here.run('undo', '--target', url);
  await expect(server.call('PING')).rejects.toThrow();
});

test('a server restarts with its data when its changed file turns on the append-only file', async () => {
  const server = await startServer(world);
  await server.call('SET', 'order', 'paid');
  appendFileSync(server.configFile, 'appendonly yes\n');
  const url = `redis://127.0.0.1:${server.port}`;
  await new Emergency(world).run('restart-redis', '--target', url);
  expect(String(await server.call('CONFIG', 'GET', 'appendonly'))).toBe('appendonly,yes');
  expect(String(await server.call('GET', 'order'))).toBe('paid');
  await eventually('the file will be visibly newer than the start', async () =>
    /uptime_in_seconds:([4-9]|\d\d)/.test(String(await server.call('INFO', 'server'))),
  );
  appendFileSync(server.configFile, 'appendfilename shop.aof\n');
  expect(await new Emergency(world).refusal('restart-redis', '--target', url)).toContain('appendfilename shop.aof');
  expect(String(await server.call('GET', 'order'))).toBe('paid');
});

test('the plan warns before a primary starts empty under a full replica, and no program starts it', async () => {
  const site = new Site(world);
  const primary = await site.server(6401);
  const replica = await site.server(6402, { config: { replicaof: '127.0.0.1 6401' } });
  await primary.call('SET', 'order', 'paid');
  await eventually('the replica has it', async () => String(await replica.call('GET', 'order')) === 'paid');
  await primary.stop('SIGKILL');
  await eventually('the replica notices', async () => /link_status:down/.test(String(await replica.call('INFO'))));
  const targets = `targets: { cache: '${site.url(6401)}', copy: '${site.url(6402)}' }`;
  writeFileSync(join(primary.folder, 'rediscue.yaml'), `${targets}\nwatch: { runbooks: [restart-redis] }\n`);
  const plan = (...args: string[]) =>
    runCommand(world, [...callInGroup('run', args), '--dry-run'], {
      folder: primary.folder,
      through: site.network.exec,
    });
  const { stdout } = await plan('restart-redis');
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('its replica 127.0.0.1:6402 then deletes');
  const { stderr } = await plan('--automatic');
  expect(stderr).toContain('can lose data here');
  const own =
    "{ what: Start, owner: us, reviewed: '2026-12-21', fits: [process/not-running], steps: [{ runbook: restart-redis }] }";
  writeFileSync(
    join(primary.folder, 'rediscue.yaml'),
    `${targets}\nwatch: { runbooks: [ours] }\nrunbooks: { ours: ${own} }\n`,
  );
  expect((await plan('--automatic')).stderr).toContain('ours can lose data here');
  expect((await plan('--automatic', '--save-plan')).status).toBe(2);
});

/** How `systemctl --user` finds the manager. */
const surroundings = { XDG_RUNTIME_DIR: '/run/user/0' };

/** A manager of user units, with processes, mounts and a network of its own. */
const manager = (home: string) => `
  mount -t tmpfs tmpfs /run && mount -t proc proc /proc && ip link set lo up
  mkdir -p /run/systemd/system /run/user/0
  export XDG_RUNTIME_DIR=${surroundings.XDG_RUNTIME_DIR} HOME=${home}
  /usr/lib/systemd/systemd --user --unit=redis.service --log-level=err &
  until systemctl --user --quiet is-active redis.service 2> /dev/null; do sleep 0.1; done
  exec "$@"`;

test.skipIf(!can('systemd') && !process.env.CI)('systemd restarts its own unit', async () => {
  const home = join(world.folder, 'home');
  const units = join(home, '.config/systemd/user');
  mkdirSync(units, { recursive: true });
  const start = `/usr/bin/redis-server --port 6379 --bind 127.0.0.1 --dir ${home}`;
  writeFileSync(join(units, 'redis.service'), `[Service]\nExecStart=${start}\nRestart=always\n`);
  const through = ['unshare', '--mount', '--pid', '--fork', '--net', '--kill-child', 'bash', '-c', manager(home), 'sh'];
  const { steps } = await new Emergency(world, through, surroundings).run(
    'restart-redis',
    '--target',
    'redis://127.0.0.1:6379',
  );
  expect(steps).toMatchObject([{ title: 'Restart 127.0.0.1:6379 (redis.service)', state: 'done' }]);
});
