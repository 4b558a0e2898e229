import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startSentinels, World } from '../../../../testbed/index.ts';
import { namedFields, text } from '../../src/redis/index.ts';
import { type RunOptions, rediscue } from '../run.ts';

const usualMs = 4000;

/** The last save of its primary takes `stopMs`, and it answers nobody meanwhile. */
async function startGroup(world: World, stopMs: number) {
  const group = await startSentinels(world, {
    primary: { config: { appendonly: 'yes', save: '3600 1' } },
    lines: { 'sentinel down-after-milliseconds': `mymaster ${usualMs}` },
  });
  const { primary, sentinels } = group;
  for (let key = 0; key < 10; key += 1) await primary.call('SET', `order:${key}`, 'paid');
  await primary.call('CONFIG', 'SET', 'rdb-key-save-delay', String(stopMs * 100));
  const folder = projectFolder(world, {});
  const ofEach = (field: string) =>
    Promise.all(
      sentinels.map(async (each) => text(namedFields(await each.call('SENTINEL', 'MASTER', 'mymaster'))?.get(field))),
    );
  return {
    ...group,
    folder,
    restart: ['run', 'restart-redis', '--set', `server=127.0.0.1:${primary.port}`],
    run: (url: string, args: string[], options: Partial<RunOptions> = {}) =>
      rediscue(world, [...args, '--yes'], {
        folder,
        environment: { DOCKER_HOST: 'unix:///nonexistent', REDIS_URL: url },
        ...options,
      }),
    patience: async () => [...new Set(await ofEach('down-after-milliseconds'))].map(Number),
    primaries: async () => [...new Set(await ofEach('port'))].map(Number),
    hasFailedOver: () => sentinels.some((each) => each.log().includes('+try-failover')),
    // The test bed doesn't know the process that a restart has made.
    [Symbol.dispose]: () => void world.run('sh', ['-c', `redis-cli -p ${primary.port} SHUTDOWN NOSAVE || true`]),
  };
}

const untilItStops = (primary: Server) =>
  eventually('it stops', () => primary.log().includes('Saving the final RDB'), { withinMs: 120_000 });

test.concurrent.for(['its Sentinels', 'its own address'])(
  'a primary that is named by %s is not replaced during a slow restart',
  async (by) => {
    await using world = new World();
    // 22 s are longer than the first rise of their patience.
    using group = await startGroup(world, by === 'its Sentinels' ? 22_000 : 7000);
    const url = by === 'its Sentinels' ? group.target() : `redis://127.0.0.1:${group.primary.port}`;
    const { status, stdout, stderr } = await group.run(url, group.restart);
    expect([status, stdout], stderr).toEqual([0, expect.stringContaining('is restarted')]);
    expect([group.hasFailedOver(), await group.patience()]).toEqual([false, [usualMs]]);
    expect(Number(await group.primary.call('DBSIZE'))).toBe(10);
  },
);

test.concurrent.for([['run resume'], ['undo']])(
  'after a kill, `%s` gives the Sentinels their patience back',
  async ([command = '']) => {
    await using world = new World();
    using group = await startGroup(world, 2000);
    const during = async (pid: number) => {
      await untilItStops(group.primary);
      process.kill(pid, 'SIGKILL');
    };
    await group.run(group.target(), group.restart, { during });
    for (const ms of await group.patience()) expect(ms).toBeGreaterThan(usualMs);
    const { stdout, stderr } = await group.run(group.target(), command.split(' '));
    expect(await group.patience(), stdout + stderr).toEqual([usualMs]);
    expect(Number(await group.primary.call('DBSIZE'))).toBe(10);
  },
);

test.concurrent('a primary that does not start again is replaced', async () => {
  await using world = new World();
  using group = await startGroup(world, 2000);
  const { primary, replicas } = group;
  const during = async () => {
    await untilItStops(primary);
    world.run('sh', ['-c', 'echo no-such-setting yes >> "$0"', primary.configFile]);
  };
  const { status } = await group.run(group.target(), group.restart, { during });
  expect(status).not.toBe(0);
  expect(await group.patience()).toEqual([usualMs]);
  const isReplaced = async () => String(await group.primaries()) === String(replicas[0]?.port);
  await eventually('the replica is the primary', isReplaced, { withinMs: 90_000 });
});

test.concurrent('if the Sentinels refuse to wait, a restart needs consent', async () => {
  await using world = new World();
  using group = await startGroup(world, 0);
  for (const each of group.sentinels) await each.call('ACL', 'SETUSER', 'default', '-sentinel|set');
  const { status, stdout } = await group.run(group.target(), group.restart);
  const said = stdout.replaceAll(/\s+/g, ' ');
  expect([status, said]).toEqual([3, expect.stringContaining("can't run SENTINEL SET")]);
  expect([await group.patience(), group.primary.log().includes('shutdown')]).toEqual([[usualMs], false]);
  const waiver = /rediscue (run resume \S+ --accept-data-loss)/.exec(said)?.[1] ?? '';
  expect((await group.run(group.target(), waiver.split(' '))).stdout).toContain('is restarted');
});

test.concurrent('Sentinels also wait for the start of a dead primary', async () => {
  await using world = new World();
  using group = await startGroup(world, 0);
  const { primary, sentinels } = group;
  for (const each of sentinels) await each.call('SENTINEL', 'SET', 'mymaster', 'down-after-milliseconds', '100000');
  await primary.stop('SIGKILL');
  copyFileSync(primary.configFile, join(group.folder, 'redis.conf'));
  const { status, stdout, stderr } = await group.run(group.target(), group.restart);
  expect(status, stdout + stderr).toBe(0);
  for (const each of sentinels) expect(each.log()).toMatch(/down-after-milliseconds 1[1-9]\d{4}/);
  expect([group.hasFailedOver(), await group.patience()]).toEqual([false, [100_000]]);
});

test.concurrent('a server that the plan had no time to find is not called unknown', async () => {
  await using world = new World();
  using group = await startGroup(world, 0);
  const during = async (pid: number) => {
    await eventually('it asks a Sentinel', () => world.run('ss', ['-Htnp']).includes(`pid=${pid},`));
    await sleep(1500);
    for (const each of group.sentinels) process.kill(each.pid, 'SIGCONT');
  };
  for (const each of group.sentinels) process.kill(each.pid, 'SIGSTOP');
  const { status, stderr } = await group.run(group.target(), [...group.restart, '--dry-run', '--budget', '1s'], {
    during,
  });
  expect(status, stderr).toBe(0);
});

test.concurrent('Sentinels with two addresses, or no file, get their patience back', async () => {
  await using world = new World();
  using group = await startGroup(world, 7000);
  // A file that is mounted on its own can't be replaced either.
  for (const { configFile } of group.sentinels) {
    rmSync(configFile);
    mkdirSync(configFile);
  }
  const url = group.target().replaceAll('127.0.0.1', 'localhost');
  const { stdout, stderr } = await group.run(url, group.restart);
  expect(stdout, stderr).toContain('is restarted');
  expect([group.hasFailedOver(), await group.patience()]).toEqual([false, [usualMs]]);
});
