import { readdirSync, readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, eventually, freePort, smallDisk, World } from '../../../../../testbed/index.ts';
import type { StackSettings } from '../../../src/config/schema/index.ts';
import { deploymentOf } from '../../../src/stack/render/deployment-of.ts';
import { systemd } from '../../../src/stack/render/systemd/index.ts';
import { planFiles } from '../../../src/stack/render/write/plan.ts';
import { writeFiles } from '../../../src/stack/render/write/write.ts';

const world = new World();
afterAll(() => world.end());

async function rendered(name: string, settings: StackSettings): Promise<string> {
  const deployment = deploymentOf(settings);
  const folder = join(world.folder, name);
  const certificates = (await systemd.certificates?.(deployment, () => null)) ?? [];
  await writeFiles(folder, await planFiles(folder, [...systemd.render(deployment).files, ...certificates]));
  return folder;
}

describe.skipIf(!can('systemd'))('the units', () => {
  test.each<[string, StackSettings]>([
    ['local', {}],
    ['three', { tls: true, deploy: { name: 'shop', hosts: ['a.internal', 'b.internal', 'c.internal'] } }],
  ])('of %s machines are valid, and a typo would be seen', async (name, settings) => {
    const folder = await rendered(name, settings);
    const unit = join(folder, `${settings.deploy?.name ?? 'redis'}-node@.service`);
    const said = () => world.run('sh', ['-c', 'systemd-analyze verify "$1" 2>&1', 'sh', unit]);
    expect(said()).toBe('');
    await writeFile(unit, (await readFile(unit, 'utf8')).replace('ProtectHome', 'ProtectHom'));
    expect(said()).toContain('ProtectHom');
  });
});

test.skipIf(!can('mounts'))('install.sh leaves the installed files whole when the disk is full', async () => {
  const root = join(world.folder, 'small');
  smallDisk(world, root, 256 * 1024);
  const folder = await rendered('installed', { topology: 'standalone' });
  const install = () => world.run('env', [`DESTDIR=${root}`, 'sh', join(folder, 'install.sh')]);
  const installed = () => world.run('sh', ['-c', 'find "$1/etc" -type f -exec sha256sum {} + | sort', 'sh', root]);
  install();
  const before = installed();
  await writeFile(join(folder, 'server/redis.conf'), '# longer\n'.repeat(2000), { flag: 'a' });
  await expect(writeFile(join(root, 'filler'), Buffer.alloc(256 * 1024))).rejects.toThrow('ENOSPC');
  expect(install).toThrow();
  expect(installed()).toBe(before);
});

test('install.sh leaves out members that were removed, and old passwords', async () => {
  const folder = await rendered('shrunk', { replicas: 4 });
  const root = join(world.folder, 'shrunk-root');
  await rendered('shrunk', {});
  const home = join(root, 'etc/rediscue/redis');
  await mkdir(join(home, 'secrets'), { recursive: true });
  await writeFile(join(home, 'secrets/app.previous'), 'old');
  world.run('env', [`DESTDIR=${root}`, 'sh', join(folder, 'install.sh')]);
  expect(readdirSync(home).filter((name) => name.startsWith('node'))).toEqual([
    'node-1.env',
    'node-2.env',
    'node-3.env',
  ]);
  expect(readdirSync(join(home, 'secrets'))).not.toContain('app.previous');
});

test("install.sh doesn't hide the template of Debian's redis-sentinel", async () => {
  const root = join(world.folder, 'units-root');
  world.run('env', [`DESTDIR=${root}`, 'sh', join(await rendered('units', {}), 'install.sh')]);
  expect(readdirSync(join(root, 'etc/systemd/system'))).toEqual([
    'redis-node@.service',
    ...[1, 2, 3].map((number) => `redis-sentinel@sentinel-${number}.service`),
  ]);
});

test.each([
  ['enabled', 6379, 'sudo systemctl disable --now redis-server\n'],
  ['enabled', 7000, 'installing'],
  ['disabled', 6379, 'installing'],
])("install.sh beside a package's stopped service that is %s on port %i", async (state, port, said) => {
  const folder = await rendered(`${state}-${port}`, {});
  const program = (name: string, text: string) =>
    writeFile(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  await writeFile(join(folder, 'package.conf'), `port ${port}\n`);
  await program(
    'systemctl',
    `case "$*" in 'is-enabled redis-server') echo ${state} ;; show*) echo "$PWD/package.conf" ;; *) exit 1 ;; esac`,
  );
  // Stops the script before its first change.
  await program('mkdir', 'echo installing; exit 1');
  expect(world.run('sh', ['-c', '! PATH="$1:$PATH" sh "$1/install.sh" 2>&1', 'sh', folder])).toContain(said);
});

describe('what a unit runs', () => {
  let port: number;
  let folder: string;
  let home: string;
  const ask = (user: string, command: string, password = readFileSync(join(folder, 'secrets', user), 'utf8')) =>
    world.run('redis-cli', ['-p', String(port)], { input: `AUTH ${user} ${password}\n${command}\n` });

  /** As systemd does, with the paths below another root. */
  async function start(): Promise<void> {
    const lines = readFileSync(join(home, 'node-1.env'), 'utf8').trim().split('\n');
    const environment = {
      PATH: process.env.PATH,
      ...Object.fromEntries(lines.map((line) => line.replaceAll('"', '').split('='))),
      REDISCUE_PORT: String(port),
      REDISCUE_NODES: `127.0.0.1:${port}`,
      REDISCUE_CONFIG: join(home, 'server'),
      REDISCUE_SECRETS: join(home, 'secrets'),
      REDISCUE_DATA: join(world.folder, 'data'),
    };
    const child = world.spawn('/bin/sh', [join(home, 'server/start-node.sh')], { env: environment });
    await eventually('it answers', () => ask('metrics', 'ROLE').includes('master'));
    stop = async () => {
      const ended = new Promise((resolve) => child.once('exit', resolve));
      child.kill('SIGTERM');
      expect(await ended).toBe(0);
    };
  }
  let stop = async () => {};

  beforeAll(async () => {
    folder = await rendered('standalone', { topology: 'standalone' });
    port = await freePort();
    const root = join(world.folder, 'root');
    world.run('env', [`DESTDIR=${root}`, 'sh', join(folder, 'install.sh')]);
    home = join(root, 'etc/rediscue/redis');
    await mkdir(join(world.folder, 'data'));
    await start();
  });

  test('is one server, which knows its users', () => {
    expect(ask('app', 'SET a b')).toBe('OK\nOK\n');
    expect(ask('app', 'GET a', 'wrong')).toMatch(/WRONGPASS.*NOAUTH/s);
  });

  test('keeps its data when rendering switches the append-only log off, and on again', async () => {
    const file = join(home, 'server/redis.conf');
    const usual = readFileSync(file, 'utf8');
    await stop();
    await writeFile(file, usual.replace('appendonly yes', 'appendonly no'));
    await start();
    expect(ask('app', 'GET a')).toContain('b');
    // The documented command to stop it.
    expect(ask('admin', 'CONFIG SET appendonly no\nCONFIG REWRITE\nSET a newer\nSAVE')).toBe('OK\n'.repeat(5));
    await stop();
    await writeFile(file, usual);
    await start();
    expect(ask('app', 'GET a')).toContain('newer');
    expect(ask('admin', 'CONFIG GET appendonly')).toContain('yes');
    await stop();
  });
});
