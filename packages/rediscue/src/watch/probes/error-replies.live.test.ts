import { expect, test } from 'vitest';
import { can, capabilities, startImitation, startServer, World } from '../../../../../testbed/index.ts';
import { startTwemproxy } from '../../../../../testbed/managed/programs.ts';
import { failureText } from './failure-text.ts';
import { probeOf } from './probe.fixture.ts';

const patient = { limitMs: 10_000 };

test.each([
  ['ERR max requests limit exceeded.', /./, 'a limit of its plan is reached (ERR max requests limit exceeded.)'],
  ['ERR nobody has seen this', /./, 'it answers with an error (ERR nobody has seen this)'],
  ['ERR nobody has seen this', /^INFO/, 'it answers with an error (ERR nobody has seen this)'],
])('%s to %s is an outage, which ends with the error', async (error, only, said) => {
  await using world = new World();
  const service = await startImitation(world, 'redis-cloud');
  const probe = probeOf(world, service, patient);
  expect(await probe.probe()).toMatchObject({ isUp: true });
  service.failWith(error, only);
  for (let probes = 0; probes < 2; probes++) {
    const { failure, samples } = await probe.probe();
    expect(failure && failureText(failure)).toBe(said);
    expect(samples).toContainEqual({ name: 'redis_up', value: 0 });
  }
  service.failWith(null);
  expect(await probe.probe()).toMatchObject({ isUp: true, role: 'primary' });
});

test.each(["NOPERM this user has no permissions to run the 'info' command", 'ERR Command disallowed', 'ERR not here'])(
  'a server that has always answered INFO with "%s" is up',
  async (error) => {
    await using world = new World();
    const service = await startImitation(world, 'redis-cloud');
    service.failWith(error, /^INFO/);
    const probe = probeOf(world, service, patient);
    expect([await probe.probe(), await probe.probe()]).toMatchObject([{ isUp: true }, { isUp: true }]);
  },
);

test.skipIf(!can('twemproxy'))(`twemproxy is up as long as its server is (${capabilities.twemproxy.how})`, async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { requirepass: password } });
  const port = await startTwemproxy(world, server.port, password);
  const probe = probeOf(world, { port }, { ...patient, renewMs: 0 }, `:${password}@`);
  expect([await probe.probe(), await probe.probe()]).toMatchObject([{ isUp: true }, { isUp: true }]);
  await server.stop();
  expect(await probe.probe()).toMatchObject({ isUp: false, failure: { reason: 'error-reply' } });
});
