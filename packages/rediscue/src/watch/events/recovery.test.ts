import { expect, test } from 'vitest';
import { storyOf } from '../history/story.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { asPrimary, asReplica, calls, db, MadeUpGroup } from './events.fixture.ts';
import { outageMsOf } from './story.ts';

async function replicated() {
  const group = new MadeUpGroup();
  const [primary, replica] = [group.add('10.0.0.1', { aof_last_write_status: 'ok' }), group.add('10.0.0.2', asReplica)];
  group.addSentinels(5_000);
  primary.apps = ['web'];
  await group.run(5);
  return { group, primary, replica };
}

async function single() {
  const group = new MadeUpGroup();
  const server = group.add('10.0.0.1');
  server.apps = ['web'];
  await group.run(5);
  return { group, server, incident: () => [...group.stored.values()].find(({ wake }) => wake === 'page') as Incident };
}

test('a primary with a full disk is replaced: one page, which lasts until it can save again', async () => {
  const { group, primary, replica } = await replicated();
  primary.refusal = 'cannot-save';
  primary.set({ aof_last_write_status: 'err' });
  expect(await group.run(6)).toEqual([]);
  replica.set(asPrimary);
  replica.apps = ['web'];
  const headline =
    "The primary 10.0.0.1:6379 couldn't save to its disk, and refused writes. " +
    '10.0.0.2:6379 took over, and writes waited 7 s. No replica is left.';
  expect(await group.run(120)).toEqual([`opened page: ${headline}`]);
  // As a replica, Redis 6 answers PING whatever its disk does.
  primary.refusal = null;
  primary.set({ ...asReplica, master_host: '10.0.0.2' });
  expect(await group.run(120)).toEqual([]);
  primary.set({ aof_last_write_status: 'ok' });
  expect(await group.run(60)).toEqual([`resolved page: ${headline}`]);
});

test('a page about a primary is not resolved by a failover while that server still fails', async () => {
  const { group, primary, replica } = await replicated();
  primary.refusal = 'too-many-clients';
  expect(await group.run(20)).toEqual([expect.stringMatching(/^opened page/)]);
  replica.set(asPrimary);
  expect((await group.run(20)).join()).not.toContain('resolved');
  primary.refusal = null;
  primary.set({ ...asReplica, master_host: '10.0.0.2' });
  expect(await group.run(5)).toContainEqual(expect.stringMatching(/^resolved page/));
});

test('refused logins last until the app has connected again', async () => {
  const { group, server, incident } = await single();
  server.fault = 'password-rejected';
  await group.run(15);
  [server.fault, server.apps] = [null, []];
  expect(await group.run(5)).toEqual([]);
  server.apps = ['web'];
  expect(await group.run(2)).toEqual([expect.stringMatching(/^resolved page/)]);
  expect(outageMsOf(incident())).toBe(20_000);
});

test('an app that keeps its connection has no outage when the password changes', async () => {
  const { group, server, incident } = await single();
  [server.refusal, server.appAgeSeconds] = ['password-rejected', 600];
  await group.run(15);
  server.refusal = null;
  expect(await group.run(2)).toEqual([expect.stringMatching(/^resolved page/)]);
  expect(outageMsOf(incident())).toBeNull();
});

test("a flush is in its incident's timeline once", async () => {
  const { group, server, incident } = await single();
  server.set({ db0: db(3), cmdstat_flushall: calls(1) });
  await group.run(15);
  const story = storyOf({ incident: incident(), events: group.timeline, all: [], hasChannels: true, now: group.now });
  expect(story.timeline.filter(({ says }) => says.includes('FLUSHALL'))).toHaveLength(1);
});
