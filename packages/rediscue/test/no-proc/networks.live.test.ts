import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { can, eventually, projectFolder, startEngineDouble, World } from '../../../../testbed/index.ts';
import { canImitateMac, Mac } from './mac.ts';

const labelsIn = (folder: string) => ({
  'com.docker.compose.project': 'shop',
  'com.docker.compose.service': 'redis',
  'com.docker.compose.project.working_dir': folder,
  'com.docker.compose.project.config_files': join(folder, 'compose.yaml'),
});

async function diagnose(mac: Mac, folder: string, environment = {}, ...more: string[]) {
  const { status, stdout } = await mac.rediscue(['diagnose', '--budget', '60s', ...more], { folder, environment });
  return { status, text: stdout.replaceAll(/\s+/g, ' ') };
}

const joinNetwork = (mac: Mac) =>
  mac.ip(
    'link add bridge101 type veth peer name vm0',
    'address add 192.168.97.1/24 dev bridge101',
    'link set bridge101 up',
    'link set vm0 up',
  );

describe.runIf(canImitateMac())('without the Local Network permission', () => {
  test("OrbStack's container is reached by its published port", async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    const folder = projectFolder(world, {
      'compose.yaml': `name: shop
services:
  app: { image: shop-app, environment: { REDIS_URL: "redis://redis:6379" } }
  redis: { image: "redis:8", ports: ["127.0.0.1:6379:6379"], volumes: ["data:/data"] }
volumes: { data: {} }`,
    });
    await mac.run(['redis-server', '--daemonize', 'yes', '--pidfile', 'pid', '--bind', '127.0.0.1']);
    const box = { name: 'shop-redis-1', network: 'shop_default', aliases: ['redis'], port: 6379, pid: 700 };
    const DOCKER_HOST = await startEngineDouble(world, [
      { ...box, labels: labelsIn(folder), ownAddress: '192.168.97.2' },
    ]);
    await joinNetwork(mac);
    await mac.ip('route add unreachable 192.168.97.2');
    const { status, text } = await diagnose(mac, folder, { DOCKER_HOST });
    expect(text).toMatch(/✔ Redis is working/);
    expect(status).toBe(0);
  });

  test('it may be the reason for a server in the LAN, but not for one in another network', async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    await joinNetwork(mac);
    await mac.ip('route add unreachable 192.168.97.2', 'route add unreachable 192.168.98.2');
    const near = await diagnose(mac, world.folder, {}, 'redis://192.168.97.2');
    expect(near).toMatchObject({ status: 1, text: expect.stringContaining('Privacy & Security > Local Network') });
    const far = await diagnose(mac, world.folder, {}, 'redis://192.168.98.2');
    expect(far).toMatchObject({ status: 1, text: expect.not.stringContaining('Local Network') });
  });

  test.runIf(can('lsof'))("an app that is connected isn't blamed for our own failure", async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    const folder = projectFolder(world, { '.env': 'REDIS_URL=redis://192.168.97.2:6379\n', 'package.json': '{}' });
    mac.installTools();
    await joinNetwork(mac);
    await mac.ip('address add 192.168.97.2/32 dev lo');
    await mac.run(['redis-server', '--daemonize', 'yes', '--pidfile', 'pid', '--protected-mode', 'no']);
    writeFileSync(
      join(folder, 'app.cjs'),
      `(function open() {
  require('net').connect(6379, '192.168.97.2', () => console.log('connected')).on('error', () => setTimeout(open, 50));
})();`,
    );
    await mac.run(['sh', '-c', 'node app.cjs >out 2>&1 &'], { folder });
    await eventually('it is connected', () => world.run('cat', [join(folder, 'out')]) !== '');
    await mac.ip('address delete 192.168.97.2/32 dev lo', 'route add unreachable 192.168.97.2');
    const { status, text } = await diagnose(mac, folder);
    expect(text).toMatch(/^\? .*is connected to it.*Local Network/);
    expect(status).toBe(3);
  });
});

test.runIf(canImitateMac()).each([
  ['volumes: ["data:/data"]', /ports: \["127\.0\.0\.1:6379:6379"\]`, and create .* docker compose up/],
  ['command: redis-server --bind 127.0.0.1', /bind to 0\.0\.0\.0.* may start without its data/],
])("the host's network of Docker Desktop is named, with %s", async (line, step) => {
  await using world = new World();
  const mac = await Mac.start(world);
  const folder = projectFolder(world, {
    '.env': 'REDIS_URL=redis://localhost:6379\n',
    'compose.yaml': `name: shop
services:
  redis:
    image: redis:8
    network_mode: host
    ${line}
volumes: { data: {} }`,
  });
  const box = { name: 'shop-redis-1', network: 'host', labels: labelsIn(folder), port: 6379, pid: 700 };
  const { status, text } = await diagnose(mac, folder, { DOCKER_HOST: await startEngineDouble(world, [box]) });
  expect(text).toContain('shop-redis-1 runs with `network_mode: host`');
  expect(text).toMatch(step);
  expect(status).toBe(1);
});

test.runIf(canImitateMac())("an app that shares that network isn't blamed for what we can't reach", async () => {
  await using world = new World();
  const mac = await Mac.start(world);
  const folder = projectFolder(world, {
    'compose.yaml': `name: shop
services:
  app: { image: shop, network_mode: host, environment: { REDIS_URL: "redis://localhost:6379" } }
  redis: { image: "redis:8", network_mode: host }`,
  });
  const box = { name: 'shop-redis-1', network: 'host', labels: labelsIn(folder), port: 6379, pid: 700 };
  const { status, text } = await diagnose(mac, folder, { DOCKER_HOST: await startEngineDouble(world, [box]) });
  expect(text).toContain("the network of the engine's virtual machine");
  expect(status).toBe(3);
});
