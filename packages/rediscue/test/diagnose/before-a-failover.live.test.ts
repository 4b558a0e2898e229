import { expect, test } from 'vitest';
import { eventually, startReplicated, startSentinels, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue } from '../run.ts';

async function findSummaries(world: World, environment: Record<string, string>, code: string): Promise<string[]> {
  const { stdout } = await rediscue(world, ['diagnose', '--json', '--budget', '30s'], { environment });
  const { rootCauses } = JSON.parse(stdout) as Report;
  return rootCauses.filter((each) => each.code === code).map(({ summary }) => summary);
}

test('a replica gets one failed login, and none if an admin can read the user', async () => {
  await using world = new World();
  const [password, admin] = [world.secret(), world.secret()];
  const server = { config: { requirepass: admin, masterauth: admin }, login: { password: admin } };
  const { primary, replicas } = await startReplicated(world, { primary: server, replica: server });
  const [replica] = replicas;
  await primary.call('ACL', 'SETUSER', 'shop', 'on', `>${password}`, '~*', '+@all', '-@admin');
  const asApp = { REDIS_URL: `redis://shop:${password}@127.0.0.1:${primary.port}` };
  const asAdmin = { ...asApp, REDIS_ADMIN_URL: `redis://:${admin}@127.0.0.1:${primary.port}` };
  const find = (environment: Record<string, string>) =>
    findSummaries(world, environment, 'replication/replica-refuses-app');
  const countRefusals = async () => /WRONGPASS:count=(\d+)/.exec(`${await replica?.call('INFO', 'errorstats')}`)?.[1];

  expect(await find(asAdmin)).toEqual([expect.stringContaining('has no user shop.')]);
  await replica?.call('ACL', 'SETUSER', 'shop', 'on', `>${world.secret()}`, '~*', '+@all');
  expect(await find(asAdmin)).toEqual([expect.stringContaining("refuses your app's password")]);
  expect(await countRefusals()).toBeUndefined();
  expect(await find(asApp)).toEqual([expect.stringContaining('has no user shop, or refuses its password')]);
  expect(await countRefusals()).toBe('1');
  await replica?.call('ACL', 'SETUSER', 'shop', `>${password}`);
  expect(await find(asAdmin)).toEqual([]);
});

test("the Sentinels' rights are checked on a replica with many connections", async () => {
  await using world = new World();
  const password = world.secret();
  const server = { config: { user: [`watcher on >${password} allchannels +@all`] } };
  const lines = { 'sentinel auth-user': 'mymaster watcher', 'sentinel auth-pass': `mymaster ${password}` };
  const group = await startSentinels(world, { primary: server, replica: server, lines });
  const [replica] = group.replicas;
  await eventually('all Sentinels listen', async () =>
    String(await replica?.call('PUBSUB', 'NUMSUB', '__sentinel__:hello')).endsWith(`,${group.sentinels.length}`),
  );
  for (let count = 0; count < 110; count += 1) await replica?.client();
  const find = () => findSummaries(world, { REDIS_URL: group.target() }, 'sentinel/rights-missing');

  expect(await find()).toEqual([]);
  await replica?.call('ACL', 'SETUSER', 'watcher', '-client|kill');
  expect(await find()).toEqual([expect.stringContaining(`may not use CLIENT KILL on 127.0.0.1:${replica?.port}.`)]);
});
