import { setImmediate as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { SimulatedClock } from '../../../../../bench/watch/weeks/clock.ts';
import { Site } from '../../../../../bench/watch/weeks/site.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { Notice } from '../notices/notice.ts';
import { type FailureReason, failure } from '../probes/failure.ts';
import { serverDocument } from '../server/api/documents.ts';
import type { Store } from '../store/index.ts';
import { Agent } from './agent.ts';
import { unclearOf } from './now.ts';
import type { Reply } from './session-messages.ts';
import { statusOf } from './status.ts';

const address = '10.0.1.1:6379';
const usual = ['redis_up', 'redis_instance_info'].map((name) => ({ name, value: 1 }));
/** Remembers nothing. */
const store = new Proxy({} as Store, { get: () => async () => [] });

/** An agent with one primary. `change` replaces the answer to each diagnosis. */
async function watching(change: (reply: Reply | null) => Reply | null = (reply) => reply, replicas: string[] = []) {
  const tilt = { value: 0 };
  const clock = new SimulatedClock(Date.UTC(2026, 11, 7));
  const site = new Site(clock, usual);
  site.add('shop', address, ...replicas);
  const { network, session } = site.surroundings({});
  const notices: Notice[] = [];
  /** What keeps the agent from probing a server that works. */
  const own = { fault: null as FailureReason | null };
  const agent = new Agent({
    clock,
    store,
    folder: '/srv/shop',
    environment: {},
    targets: [],
    everyMs: null,
    notices: { tell: (notice) => void notices.push(notice) },
    network: {
      ...network,
      probeOf: () => ({
        probe: async () => {
          const result = site.probe(address);
          const samples = [...result.samples, { name: 'redis_sentinel_tilt', ...tilt }];
          return { ...result, samples, ...(own.fault && { isUp: false, failure: failure(own.fault) }) };
        },
        close: () => undefined,
      }),
    },
    session: {
      ...session,
      ask: async (question, limitMs) => {
        const reply = await session.ask(question, limitMs);
        return 'diagnose' in question ? change(reply) : reply;
      },
    },
  });
  let isStarted = false;
  const started = agent.start().finally(() => {
    isStarted = true;
  });
  while (!isStarted) {
    await clock.pass(100);
    await pause();
  }
  await started;
  const pass = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      await clock.pass(1000);
      await pause();
    }
  };
  await pass(5);
  const sent = () => notices.map(({ event, wake, subject }) => `${event} ${wake} ${subject}`);
  return { agent, site, own, tilt, pass, notices, sent };
}

test('a server without a token is unwatched: one ticket, and neither healthy nor down', async () => {
  const { agent, own, pass, notices, sent } = await watching();
  own.fault = 'no-token';
  await pass(300);
  expect(sent()).toEqual(['opened ticket unwatched-no-token']);
  expect(notices[0]?.headline).toContain(`${address} is unwatched`);
  expect(notices[0]?.next).toContain('Log in to the provider again');
  expect([statusOf(agent), unclearOf(agent)?.sentence]).toEqual(['unknown', `${address} is unwatched`]);
  expect([...agent.members].map(serverDocument)).toMatchObject([
    { isUp: null, unwatched: { why: expect.any(String) } },
  ]);
  expect([...agent.measured()]).toEqual([]);
  own.fault = null;
  await pass(120);
  expect([sent().slice(1), statusOf(agent)]).toEqual([['resolved ticket unwatched-no-token'], 'healthy']);
});

test('a server whose password the app may have from another env file is unwatched, and not down', async () => {
  const { agent, own, pass, sent } = await watching();
  const withheld = { name: 'REDIS_PASSWORD', place: { file: '.env', line: 1 }, addressIn: '.env.staging' };
  for (const { planned } of agent.members) planned.target.fact.withheldPassword = withheld;
  own.fault = 'password-missing';
  await pass(45);
  expect([sent(), statusOf(agent)]).toEqual([['opened ticket unwatched-no-password'], 'unknown']);
});

test("probes that the agent was too slow for make a server unwatched, and count as the agent's slowness", async () => {
  const { agent, own, pass, sent } = await watching();
  own.fault = 'not-checked';
  await pass(5);
  expect([statusOf(agent), agent.isBehind]).toEqual(['healthy', false]);
  await pass(120);
  expect([statusOf(agent), agent.isBehind, sent()]).toEqual(['unknown', true, []]);
});

test('without any diagnosis, an outage still pages, and its end is noticed', async () => {
  const { agent, site, pass, sent } = await watching(() => null);
  expect([...agent.members].map(serverDocument)).toMatchObject([{ isUp: true }]);
  expect([statusOf(agent), agent.isBehind]).toEqual(['unknown', true]);
  site.stop(address);
  await pass(20);
  expect(sent()).toEqual(['opened page shop']);
  site.start(address);
  await pass(600);
  expect(sent()).toContain('resolved page shop');
});

test('diagnoses that keep failing are one ticket with the reason', async () => {
  const { pass, notices, sent } = await watching(() => ({ id: 0, error: 'EMFILE: too many open files' }));
  await pass(400);
  expect(sent()).toEqual(['opened ticket diagnoses']);
  expect(notices[0]?.headline).toMatch(/still probes your servers.*EMFILE/);
});

test('a timeout that only the diagnosis saw is not checked, and counts once a probe fails too', async () => {
  const { agent, site, pass, sent } = await watching((reply) => {
    if (reply === null || !('diagnosis' in reply) || reply.diagnosis.kind !== 'done') return reply;
    const report = reply.diagnosis.document;
    const about = { target: `redis://${address}`, subject: address };
    const silent = { ...about, id: 'silent', probe: 'speak', data: { state: 'silent', protocol: null } };
    const cause = {
      ...about,
      key: 'mute',
      code: 'process/unresponsive',
      severity: 'critical',
      summary: 'It is in state S.',
      evidence: [silent.id],
      where: [],
      chain: [],
      remedies: [],
    };
    const changed = { ...report, status: 'down', rootCauses: [cause], evidence: [...report.evidence, silent] };
    return { ...reply, diagnosis: { kind: 'done', document: changed as Report } };
  });
  await pass(300);
  expect(agent.diagnosis?.report).toMatchObject({ rootCauses: [], notChecked: [{ what: address }] });
  expect([sent(), statusOf(agent)]).toEqual([[], 'unknown']);
  site.stop(address, 'no-answer');
  await pass(20);
  expect(agent.diagnosis?.report.rootCauses).toMatchObject([{ code: 'process/unresponsive' }]);
});

test('a diagnosis whose time ended between a primary and its replica is repeated soon', async () => {
  const replica = '10.0.1.2:6379';
  let count = 0;
  const cutFirst = (reply: Reply | null): Reply | null => {
    count += 1;
    if (count > 1 || reply === null || !('diagnosis' in reply) || reply.diagnosis.kind !== 'done') return reply;
    const report = reply.diagnosis.document;
    const data = { state: 'ok', value: { connected_slaves: '1' } };
    const evidence = report.evidence
      .filter(({ subject }) => subject !== replica)
      .map((each) => (each.probe === 'info' ? { ...each, data } : each));
    const notChecked = [{ what: address, why: 'the check took longer than 5 s' }];
    return { ...reply, diagnosis: { kind: 'done', document: { ...report, evidence, notChecked } } };
  };
  const { agent, pass } = await watching(cutFirst, [replica]);
  const watched = () => [...agent.members].map(({ planned }) => planned.subject.instance);
  expect(watched()).toEqual([address]);
  await pass(30);
  expect([watched(), count]).toEqual([[address, replica], 2]);
});

test('a Sentinel that has left TILT is cleared by its next probe, and nobody gets a message', async () => {
  let isInTilt = true;
  const { agent, tilt, pass, sent } = await watching((reply) => {
    if (!isInTilt || reply === null || !('diagnosis' in reply) || reply.diagnosis.kind !== 'done') return reply;
    const cause = {
      key: 'tilt',
      code: 'sentinel/tilt',
      severity: 'error',
      summary: 'A Sentinel has paused failovers.',
      target: `redis://${address}`,
      evidence: [],
      where: [],
      chain: [],
      remedies: [],
    };
    const changed = { ...reply.diagnosis.document, status: 'degraded', rootCauses: [cause] };
    return { ...reply, diagnosis: { kind: 'done', document: changed as Report } };
  });
  tilt.value = 1;
  await pass(35);
  expect(statusOf(agent)).toBe('degraded');
  [isInTilt, tilt.value] = [false, 0];
  await pass(10);
  expect([statusOf(agent), sent()]).toEqual(['healthy', []]);
});
