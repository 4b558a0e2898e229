import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, linkUp, type Server, seeded, startServer, World } from '../../../../../testbed/index.ts';
import { rediscue, runCommand } from '../../run.ts';

/** `npm run kills` does it more often. */
const times = Number(process.env.RUN_RANDOM_KILLS ?? 1);
const random = seeded(Number(process.env.RUN_SEED ?? 1));
/** Until the last server has saved its users, it takes a little longer than it watches for refusals. */
const longestMs = 6500;

test(`after a kill at any moment, the same call ends with the new rights on all servers (${times} kills)`, async () => {
  await using world = new World();
  const primary = await startServer(world);
  const replica = await startServer(world, { config: { replicaof: `127.0.0.1 ${primary.port}` } });
  await linkUp(replica);
  const servers = [primary, replica];
  const options = {
    environment: { REDIS_URL: `redis://127.0.0.1:${primary.port}`, DOCKER_HOST: 'unix:///nonexistent' },
  };
  const rights = async (server: Server) => [
    ((await server.call('ACL', 'LIST')) as Buffer[]).map(String).find((user) => user.startsWith('user app ')),
    /^user app .*$/m.exec(readFileSync(server.configFile, 'utf8'))?.[0],
  ];
  const runs = join(world.folder, '.rediscue/runs');
  const count = () => (existsSync(runs) ? readdirSync(runs).filter((name) => name.startsWith('change-')).length : 0);
  for (let kill = 0; kill < times; kill += 1) {
    for (const server of servers) {
      await server.call('ACL', 'SETUSER', 'app', 'reset', 'on', '>secret', '~*', '&*', '+@all');
      await server.call('CONFIG', 'REWRITE');
    }
    const words = ['acl', 'apply', 'app', '-@hash', '--observe', '0s', '--yes'];
    const before = count();
    const afterMs = random(longestMs);
    await rediscue(world, words, {
      ...options,
      during: async (pid) => {
        await eventually('the run begins', () => count() > before);
        await sleep(afterMs);
        try {
          process.kill(pid, 'SIGKILL');
        } catch {
          // It was done before.
        }
      },
    });
    const again = await runCommand(world, words, options);
    expect({ afterMs, ...again }).toMatchObject({ status: 0 });
    const all = (await Promise.all(servers.map(rights))).flat();
    expect({ afterMs, different: new Set(all).size }).toEqual({ afterMs, different: 1 });
    expect(all[0]).toMatch(/-@hash/);
  }
}, 3_600_000);
