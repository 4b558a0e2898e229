import { expect, test } from 'vitest';
import { freePort, projectFolder, type Server, startServer, World } from '../../../../../../../testbed/index.ts';
import { endpointAt, parseTarget } from '../../../../redis/target/index.ts';
import { ProbeContext } from '../context.ts';
import { probeLocalReplicas } from './replicas.ts';
import { unreached } from './unreached.fixture.ts';

/** The replicas that the probe finds among `servers`, for a blocked primary at this port. */
async function replicasOf(port: number, servers: readonly Server[], project: string): Promise<string[] | undefined> {
  const target = parseTarget(`redis://127.0.0.1:${port}`, { kind: 'argument', name: null, place: null }, {});
  const [endpoint, { name }] = [endpointAt('127.0.0.1', port), target.fact];
  const options = { budgetMs: 300_000, windowMs: 0, write: false, project, environment: {} };
  const context = new ProbeContext(options, new AbortController().signal);
  const listening = servers.map(({ port, pid }) => ({ address: '127.0.0.1', port, pid, name: 'redis-server' }));
  context.record('listeners', endpoint.subject, name, { onPort: [], servers: listening }, 0);
  context.record('info', endpoint.subject, name, { state: 'refused', reply: 'BUSY Redis is busy' }, 0);
  await probeLocalReplicas(endpoint, target, unreached, context);
  return context.get('localReplicas', endpoint.subject, name)?.replicas.map(({ subject }) => subject);
}

test("a server that needs a password is only refused PING, which doesn't look like a locked-out app", async () => {
  await using world = new World();
  const password = world.secret();
  const closed = await startServer(world, { config: { requirepass: password }, login: { password } });
  await replicasOf(await freePort(), [closed], projectFolder(world));
  const counters = String(await closed.call('INFO', 'commandstats'));
  expect([...counters.matchAll(/^cmdstat_(\S+):.*rejected_calls=[1-9]/gm)].map(([, name]) => name)).toEqual(['ping']);
});

test.each(['yes', 'no'])('a replica is found with replica-serve-stale-data %s', async (stale) => {
  await using world = new World();
  const port = await freePort();
  const replica = await startServer(world, {
    config: { replicaof: `127.0.0.1 ${port}`, 'replica-serve-stale-data': stale },
  });
  const others = [replica, await startServer(world)];
  expect(await replicasOf(port, others, projectFolder(world))).toEqual([`127.0.0.1:${replica.port}`]);
});
