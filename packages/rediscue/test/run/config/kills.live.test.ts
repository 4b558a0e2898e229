import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { startReplicated, World } from '../../../../../testbed/index.ts';
import { rediscue, runCommand } from '../../run.ts';

/** `npm run kills` does it more often. */
const times = Number(process.env.RUN_RANDOM_KILLS ?? 1);
const seed = Number(process.env.RUN_SEED ?? 1);

/** The same ones for the same seed. */
const shareOf = (count: number): number => ((seed * 7919 + count * 104_729) % 1009) / 1009;

test(`a change that is killed at any moment ends on all servers when it is made again (${times} kills)`, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, {
    replicas: 1,
    primary: { config: { maxmemory: '50mb' } },
  });
  const servers = [primary, ...replicas];
  const folder = join(world.folder, 'project');
  mkdirSync(folder);
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${primary.port}\n`);
  const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  const state = async () => {
    const limits = await Promise.all(servers.map((server) => server.call('CONFIG', 'GET', 'maxmemory')));
    const files = servers.map(({ configFile }) => /^maxmemory (.*)$/m.exec(readFileSync(configFile, 'utf8'))?.[1]);
    return { limits: limits.map((reply) => Number((reply as unknown[])[1]) / 1024 ** 2), files };
  };
  let interrupted = 0;
  let takesMs = 3000;
  for (let count = 0; count <= times; count += 1) {
    const limit = 60 + (count % 40);
    const words = ['config', 'apply', `maxmemory=${limit}mb`, 'maxmemory-policy=allkeys-lru', '--yes'];
    // How long it takes is learnt first.
    const { status, ms } = await rediscue(world, words, {
      ...options,
      during: async (pid) => {
        if (count === 0) return;
        await sleep(shareOf(count) * takesMs);
        try {
          process.kill(pid, 'SIGKILL');
        } catch {
          // It was done before.
        }
      },
    });
    if (count === 0) takesMs = ms;
    interrupted += Number(status === null);
    const again = await runCommand(world, words, options);
    expect(again, again.stderr).toMatchObject({ status: 0 });
    const expected = { limits: servers.map(() => limit), files: servers.map(() => `${limit}mb`) };
    expect(await state()).toEqual(expected);
  }
  console.log(`${interrupted} of ${times} changes were killed before their end`);
}, 3_600_000);
