import { expect, test } from 'vitest';
import { startReplicated, World } from '../../../../../testbed/index.ts';
import { alertRules } from '../../diagnose/judge/causes/alerts/index.ts';
import { probeOf } from '../probes/probe.fixture.ts';
import { Series } from './series.ts';
import { Watch } from './simulated.fixture.ts';

test('a primary that is killed is a page at the third failed probe, until its replica takes over', async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world);
  const watch = new Watch(new Series(), Object.values(alertRules).flat());
  const servers = [primary, ...replicas].map((server) => ({
    probe: probeOf(world, server, { limitMs: 10_000 }),
    subject: { kind: 'server', group: 'shop', host: 'one', instance: `127.0.0.1:${server.port}` } as const,
  }));
  // Rounds are a second apart, however long they take.
  let at = Date.now();
  const round = async (): Promise<string[]> => {
    at += 1000;
    for (const { probe, subject } of servers) watch.series.record(subject, at, (await probe.probe()).samples);
    return watch.judge(at).flatMap(({ state, rule }) => (state === 'pending' ? [] : [`${state} ${rule}`]));
  };
  for (let rounds = 0; rounds < 5; rounds++) expect(await round()).toEqual([]);
  await primary.stop('SIGKILL');
  expect([await round(), await round(), await round()]).toEqual([[], [], ['firing unavailable']]);
  for (const replica of replicas) await replica.call('REPLICAOF', 'NO', 'ONE');
  expect([await round(), await round()]).toEqual([['resolved unavailable'], []]);
});
