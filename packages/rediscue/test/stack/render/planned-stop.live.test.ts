import { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { BareStack, type Member } from './bare.ts';

let world: World;
let stack: BareStack;
let first: Member;
let second: Member;
let third: Member;

beforeEach(async () => {
  world = new World();
  // On a busy machine, the Sentinels must not start a failover of their own.
  stack = await (await BareStack.render(world, { profile: 'patient' })).start();
  [first, second, third] = stack.nodes as [Member, Member, Member];
  await eventually('it takes writes', () => first.ask('app', 'SET order paid') === 'OK');
});
afterEach(() => world.end());

const named = () =>
  stack.sentinels.map((each) => each.ask('app', 'SENTINEL GET-MASTER-ADDR-BY-NAME primary').replace('\n', ':'));

test('a primary hands over before it stops, loses no write, and returns as a replica', async () => {
  const login = { username: 'app', password: stack.password('app') };
  const client = new Redis({ port: first.port, host: '127.0.0.1', ...login, retryStrategy: null });
  onTestFinished(() => client.disconnect());
  let acknowledged = await client.incr('count');
  // It knows nothing of Sentinels, and writes for as long as the old primary lets it.
  const writing = (async () => {
    for (;;) acknowledged = await client.incr('count');
  })().catch(() => {});
  expect(await first.stop()).toBe(0);
  await writing;
  expect(second.ask('app', 'GET count')).toBe(String(acknowledged));
  expect(second.ask('app', 'SET next paid')).toBe('OK');
  await eventually('all Sentinels name it', () => named().every((address) => address === second.address));
  await first.start();
  await first.says(`Starting as a replica of ${second.address}.`);

  // All at once, as when the machine shuts down: none waits for another until its time is over.
  await first.ready();
  expect(await Promise.all(stack.nodes.map((node) => node.stop()))).toEqual([0, 0, 0]);
  expect(stack.nodes.map(({ log }) => log).join()).not.toContain('Stopping, although');
  await Promise.all(stack.nodes.map((node) => node.start()));
  await eventually('one primary has all writes', () => {
    expect(stack.primaries().map((node) => node.ask('app', 'GET next'))).toEqual(['paid']);
    return true;
  });
});

test('no server leaves while writes depend on it, and a replica that is behind gets no role', async () => {
  await third.crash();
  const stopped = second.stop();
  await second.says('would refuse writes without this replica');
  expect(first.ask('app', 'SET next paid')).toBe('OK');
  await third.start();
  expect(await stopped).toBe(0);

  const handedOver = first.stop();
  await first.says('too few replicas are in sync');
  // It stays connected, but applies no more writes.
  third.ask('admin', 'CLIENT PAUSE 600000 WRITE');
  expect(first.ask('app', `SET large ${'x'.repeat(2 * 1024 ** 2)}`)).toBe('OK');
  expect(() => third.probe()).toThrow('bytes behind its primary');
  third.ask('admin', 'CLIENT UNPAUSE');
  await third.ready();
  await second.start();
  expect(await handedOver).toBe(0);

  await first.start();
  await first.ready();
  const [primary] = stack.primaries() as [Member];
  first.ask('admin', 'CLIENT PAUSE 600000 WRITE');
  await eventually('it takes writes', () => primary.ask('app', 'SET last paid') === 'OK');
  void primary.stop();
  const other = primary === second ? third : second;
  await primary.says(`${other.address} is the primary now.`);
  expect(other.ask('app', 'GET last')).toBe('paid');
});

test('a primary that returns takes no write until the Sentinels have reached it, and none during a failover', async () => {
  const setAll = (setting: string) =>
    stack.sentinels.map((each) => each.ask('admin', `SENTINEL SET primary ${setting}`));
  setAll('down-after-milliseconds 600000 auth-pass wrong');
  await first.crash();
  await first.start();
  await Promise.all([second.ready(), third.ready()]);
  expect(first.ask('app', 'SET next paid')).toContain('NOREPLICAS');
  setAll(`auth-pass ${stack.password('sentinel')}`);
  await eventually('it takes writes', () => first.ask('app', 'SET next paid') === 'OK');

  // The third server doesn't follow, which keeps the failover open.
  third.ask('admin', 'CONFIG SET replica-priority 0\nACL SETUSER sentinel -slaveof -replicaof');
  const [leader] = stack.sentinels as [Member];
  await eventually('the Sentinel knows', () =>
    /slave-priority\n0/.test(leader.ask('admin', 'SENTINEL REPLICAS primary')),
  );
  await first.crash();
  await eventually('a failover starts', () => leader.ask('admin', 'SENTINEL FAILOVER primary') === 'OK');
  await first.start();
  await first.says(`Starting as a replica of ${second.address}.`);
  expect(first.ask('app', 'SET lost 1')).toContain('READONLY');
});
