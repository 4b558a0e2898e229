import { expect, test } from 'vitest';
import { freePort, startReplicated, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

test('no failover by a Sentinel that names a replica, beside a running primary', async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world);
  const config = { 'sentinel monitor': `mymaster 127.0.0.1 ${replicas[0]?.port} 1` };
  const sentinel = await startServer(world, { sentinel: true, config });
  const environment = { REDIS_URL: `sentinel://127.0.0.1:${sentinel.port}/mymaster` };
  const { status, stdout, stderr } = await rediscue(world, ['run', 'promote-replica', '--yes'], { environment });
  expect(status).not.toBe(0);
  expect((stdout + stderr).replace(/\s+/g, ' ')).toContain(`127.0.0.1:${primary.port} is a running primary`);
});

test("the project's only Redis follows a dead primary: the way out is to promote it", async () => {
  await using world = new World();
  const [server, dead] = [await startServer(world), await freePort()];
  await server.call('SET', 'order', 'paid');
  await server.call('REPLICAOF', '127.0.0.1', String(dead));
  const environment = { REDIS_URL: `redis://127.0.0.1:${server.port}` };
  const { status, stdout } = await rediscue(world, ['diagnose'], { environment });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/REPLICAOF NO ONE|run promote-replica/)]);
  expect(stdout).not.toMatch(/Point REDIS_URL/);
});
