import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  type Server,
  startReplicated,
  startSentinels,
  World,
} from '../../../../testbed/index.ts';
import { Site } from '../watch/site.ts';
import { Emergency } from './emergency.ts';

let site: Site;
let world: World;
beforeAll(() => {
  site = new Site(new World());
});
afterAll(() => site.world.end());
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const at = ({ port }: Server): string => `${site.network.inside}:${port}`;
const urlOf = ({ port }: Server): string => site.url(port, site.network.inside);
const project = (url: string) =>
  new Emergency(site.world, site.network.exec, { REDIS_URL: url }, `${world.folder}/app`);
/** A failover closes connections. */
const ask = async (server: Server, command: string, ...words: string[]): Promise<string> =>
  (await eventually('it answers', async () => [String(await server.call(command, ...words))]))[0] ?? '';

/** All replicas become writable, and the first one loses its keys. */
async function flushFirst(primary: Server, replicas: readonly Server[]): Promise<void> {
  await primary.call('MSET', ...Array.from({ length: 500 }, (_, n) => [`order:${n}`, '1']).flat());
  for (const replica of replicas) {
    await eventually('it has the keys', async () => (await ask(replica, 'DBSIZE')) === '500');
    await replica.call('CONFIG', 'SET', 'replica-read-only', 'no');
  }
  await replicas[0]?.call('FLUSHALL');
}

test('a replica that lacks keys is only promoted if the user accepts the loss', async () => {
  const { primary, replicas } = await startReplicated(world, { primary: site.options(), replica: site.options() });
  await flushFirst(primary, replicas);
  const app = project(urlOf(primary));
  expect(await app.refusal('promote-replica')).toMatch(/only 0 of its primary's 500 keys.*accept-data-loss=yes/s);
  expect(await ask(primary, 'ROLE')).toMatch(/^master/);
  await app.run('promote-replica', '--set', 'accept-data-loss=yes');
  expect(await ask(replicas[0] as Server, 'ROLE')).toMatch(/^master/);
});

test('another replica is chosen, although it is writable', async () => {
  const options = { replicas: 2, primary: site.options(), replica: site.options() };
  const { primary, replicas } = await startReplicated(world, options);
  const [flushed, whole] = replicas as [Server, Server];
  await flushFirst(primary, replicas);
  const app = project(urlOf(primary));
  expect(await app.refusal('promote-replica', '--set', `to=${at(flushed)}`)).toContain(`to=${at(whole)}`);
  await app.run('promote-replica');
  expect(await ask(whole, 'ROLE')).toMatch(/^master/);
});

test('Sentinel is made to choose the replica that has all keys', async () => {
  const open = { host: site.network.inside, through: site.network.exec };
  const options = { ...open, config: { bind: '0.0.0.0', 'protected-mode': 'no' } };
  const servers = { primary: options, replica: options, sentinel: options, lines: patientSentinels };
  const group = await startSentinels(world, { sentinels: 1, quorum: 1, replicas: 2, ...servers });
  const [flushed, whole] = group.replicas as [Server, Server];
  await flushFirst(group.primary, group.replicas);
  await flushed.call('CONFIG', 'SET', 'replica-priority', '10');
  await project(group.target()).run('promote-replica');
  expect(await ask(whole, 'ROLE')).toMatch(/^master/);
  expect(await ask(whole, 'CONFIG', 'GET', 'replica-priority')).toContain('100');
});
