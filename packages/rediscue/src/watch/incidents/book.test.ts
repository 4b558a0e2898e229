import { describe, expect, test } from 'vitest';
import type { RootCause } from '../../diagnose/report/contract.ts';
import { isTaken } from '../on-call/acknowledged.ts';
import type { Alert } from '../series/alerts.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { IncidentBook, type Situation } from './book.ts';
import { alert, cause, diagnosis, down, server, situation } from './situations.fixture.ts';

test('the message waits for the diagnosis, and leads with its cause', () => {
  const book = new IncidentBook();
  expect(book.update(situation(12_000, [down])).notices).toEqual([]);
  const { notices } = book.update(
    situation(12_500, [down], { diagnosis: diagnosis(11_000, cause('process/not-running')) }),
  );
  expect(notices).toMatchObject([
    { event: 'opened', headline: 'It is process/not-running.', cause: 'process/not-running', group: 'cache' },
  ]);
  expect(notices[0]?.symptom).toContain('cache');
});

test('the message waits for the measurement of who is behind it, which is asked for only once', () => {
  const answers = [
    { who: null, isWaiting: true },
    { who: 'KEYS from turn-relay.', isWaiting: false },
  ];
  const book = new IncidentBook({ who: () => answers.shift() ?? { who: 'Somebody else.', isWaiting: false } });
  const busy = alert('processor-full', { group: 'cache', instance: 'cache:6379' }, { wake: 'ticket' });
  expect(book.update(situation(12_000, [busy])).notices).toEqual([]);
  expect(book.update(situation(13_000, [busy])).notices).toMatchObject([
    { event: 'opened', details: ['KEYS from turn-relay.'] },
  ]);
  book.update(situation(14_000, [busy]));
  expect(book.open).toMatchObject([{ details: { who: 'KEYS from turn-relay.' } }]);
});

test('it does not wait for ever, and an old diagnosis names no cause', () => {
  const book = new IncidentBook();
  const old = diagnosis(1_000, cause('memory/near-limit'));
  expect(book.update(situation(12_000, [down], { diagnosis: old })).notices).toEqual([]);
  const { notices } = book.update(situation(20_000, [down], { diagnosis: old }));
  expect(notices).toMatchObject([{ event: 'opened', rule: 'unavailable', symptom: null }]);
});

test('it waits longer for a diagnosis that could only begin after another one', () => {
  const earlier = { diagnosis: diagnosis(9_500), isDiagnosing: true };
  const causesAt = (book: IncidentBook, at: number, more: Partial<Situation>) =>
    book.update(situation(at, [down], { ...earlier, ...more })).notices.map((notice) => notice.cause);
  const book = new IncidentBook();
  expect(causesAt(book, 17_000, {})).toEqual([]);
  const next = diagnosis(14_500, cause('process/unresponsive'));
  expect(causesAt(book, 19_500, { diagnosis: next })).toEqual(['process/unresponsive']);
  // Not for one that hangs, and not after one that found nothing.
  expect(causesAt(new IncidentBook(), 25_000, {})).toHaveLength(1);
  expect(causesAt(new IncidentBook(), 16_000, { diagnosis: diagnosis(11_000) })).toHaveLength(1);
});

test('an incident sends one message, and another when it is over', () => {
  const book = new IncidentBook();
  const seen = diagnosis(11_000, cause('process/not-running'));
  const events = [12_000, 13_000, 14_000, 15_000].flatMap((at) =>
    book.update(situation(at, at < 15_000 ? [down] : [], { diagnosis: seen })).notices.map(({ event }) => event),
  );
  expect(events).toEqual(['opened', 'resolved']);
  expect(book.open).toEqual([]);
});

describe('what refuses writes', () => {
  test.each([
    ['writes-refused', 'memory/full-noeviction'],
    ['memory-full', 'memory/full-noeviction'],
    ['writes-need-replicas', 'replication/not-enough-replicas'],
  ])('%s is not over while a diagnosis finds %s', (rule, code) => {
    const book = new IncidentBook();
    const refused = alert(rule, { group: 'cache', instance: 'cache:6379' });
    const before = diagnosis(11_000, cause(code));
    const eventsAt = (at: number, alerts: Alert[], seen = before) => {
      const { notices, isWaiting } = book.update(situation(at, alerts, { diagnosis: seen }));
      return { events: notices.map(({ event }) => event), isWaiting };
    };
    expect(eventsAt(12_000, [refused])).toEqual({ events: ['opened'], isWaiting: false });
    expect(eventsAt(30_000, [])).toEqual({ events: [], isWaiting: true });
    expect(eventsAt(33_000, [], diagnosis(32_000, cause(code)))).toEqual({ events: [], isWaiting: false });
    expect(book.open).toHaveLength(1);
    expect(eventsAt(93_000, [], diagnosis(92_000, cause('memory/near-limit', 'warning')))).toEqual({
      events: ['resolved'],
      isWaiting: false,
    });
  });

  test('it is not over by a diagnosis that began too early, or got no answer from the server', () => {
    const full = alert('memory-full', { group: 'cache', instance: 'cache:6379' });
    const opened = () => {
      const book = new IncidentBook();
      book.update(situation(12_000, [full], { diagnosis: diagnosis(11_000, cause('memory/full-noeviction')) }));
      return (at: number, seen: Situation['diagnosis']) => book.update(situation(at, [], { diagnosis: seen }));
    };
    const unanswered = (at: number) => ({ at, report: { ...diagnosis(at).report, evidence: [] } });
    expect(opened()(13_000, diagnosis(11_500))).toMatchObject({ notices: [], isWaiting: true });
    expect(opened()(19_000, unanswered(14_000))).toMatchObject({ notices: [], isWaiting: false });
    expect(opened()(19_000, diagnosis(14_000)).notices).toMatchObject([{ event: 'resolved' }]);
    // Some servers answer only the probes.
    expect(opened()(900_000, unanswered(890_000)).notices).toMatchObject([{ event: 'resolved' }]);
  });
});

test('what comes and goes all the time is one incident, and over when it has stayed away', () => {
  const book = new IncidentBook();
  const minuteMs = 60_000;
  const events: string[] = [];
  for (let minute = 0; minute < 60; minute += 0.5) {
    const at = minute * minuteMs + 20_000;
    const isDown = minute < 30 && Number.isInteger(minute);
    const seen = diagnosis(at, ...(isDown ? [cause('process/not-running')] : []));
    const alerts = isDown ? [{ ...down, since: at }] : [];
    for (const { event } of book.update(situation(at, alerts, { diagnosis: seen })).notices)
      events.push(`${event} ${minute}`);
  }
  expect(events).toEqual(['opened 0', 'resolved 0.5', 'opened 1', 'resolved 1.5', 'opened 2', 'resolved 39']);
});

test('servers of one group that share a fault are one incident', () => {
  const labels = (port: number) => ({ group: 'cache', host: 'db-1', instance: `cache:${port}` });
  const full = [1, 2, 3].map((port) =>
    alert('memory-near-limit', labels(port), { wake: 'ticket', severity: 'warning', value: 0.93 }),
  );
  const { notices } = new IncidentBook().update(situation(12_000, full));
  expect(notices).toHaveLength(1);
  expect(notices[0]).toMatchObject({ value: '93 %', affected: ['cache:1', 'cache:2', 'cache:3'] });
});

test('a dead machine names everything that ran there', () => {
  const planned = Array.from({ length: 30 }, (_, index) => server(`app-${index}`));
  const dead = alert('host-down', { host: 'db-1' }, { value: 0 });
  const others = planned.map(({ subject }) =>
    alert('unavailable', { group: subject.group }, { explainedBy: dead.key }),
  );
  const book = new IncidentBook();
  const { notices } = book.update(situation(20_000, [dead, ...others], { planned }));
  expect(notices).toHaveLength(1);
  expect(notices[0]?.headline).toContain('db-1');
  expect(notices[0]?.affected).toHaveLength(30);
  expect(notices[0]?.groups).toEqual(planned.map(({ subject }) => subject.group));
  expect(book.update(situation(90_000, [], { planned })).notices).toMatchObject([
    { event: 'resolved', subject: 'db-1' },
  ]);
});

test('what one diagnosis alone finds is no incident; what stays is a ticket', () => {
  const book = new IncidentBook();
  const fault = cause('persistence/not-saving', 'error');
  const at = (time: number, ...causes: RootCause[]) =>
    book.update(situation(time, [], { diagnosis: diagnosis(time, ...causes) })).notices;
  expect(at(60_000, fault)).toEqual([]);
  expect(at(120_000)).toEqual([]);
  expect(at(180_000, fault)).toEqual([]);
  expect(at(240_000, fault)).toMatchObject([{ event: 'opened', wake: 'ticket', since: 180_000 }]);
  expect(at(300_000)).toEqual([]);
  expect(at(360_000)).toMatchObject([{ event: 'resolved' }]);
});

test('what a diagnosis finds on several servers is one incident until the last one is healthy', () => {
  const book = new IncidentBook();
  const [one, other] = ['cache:1', 'cache:2'].map((subject) => ({
    ...cause('persistence/not-saving', 'error'),
    key: `persistence/not-saving | ${subject}`,
    summary: `${subject} does not save.`,
  })) as [RootCause, RootCause];
  const events = (at: number, ...causes: RootCause[]) =>
    book
      .update(situation(at, [], { diagnosis: diagnosis(at, ...causes) }))
      .notices.map(({ event, headline }) => `${event}: ${headline}`);
  expect([...events(60_000, one, other), ...events(120_000, one, other)]).toEqual(['opened: cache:1 does not save.']);
  expect([180_000, 240_000, 300_000].flatMap((at) => events(at, other))).toEqual([]);
  expect(book.open).toHaveLength(1);
  expect([...events(360_000), ...events(420_000)]).toHaveLength(1);
});

test('faults that only a diagnosis can check send a message, too', () => {
  const book = new IncidentBook();
  const elsewhere = { ...cause('network/name-not-found'), target: 'redis://redis:6379/0' };
  const ofNone = { ...cause('config/unparsable-file', 'error'), target: null };
  const notices = [0, 60_000].flatMap(
    (at) => book.update(situation(at, [], { diagnosis: diagnosis(at, elsewhere, ofNone) })).notices,
  );
  expect(notices).toMatchObject([
    { event: 'opened', wake: 'page', subject: 'redis://redis:6379/0', headline: 'It is network/name-not-found.' },
    { event: 'opened', wake: 'ticket', subject: 'this project' },
  ]);
  const over = [120_000, 180_000].flatMap((at) => book.update(situation(at, [], { diagnosis: diagnosis(at) })).notices);
  expect(over.map(({ event }) => event)).toEqual(['resolved', 'resolved']);
});

test('a page is repeated until somebody acknowledges it', () => {
  const book = new IncidentBook();
  const hour = 3_600_000;
  const events = (at: number) => book.update(situation(at, [down])).notices.map(({ event }) => event);
  expect(events(20_000)).toEqual(['opened']);
  expect(events(3 * hour)).toEqual([]);
  expect(events(5 * hour)).toEqual(['reminder']);
  const [incident] = book.open;
  expect(book.acknowledge(incident?.id ?? '', 5 * hour)).toMatchObject({ acknowledged: 5 * hour });
  expect(events(20 * hour)).toEqual([]);
});

test('what a person acknowledged counts once, also after a restart', () => {
  const first = new IncidentBook();
  first.update(situation(20_000, [down]));
  const [incident] = first.open as [Incident];
  expect(isTaken(incident, 30_000)).toBe(false);
  const acknowledged = first.acknowledge(incident.id, 31_000) as Incident;
  expect(isTaken(acknowledged, 30_000)).toBe(true);
  first.reopen(acknowledged);
  const second = new IncidentBook({ open: first.open });
  second.update(situation(40_000, [down]));
  const [reopened] = second.open as [Incident];
  expect(reopened.acknowledged).toBeNull();
  expect([30_000, 41_000].map((at) => isTaken(reopened, at))).toEqual([true, false]);
});

test('after a restart, an open incident sends no second message', () => {
  const first = new IncidentBook();
  first.update(situation(20_000, [down]));
  const second = new IncidentBook({ open: first.open });
  // Nothing has been judged yet.
  expect(second.update({ ...situation(30_000, []), alerts: { at: 0, alerts: [] } }).notices).toEqual([]);
  expect(second.update(situation(31_000, [down])).notices).toEqual([]);
  expect(second.update(situation(32_000, [])).notices).toMatchObject([{ event: 'resolved' }]);
});

describe('a fault that others belong to', () => {
  const full = alert(
    'memory-near-limit',
    { group: 'cache', host: 'db-1', instance: 'cache:6379' },
    { wake: 'ticket', severity: 'warning', value: 0.93 },
  );

  test('memory that was nearly full and is full got worse, once', () => {
    const book = new IncidentBook();
    const seen = diagnosis(19_000, cause('memory/full-noeviction'));
    const events = (at: number, ...alerts: Alert[]) =>
      book
        .update(situation(at, alerts, { diagnosis: alerts.length > 0 ? seen : diagnosis(at) }))
        .notices.map(({ event, headline }) => `${event}: ${headline}`);
    expect(events(12_000, full)).toEqual(['opened: The memory of cache:6379 is 93 % full. At 100 %, writes fail.']);
    const now = { ...full, rule: 'memory-full', wake: 'page', severity: 'critical', since: 20_000 } as const;
    expect(events(22_000, full, now)).toEqual(['worse: It is memory/full-noeviction.']);
    expect([...events(23_000, full), ...events(24_000, full, now)]).toEqual([]);
    expect(events(25_000)).toEqual(['resolved: It is memory/full-noeviction.']);
  });

  test('an incident that a dead server hides is not over, and sends no second message', () => {
    const book = new IncidentBook();
    const events = (at: number, ...alerts: Alert[]) =>
      book.update(situation(at, alerts)).notices.map(({ event, rule }) => `${event} ${rule}`);
    expect(events(12_000, full)).toEqual(['opened memory-near-limit']);
    expect(events(20_000, down, { ...full, explainedBy: down.key })).toEqual(['opened unavailable']);
    expect(events(30_000, full)).toEqual(['resolved unavailable']);
    expect(events(40_000)).toEqual(['resolved memory-near-limit']);
  });

  test('nor is what diagnoses found before', () => {
    const book = new IncidentBook();
    const fault = cause('persistence/not-saving', 'error');
    const events = (at: number, alerts: Alert[], ...causes: RootCause[]) =>
      book.update(situation(at, alerts, { diagnosis: diagnosis(at, ...causes) })).notices.map(({ event }) => event);
    expect([...events(60_000, [], fault), ...events(120_000, [], fault)]).toEqual(['opened']);
    const dead = cause('process/not-running');
    expect([...events(180_000, [down], dead), ...events(240_000, [down], dead)]).toEqual(['opened']);
    // The last diagnosis still knows the dead server.
    expect(book.update(situation(241_000, [], { diagnosis: diagnosis(240_000, dead) })).notices).toHaveLength(1);
    expect([...events(300_000, [], fault), ...events(360_000, [], fault)]).toEqual([]);
  });

  test('an alert goes on with what a diagnosis found earlier', () => {
    const book = new IncidentBook();
    const near = cause('memory/near-limit', 'error');
    const events = (at: number, ...alerts: Alert[]) =>
      book.update(situation(at, alerts, { diagnosis: diagnosis(at, near) })).notices.map(({ event }) => event);
    expect([...events(60_000), ...events(120_000), ...events(180_000, full)]).toEqual(['opened']);
    expect(book.open).toHaveLength(1);
  });

  test('so does one that only says that the server is away', () => {
    const book = new IncidentBook();
    const dead = cause('network/nothing-listening', 'critical');
    const events = (at: number, ...alerts: Alert[]) =>
      book.update(situation(at, alerts, { diagnosis: diagnosis(at, dead) })).notices.map(({ event }) => event);
    expect([...events(60_000), ...events(120_000)]).toEqual(['opened']);
    // The diagnosis is older than the alert.
    book.update(situation(180_000, [down], { diagnosis: diagnosis(120_000, dead) }));
    expect(book.open).toMatchObject([{ cause: 'network/nothing-listening', wake: 'page' }]);
  });

  test('refused logins send no message of their own once a diagnosis has found the wrong password', () => {
    const book = new IncidentBook();
    const refused = alert('logins-refused', { group: 'cache', instance: 'cache:6379' }, { wake: 'ticket', value: 9 });
    const causesOf = (at: number, ...causes: RootCause[]) =>
      book.update(situation(at, [refused], { diagnosis: diagnosis(at, ...causes) })).notices.map(({ cause }) => cause);
    const wrong = cause('auth/password-wrong');
    expect([...causesOf(60_000, wrong), ...causesOf(120_000, wrong)]).toEqual(['auth/password-wrong']);
    expect([...causesOf(180_000), ...causesOf(240_000)]).toEqual(['auth/password-wrong']);
    expect(new IncidentBook().update(situation(240_000, [refused])).notices).toHaveLength(1);
  });
});

test('a restart does not repeat a reminder', () => {
  const book = new IncidentBook();
  const later = 5 * 3_600_000;
  const stored = [20_000, later].flatMap((at) => book.update(situation(at, [down])).incidents);
  expect(new IncidentBook({ open: stored }).update(situation(later + 60_000, [down])).notices).toEqual([]);
});

test('a certificate that has expired has no negative time left', () => {
  const expired = alert('certificate-ends', { group: 'cache' }, { value: -86_400, wake: 'ticket' });
  expect(new IncidentBook().update(situation(20_000, [expired])).notices[0]?.value).toBe('0 ms');
});
