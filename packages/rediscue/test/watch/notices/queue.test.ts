import { describe, expect, it } from 'vitest';
import { memoryJournal } from '../../../src/watch/notices/journal.ts';
import { down, hourMs, minuteMs, secondMs, start, TestChannel, wrongKey } from './test-channel.ts';
import { TestClock } from './test-clock.ts';

it('tells each event once, in order, to who takes it', async () => {
  const clock = new TestClock();
  const [chat, pager] = [new TestChannel('chat'), new TestChannel('pager', { wake: ['page'] })];
  const { tell } = start(clock, [chat, pager]);
  tell({ wake: 'ticket' });
  await clock.pass(secondMs);
  tell({ wake: 'ticket' });
  tell({ wake: 'log', incident: 'inc-2' });
  tell({ event: 'worse', wake: 'page' });
  await clock.pass(secondMs);
  tell({ event: 'resolved', wake: 'page' });
  tell({ event: 'resolved', wake: 'page' });
  await clock.pass(secondMs);
  expect(chat.got).toEqual(['opened inc-1', 'worse inc-1', 'resolved inc-1']);
  // It hears of the incident only now.
  expect(pager.got).toEqual(['opened inc-1', 'resolved inc-1']);
});

it('tells that it got worse after the clock was set back', async () => {
  const clock = new TestClock();
  const chat = new TestChannel('chat');
  const { tell } = start(clock, [chat]);
  tell({ wake: 'ticket', severity: 'warning' });
  await clock.pass(secondMs);
  const at = clock.now() - hourMs;
  tell({ event: 'worse', severity: 'critical', wake: 'ticket', at });
  await clock.pass(secondMs);
  tell({ event: 'worse', severity: 'critical', wake: 'ticket', at });
  tell({ event: 'worse', wake: 'page', at });
  await clock.pass(secondMs);
  expect(chat.got).toEqual(['opened inc-1', 'worse inc-1', 'worse inc-1']);
});

it('tells again of an incident that opens again', async () => {
  const clock = new TestClock();
  const chat = new TestChannel('chat');
  const { tell } = start(clock, [chat]);
  for (const event of ['opened', 'resolved', 'opened', 'resolved'] as const) {
    tell({ event });
    await clock.pass(minuteMs);
  }
  expect(chat.got).toEqual(['opened inc-1', 'resolved inc-1', 'opened inc-1', 'resolved inc-1']);
});

it('keeps to the pace of a service, pages first', async () => {
  const clock = new TestClock();
  const chat = new TestChannel('chat', { limits: { everyMs: secondMs } });
  const { tell } = start(clock, [chat]);
  for (const incident of ['a', 'b', 'c']) tell({ incident, wake: 'ticket' });
  tell({ incident: 'urgent' });
  await clock.pass(minuteMs);
  expect(chat.got).toEqual(['opened a', 'opened urgent', 'opened b', 'opened c']);
  expect(chat.tries.map((at) => at - (chat.tries[0] ?? 0))).toEqual([0, 1_000, 2_000, 3_000]);
});

it('leaves out the least important when too many come at once, and says so', async () => {
  const clock = new TestClock();
  const chat = new TestChannel('chat', { limits: { everyMs: secondMs } });
  const { tell, notices } = start(clock, [chat]);
  for (let index = 0; index < 2_000; index += 1)
    tell({ incident: `t${index}`, wake: index % 20 === 0 ? 'page' : 'ticket' });
  expect(notices.status()[0]?.waiting).toBeLessThanOrEqual(201);
  await clock.pass(hourMs);
  expect(chat.got.filter((text) => /^opened t\d*[02468]0$/.test(text) || text === 'opened t0')).toHaveLength(100);
  expect(chat.got.join('\n')).toMatch(/1[78]\d\d more messages were left out, as too many came at once\./);
});

it('sends after a restart what was waiting, and nothing twice', async () => {
  const clock = new TestClock();
  const journal = memoryJournal();
  const chat = new TestChannel('chat');
  const before = start(clock, [chat], { journal });
  before.tell({ incident: 'a' });
  await clock.pass(secondMs);
  chat.failure = down;
  before.tell({ incident: 'b' });
  await clock.pass(secondMs / 2);
  // As after kill -9: nobody stops it.
  const next = new TestClock('2026-12-21T12:01:00Z');
  chat.failure = null;
  const after = start(next, [chat], { journal });
  after.tell({ incident: 'a' });
  after.tell({ incident: 'b' });
  await next.pass(secondMs);
  expect(chat.got).toEqual(['opened a', 'opened b']);
});

it('gives to the other channels what waited for one that is gone', async () => {
  const clock = new TestClock();
  const journal = memoryJournal();
  const old = new TestChannel('old');
  old.failure = down;
  start(clock, [old], { journal }).tell();
  await clock.pass(0);
  const chat = new TestChannel('chat');
  start(clock, [chat], { journal });
  await clock.pass(0);
  expect(chat.got).toEqual(['opened inc-1']);
});

it('gives a page that waited to who takes pages after the settings changed', async () => {
  const clock = new TestClock();
  const journal = memoryJournal();
  const old = new TestChannel('slack', { wake: ['page'] });
  old.failure = down;
  start(clock, [old], { journal }).tell();
  await clock.pass(0);
  // Without a name of its own, `slack 2` is called `slack` once the first one is removed.
  const pager = new TestChannel('pager', { wake: ['page'] });
  start(clock, [new TestChannel('slack', { wake: ['ticket'] }), pager], { journal });
  await clock.pass(0);
  expect(pager.got).toEqual(['opened inc-1']);
});

it('goes on when nothing can be saved', async () => {
  const clock = new TestClock();
  const chat = new TestChannel('chat');
  const save = () => {
    throw new Error('ENOSPC');
  };
  start(clock, [chat], { journal: { load: () => [], save } }).tell();
  await clock.pass(secondMs);
  expect(chat.got).toEqual(['opened inc-1']);
});

it('repeats what is open to a service that takes silence for its end', async () => {
  const clock = new TestClock();
  const journal = memoryJournal();
  const alerts = new TestChannel('alerts', { repeatMs: minuteMs, incidentsOnly: true });
  const { tell, notices } = start(clock, [alerts], { journal });
  tell();
  await clock.pass(3.5 * minuteMs);
  expect(alerts.got).toEqual(Array(4).fill('opened inc-1'));
  await notices.stop();
  const later = new TestClock('2026-12-21T13:00:00Z');
  const again = start(later, [alerts], { journal });
  await later.pass(0);
  expect(alerts.got).toHaveLength(5);
  again.tell({ event: 'resolved' });
  await later.pass(hourMs);
  expect(alerts.got.slice(5)).toEqual(['resolved inc-1']);
});

it('waits until all was tried', async () => {
  const [chat, mail] = [new TestChannel('chat'), new TestChannel('mail')];
  mail.failure = down;
  const { tell, notices } = start(new TestClock(), [chat, mail]);
  tell();
  await notices.settled();
  expect([chat.got, mail.tries.length]).toEqual([['opened inc-1'], 1]);
});

describe('quiet hours', () => {
  const quietHours = { from: '22:00', to: '07:00', timeZone: 'Europe/Berlin' };

  it('hold back tickets, and no pages', async () => {
    const clock = new TestClock('2026-12-21T22:00:00Z');
    const chat = new TestChannel('chat');
    const { tell } = start(clock, [chat], { quietHours });
    tell({ incident: 'ticket', wake: 'ticket' });
    tell({ incident: 'over', wake: 'ticket' });
    tell({ incident: 'page' });
    await clock.pass(minuteMs);
    tell({ incident: 'over', wake: 'ticket', event: 'resolved' });
    await clock.pass(7 * hourMs + 58 * minuteMs);
    expect(chat.got).toEqual(['opened page']);
    await clock.pass(minuteMs);
    expect(chat.got).toEqual(['opened page', 'opened ticket', 'resolved over']);
  });
});

describe('silences', () => {
  const silences = [{ group: 'cac*', until: '2026-12-21T13:00' }];

  it('hide what they match until they end', async () => {
    const clock = new TestClock();
    const chat = new TestChannel('chat');
    const { tell } = start(clock, [chat], { silences });
    tell();
    tell({ incident: 'over' });
    tell({ incident: 'other', group: 'jobs' });
    await clock.pass(minuteMs);
    tell({ incident: 'over', event: 'resolved' });
    await clock.pass(58 * minuteMs);
    expect(chat.got).toEqual(['opened other']);
    await clock.pass(2 * minuteMs);
    expect(chat.got).toEqual(['opened other', 'opened inc-1']);
  });

  it('hide a dead machine where they match all that it hits', async () => {
    const clock = new TestClock();
    const chat = new TestChannel('chat');
    const { tell } = start(clock, [chat], { silences });
    tell({ incident: 'db-1', group: null, groups: ['cache', 'cache-2'] });
    tell({ incident: 'db-2', group: null, groups: ['cache', 'jobs'] });
    await clock.pass(minuteMs);
    expect(chat.got).toEqual(['opened db-2']);
  });

  it('do not hide the end of what was told before', async () => {
    const clock = new TestClock('2026-12-21T10:59:00Z');
    const chat = new TestChannel('chat');
    const later = [
      { subject: 'cache.internal:6379', from: '2026-12-21T11:00Z', until: '2026-12-21' },
      { ...silences[0], from: '2026-12-21T11:00', until: '2026-12-22' },
    ];
    const { tell } = start(clock, [chat], { silences: later });
    tell();
    await clock.pass(2 * minuteMs);
    tell({ event: 'resolved' });
    await clock.pass(minuteMs);
    expect(chat.got).toEqual(['opened inc-1', 'resolved inc-1']);
  });
});

it('stays small in two weeks of alerts and failures', async () => {
  const clock = new TestClock();
  const chat = new TestChannel('chat');
  const journal = memoryJournal();
  const { tell } = start(clock, [chat, new TestChannel('mail')], { journal });
  for (let ten = 0; ten < 14 * 24 * 6; ten += 1) {
    chat.failure = ten % 100 < 5 ? down : null;
    tell({ incident: `i${ten}` });
    await clock.pass(5 * minuteMs);
    tell({ incident: `i${ten}`, event: 'resolved' });
    await clock.pass(5 * minuteMs);
  }
  expect(journal.load().length).toBeLessThan(100);
  expect(chat.got.length).toBeLessThan(14 * 24 * 6 * 2 + 50);
});

describe('a service that takes silence for the end', () => {
  async function opened() {
    const clock = new TestClock('2026-12-21T21:59Z');
    const channel = new TestChannel('alertmanager', { repeatMs: minuteMs });
    const started = start(clock, [channel], { quietHours: { from: '22:00', to: '23:00', timeZone: 'UTC' } });
    started.tell({ wake: 'ticket', severity: 'warning' });
    await clock.pass(secondMs);
    return { clock, channel, ...started };
  }

  it('gets its repetitions while a newer message is held back', async () => {
    const { clock, channel, tell } = await opened();
    await clock.pass(minuteMs);
    tell({ event: 'worse', wake: 'ticket' });
    await clock.pass(10 * minuteMs);
    expect(channel.got).toEqual(Array(12).fill('opened inc-1'));
    await clock.pass(hourMs);
    expect(channel.got.at(-1)).toBe('worse inc-1');
  });

  it('gets none after it has refused the end', async () => {
    const { clock, channel, tell, notices } = await opened();
    channel.failure = wrongKey;
    tell({ event: 'resolved', wake: 'ticket' });
    await clock.pass(secondMs);
    expect.soft(notices.status()[0]?.lastSentAt).toBe(channel.tries[0]);
    channel.failure = null;
    await clock.pass(10 * minuteMs);
    expect(channel.got).toEqual(['opened inc-1']);
  });
});
