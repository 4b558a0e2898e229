import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../testbed/index.ts';
import { ourAddressesIn } from '../../diagnose/sources/probes/server/own-traces.ts';
import { parseAclLog } from '../../redis/index.ts';
import { endpointAt } from '../../redis/target/index.ts';
import { targetAt } from './probe.fixture.ts';
import { ServerProbe } from './server-probe.ts';

test('the log of a server shows whose connection it was, though it may take no name', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('ACL', 'SETUSER', 'app', 'on', '>app', '+ping');
  const probe = new ServerProbe({
    endpoint: endpointAt('127.0.0.1', server.port),
    target: targetAt(`redis://app:app@127.0.0.1:${server.port}`),
    limitMs: 10_000,
  });
  world.defer(() => probe.close());
  expect(await probe.probe()).toMatchObject({ isUp: true });
  const log = parseAclLog(await server.call('ACL', 'LOG')) ?? [];
  expect(log.map(({ object }) => object)).toContain('client|setname');
  expect(ourAddressesIn(log)).toEqual(new Set(log.map(({ client }) => client)));
});
