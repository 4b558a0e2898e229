import { mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { copied } from '../../../../examples/example.ts';
import { eventually, World } from '../../../../testbed/index.ts';
import type { StackStatus } from '../../src/stack/contract.ts';
import { canImitateMac, Mac } from './mac.ts';

const root = join(import.meta.dirname, '../../../..');

async function upOn(mac: Mac, ...options: string[]) {
  const up = await mac.rediscue(['up', '--detach', '--yes', ...options]);
  expect(up.status, up.stdout + up.stderr).toBe(0);
  const status = async (): Promise<StackStatus> => JSON.parse((await mac.rediscue(['status', '--json'])).stdout);
  const healthy = (what: string, isRight: (now: StackStatus) => boolean = () => true) =>
    eventually(what, async () => {
      const now = await status();
      return now.status === 'healthy' && isRight(now) ? now : null;
    });
  return { status, healthy };
}

const pidsOf = ({ nodes, sentinels, proxy, supervisor }: StackStatus): number[] =>
  [...nodes, ...sentinels, proxy, { pid: supervisor }].flatMap((each) => each?.pid ?? []);

describe.runIf(canImitateMac())('without /proc', () => {
  test('diagnose finds the fault of the example mestocker', async () => {
    await using example = copied('mestocker');
    const { world, folder } = example;
    const mac = await Mac.start(world);
    // The example's own scripts need redis-cli.
    const script = (file: string) =>
      mac.run([mac.node, file], { folder, environment: { PATH: process.env.PATH ?? '' } });
    world.run('sh', ['-c', "printf 'port 6379\\nbind 127.0.0.1\\ndaemonize yes\\npidfile pid\\n' > redis.conf"], {
      cwd: folder,
    });
    await mac.run(['redis-server', 'redis.conf'], { folder });
    await eventually('the server has its password', async () => (await script('repair.mjs')).status === 0);
    expect((await script('break.mjs')).status).toBe(0);
    const { status, stdout } = await mac.rediscue(['diagnose', '--json'], { folder });
    expect(JSON.parse(stdout).rootCauses[0].code).toBe('auth/server-has-no-password');
    expect(status).toBe(1);
    // Ports can't be seen, which is not the same as none.
    expect(stdout).not.toContain('"listeners"');
    expect(stdout).toContain('the process behind 127.0.0.1:6379');
  });

  test('the demo of npm start fixes an app, fails over, and leaves nothing', async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    // The demo makes its folder beside `scripts`, which must not be in this checkout.
    mkdirSync(join(world.folder, 'scripts'));
    world.run('cp', [join(root, 'scripts/start.ts'), 'scripts/start.mts']);
    for (const path of ['packages', 'scripts/demo']) symlinkSync(join(root, path), join(world.folder, path));
    const { status, stdout, stderr } = await mac.run([mac.node, 'scripts/start.mts']);
    expect(status, stdout + stderr).toBe(0);
    expect(stdout).toMatch(/Your app can't.*TLS.*\+REDIS_URL=redis:.*Your app works.*node-[23]/s);
    expect(readdirSync(world.folder)).not.toContain('demo');
  });

  test('a stack survives a killed supervisor, a frozen replica and a killed proxy, and stops when its folder is removed', async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    const { healthy } = await upOn(mac);
    const first = await healthy('it is up');
    await mac.signal(first.supervisor ?? 0, 'KILL');
    const second = await healthy('another supervisor runs', ({ supervisor }) => supervisor !== first.supervisor);
    expect(second.nodes.map(({ pid }) => pid)).toEqual(first.nodes.map(({ pid }) => pid));

    await mac.signal(second.nodes.find(({ role }) => role === 'replica')?.pid ?? 0, 'STOP');
    await mac.signal(second.proxy?.pid ?? 0, 'KILL');
    const third = await healthy('both are back', ({ proxy }) => proxy?.pid !== second.proxy?.pid);

    rmSync(join(world.folder, '.rediscue'), { recursive: true, maxRetries: 10 });
    for (const pid of pidsOf(third)) await eventually(`${pid} has exited`, async () => !(await mac.signal(pid, '0')));
  });

  test('a program that got the process ID of a dead server is not taken for it, and gets no signal', async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    const { healthy, status } = await upOn(mac, '--topology', 'standalone');
    const { nodes } = await healthy('it is up');
    expect((await mac.rediscue(['down'])).status).toBe(0);
    const stranger = Number((await mac.run(['sh', '-c', '/bin/sleep 600 >/dev/null 2>&1 & echo $!'])).stdout);
    const marks = join(world.folder, '.rediscue/running');
    const mark = readdirSync(marks).find((name) => name.startsWith('node-1.')) ?? '';
    renameSync(join(marks, mark), join(marks, mark.replace(`.${nodes[0]?.pid}.`, `.${stranger}.`)));

    expect((await status()).nodes[0]?.pid).toBeNull();
    await upOn(mac);
    expect((await mac.rediscue(['down', '--delete-data', '--yes'])).status).toBe(0);
    expect(await mac.signal(stranger, '0')).toBe(true);
    expect(readdirSync(world.folder)).not.toContain('.rediscue');
  });

  test("restore --dir doesn't write into the folder of a server that it can't see", async () => {
    await using world = new World();
    const mac = await Mac.start(world);
    const data = join(world.folder, 'data');
    mkdirSync(data);
    await mac.run(['redis-server', '--daemonize', 'yes', '--pidfile', '../pid', '--save', ''], { folder: data });
    const create = ['backup', 'create', 'redis://127.0.0.1:6379'];
    await eventually('there is a backup', async () => (await mac.rediscue(create)).status === 0);
    const { status, stderr } = await mac.rediscue(['backup', 'restore', 'latest', '--dir', 'data', '--yes']);
    expect(stderr).toContain('backup/folder-not-checked');
    expect(status).toBe(2);
    expect(readdirSync(data)).toEqual([]);
  });
});
