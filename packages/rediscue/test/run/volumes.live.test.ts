import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, type Engine, projectFolder, startEngine, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { onMachineOf } from './docker-compose.ts';
import { Emergency } from './emergency.ts';

const world = new World();
let engine: Engine;
let withoutRedis: string;
afterAll(() => world.end());

/** A server with 1,000 keys, and a user who can't see its volume, and has no Redis. */
async function serve(name: string, appendonly: string) {
  await engine.remove('--all');
  await engine.serve(name, { image: 'redis:7', config: { appendonly }, options: { restart: 'on-failure:1' } });
  await engine.cli(name, 'EVAL', "for i = 1, 1000 do redis.call('SET', 'order:' .. i, 'paid') end", '0');
  const volume = await engine.podman('volume', 'inspect', '--format', '{{.Mountpoint}}', `${name}-data`);
  const hide = ['unshare', '--mount', 'sh', '-c', 'mount -t tmpfs none "$0/.." && exec "$@"', volume];
  const through = [...onMachineOf(engine), ...hide];
  // Like Docker's client, this one only talks to the engine.
  const remote = `#!/bin/sh\nPATH='${process.env.PATH}' exec podman --url ${engine.host} "$@"\n`;
  const programs = projectFolder(world, { podman: remote }, 'programs');
  chmodSync(join(programs, 'podman'), 0o755);
  const environment = { DOCKER_HOST: engine.host, PATH: `${programs}:${withoutRedis}` };
  const emergency = new Emergency(world, through, environment, world.folder);
  return {
    volume,
    run: (...words: string[]) => emergency.run(...words, '--target', engine.url),
    call: (...words: string[]) =>
      runCommand(world, [...words, engine.url], { folder: world.folder, environment, through }),
    damage: async (change: () => void) => {
      await engine.podman('stop', name);
      change();
      await engine.podman('start', name);
      await engine.restarts(name, 1);
      await engine.becomes(name, 'exited');
    },
  };
}

describe.runIf(can('containers'))("in a volume that this machine doesn't show", () => {
  beforeAll(async () => {
    engine = await startEngine(world);
    await engine.official('redis:7');
    withoutRedis = join(world.folder, 'without-redis');
    mkdirSync(withoutRedis);
    for (const name of readdirSync('/usr/bin'))
      if (!/^(redis|valkey)-/.test(name)) symlinkSync(join('/usr/bin', name), join(withoutRedis, name));
  });

  test('an append-only file is repaired, and put back with its owner under a new container', async () => {
    const { volume, run, call, damage } = await serve('log', 'yes');
    const file = join(volume, 'appendonlydir/appendonly.aof.1.incr.aof');
    await damage(() => appendFileSync(file, Buffer.alloc(600)));
    const damaged = readFileSync(file);
    expect((await call('diagnose', '--budget', '60s')).stdout).toMatch(
      /600\s+B\s+of\s+zeros.*rediscue run repair-log/s,
    );
    const { id } = await run('repair-log');
    expect(await engine.cli('log', 'DBSIZE')).toBe('1000');
    expect(await engine.cli('log', 'SET', 'later', '1')).toBe('OK');
    await engine.remove('log');
    await engine.serve('log', { image: 'redis:7' });
    await run('undo', id ?? '');
    expect(readFileSync(file).equals(damaged)).toBe(true);
    expect(statSync(file).uid).toBe(999);
    expect(readdirSync(volume).join()).toContain('before-undo-');
    expect(await engine.podman('ps', '--all', '--format', '{{.Names}}')).toBe('log');
  });

  test('a snapshot is salvaged, or replaced by a backup', async () => {
    const { volume, run, call, damage } = await serve('snapshot', 'no');
    expect((await call('backup', 'create')).status).toBe(0);
    await damage(() => truncateSync(join(volume, 'dump.rdb'), 9000));
    const { id } = await run('repair-snapshot', '--set', 'accept-data-loss=yes');
    expect(await engine.cli('snapshot', 'DBSIZE')).toMatch(/^5\d\d$/);
    await run('undo', id ?? '');
    await run('restore-backup');
    expect(await engine.cli('snapshot', 'DBSIZE')).toBe('1000');
    const kept = readdirSync(volume).find((name) => name.startsWith('before-restore-')) ?? '';
    expect(statSync(join(volume, kept, 'dump.rdb'))).toMatchObject({ size: 9000, uid: 999 });
  });

  test('the keys of a running server are replaced, and their copy is verified with its image', async () => {
    const { volume, run, call } = await serve('running', 'yes');
    cpSync(join(volume, 'appendonlydir'), join(world.folder, 'appendonlydir'), { recursive: true });
    expect((await call('backup', 'create')).status).toBe(0);
    await engine.cli('running', 'SET', 'later', '1');
    const { id } = await run('restore-backup');
    expect(await engine.cli('running', 'DBSIZE')).toBe('1000');
    await run('undo', id ?? '');
    expect(await engine.cli('running', 'DBSIZE')).toBe('1001');
    expect(await call('backup', 'restore', './appendonlydir', '--yes', '--to')).toMatchObject({ status: 0 });
    expect(await engine.cli('running', 'DBSIZE')).toBe('1000');
    await expect.poll(() => engine.podman('ps', '--all', '--format', '{{.Names}}')).toBe('running');
  });

  test("the log of a running server says why it can't save, and the fix runs in its container", async () => {
    const { call } = await serve('owner', 'no');
    await engine.podman('exec', '-u', '0', 'owner', 'chown', '0:0', '/data');
    await engine.cli('owner', 'BGSAVE');
    const { stdout } = await call('diagnose', '--budget', '60s');
    expect(stdout).toContain('podman logs owner');
    expect(stdout).toMatch(/podman exec -u 0 owner chown 999(:999)? \/data/);
    expect(stdout).not.toContain('can delete data');
  });
});
