import { expect, test } from 'vitest';
import { can, eventually, startProxy, startServer, World } from '../../../../../testbed/index.ts';
import { rediscue } from '../../run.ts';

const password = 'announced-0123456789abcdef';
const locked = { config: { requirepass: password, masterauth: password }, login: { password } };
/** As for a user who can see no other process. */
const through = ['unshare', '--pid', '--fork', '--kill-child', '--mount-proc'];

test.runIf(can('namespaces')).each([
  ['directly', true],
  ['through an unknown forwarder', false],
])('an invisible primary is reached %s, and its replica is changed too: %s', async (_, isDirect) => {
  await using world = new World();
  const primary = await startServer(world, {
    ...locked,
    config: { ...locked.config, 'repl-diskless-sync-delay': '0' },
  });
  const replicaof = `127.0.0.1 ${primary.port}`;
  const replica = await startServer(world, { ...locked, config: { ...locked.config, replicaof } });
  await eventually('the replica is online', async () => String(await primary.call('INFO')).includes('state=online'));
  const { port } = isDirect ? primary : await startProxy(world, primary.port);
  const environment = { REDIS_URL: `redis://:${password}@127.0.0.1:${port}` };
  const { status } = await rediscue(world, ['config', 'apply', 'hz=40', '--yes'], { environment, through });
  expect(status === 0).toBe(isDirect);
  expect(String(await replica.call('CONFIG', 'GET', 'hz')).includes('40')).toBe(isDirect);
});
