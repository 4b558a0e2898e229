import { describe, expect, test } from 'vitest';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { foundBy } from '../agent/status.ts';
import type { Alert } from '../series/alerts.ts';
import { IncidentBook, type Situation } from './book.ts';
import type { Diagnosis } from './root-cause.ts';
import { alert, cause, diagnosis, down, server, situation, url } from './situations.fixture.ts';

const planned = [server('cache'), server('cache', 6380)];
const ticket = { wake: 'ticket', severity: 'warning' } as const;
const on = (port: number) => ({ group: 'cache', instance: `cache:${port}` });

/** A book, and what it sends at a time in seconds. */
function pager() {
  const book = new IncidentBook();
  const update = (seconds: number, alerts: Alert[], seen: Diagnosis | null, more: Partial<Situation> = {}) =>
    book.update(situation(seconds * 1000, alerts, { diagnosis: seen, planned, isDiagnosing: true, ...more }));
  const sent = (...args: Parameters<typeof update>) =>
    update(...args).notices.flatMap(({ event, wake, cause: code }) => (wake === 'log' ? [] : `${event} ${code}`));
  return { book, update, sent };
}

const found = (seconds: number, ...causes: RootCause[]) => diagnosis(seconds * 1000, ...causes);

function withFact({ at, report }: Diagnosis, probe: string, data: unknown): Diagnosis {
  const fact = { id: probe, at: new Date(at).toISOString(), probe, subject: 'cache:6379', target: url, data };
  return { at, report: { ...report, evidence: [...report.evidence, fact] } as Report };
}

/** Each entry has its command, its length in ms, and its age in seconds. */
const slowLog = (seconds: number, ...entries: [string, number, number][]) =>
  withFact(found(seconds, { ...cause('latency/slow-command', 'error'), evidence: ['slowlog'] }), 'slowlog', {
    state: 'ok',
    value: { entries: entries.map(([command, ms, ageSeconds]) => ({ command, micros: ms * 1000, ageSeconds })) },
  });

describe('a cause has to explain its symptom', () => {
  const lost = alert('server-down', on(6380), ticket);
  test.each<[string, Alert, Diagnosis, string | null]>([
    ['a short script', down, slowLog(29, ['EVALSHA', 154, 1]), null],
    ['a long command of some minutes ago', down, slowLog(29, ['KEYS', 4000, 200]), null],
    ['a long command just now', down, slowLog(29, ['KEYS', 4000, 1]), 'latency/slow-command'],
    ['a line in the log of an app', down, found(29, cause('app/logged-error')), null],
    ['a weak password', down, found(29, cause('security/weak-password', 'error')), null],
    ['full memory', down, found(29, cause('memory/full-noeviction')), null],
    ['a fault of another server', lost, found(29, cause('persistence/disk-full')), null],
    [
      'a fault of the same server',
      lost,
      found(29, cause('persistence/disk-full'), { ...cause('tls/expired'), key: 'tls/expired | cache:6380' }),
      'tls/expired',
    ],
  ])('%s', (_, symptom, seen, code) => {
    const { notices } = pager().update(30, [symptom], seen);
    const message = notices.find(({ rule }) => rule === symptom.rule);
    expect(message?.cause).toBe(code);
    expect(message?.details).toEqual(code === null ? ["The cause isn't known yet."] : undefined);
  });

  test('what it does not explain gets a message of its own', () => {
    const { sent } = pager();
    const other = cause('persistence/off', 'error');
    expect([30, 90].flatMap((at) => sent(at, [lost], found(at, other)))).toEqual([
      'opened null',
      'opened persistence/off',
    ]);
  });
});

describe('the cause of a message', () => {
  test('is looked for, and sent when it is found later', () => {
    const { sent, update } = pager();
    expect(sent(20, [down], found(19))).toEqual(['opened null']);
    expect([21, 25, 26].map((at) => update(at, [down], found(19)).isWaiting)).toEqual([false, true, false]);
    expect(sent(27, [down], found(26, cause('tls/expired')))).toEqual(['reminder tls/expired']);
    expect(sent(28, [], found(26, cause('tls/expired')))).toEqual(['resolved tls/expired']);
  });

  test('is not swapped at the end', () => {
    const { sent, update } = pager();
    sent(12, [down], found(11, cause('process/not-running')));
    expect([20, 40].flatMap((at) => sent(at, [down], found(at, cause('process/loading'))))).toEqual([]);
    expect(sent(41, [down], slowLog(41, ['EVAL', 2000, 0]))).toEqual([]);
    expect(update(42, [], found(42)).notices).toMatchObject([
      { event: 'resolved', headline: 'It is process/not-running.', cause: 'process/not-running' },
    ]);
  });

  test('is replaced with a message if a second fault lasts', () => {
    const { sent } = pager();
    sent(12, [down], found(11, cause('persistence/disk-full')));
    const dead = (at: number) => sent(at, [down], found(at, cause('process/not-running')));
    expect([dead(20), dead(25), dead(30), dead(35)]).toEqual([[], [], ['reminder process/not-running'], []]);
  });
});

describe('one fault is one incident', () => {
  const links = ['replication/link-down', 'replication/not-enough-replicas'];
  const masterauth = {
    ...cause('auth/replica-credentials-missing', 'error'),
    chain: links.map((code) => ({ code, why: '', evidence: [] })),
  };
  const unlinked = alert('replica-link-down', on(6380), ticket);
  const alone = alert('no-replica', { group: 'cache' });

  test('whichever alerts see it, also after a restart', () => {
    const { sent, book } = pager();
    expect(sent(70, [unlinked, alone], found(69, masterauth))).toEqual([`opened ${masterauth.code}`]);
    const next = new IncidentBook({ open: book.open });
    expect(next.update(situation(80_000, [unlinked], { planned })).notices).toEqual([]);
    expect(next.update(situation(81_000, [], { planned })).notices).toMatchObject([{ event: 'resolved' }]);
  });

  test('that a diagnosis finds first', () => {
    const { sent } = pager();
    const early = [11, 16, 21].flatMap((at) => sent(at, [], found(at, masterauth)));
    expect(early).toEqual([`opened ${masterauth.code}`]);
    expect(sent(70, [unlinked, alone], found(69, masterauth))).toEqual([`worse ${masterauth.code}`]);
    expect(sent(80, [], found(79))).toEqual([`resolved ${masterauth.code}`]);
  });

  test('also without a diagnosis', () => {
    const { sent } = pager();
    expect(sent(70, [alone, alert('sentinel-no-candidate', on(26379), ticket)], null)).toEqual(['opened null']);
  });

  test('what was counted during an outage opens nothing after it', () => {
    const { sent } = pager();
    sent(12, [down], found(11, cause('network/connection-limit')));
    sent(20, [], found(19));
    const refused = (countedAt: number) => alert('connections-refused', on(6379), { ...ticket, countedAt });
    expect(sent(30, [refused(20_500)], found(29))).toEqual([]);
    expect(sent(31, [refused(31_000)], found(29))).toEqual(['opened network/connection-limit']);
  });

  test('another fault is no comeback of an earlier one', () => {
    const { sent } = pager();
    const outage = (at: number, code: string) => [
      ...sent(at, [{ ...down, since: at * 1000 }], found(at, cause(code))),
      ...sent(at + 5, [], found(at + 5)),
    ];
    for (const at of [100, 200]) outage(at, 'process/not-running');
    expect(outage(300, 'process/not-running')).toEqual(['opened process/not-running']);
    expect(outage(400, 'persistence/disk-full')).toEqual([
      'resolved process/not-running',
      'opened persistence/disk-full',
      'resolved persistence/disk-full',
    ]);
  });

  test('a comeback is known by the key of its finding, whatever its sentence says', () => {
    const { sent } = pager();
    const code = 'process/not-running';
    const outage = (at: number, more: { summary: string; key?: string }) => [
      ...sent(at, [{ ...down, since: at * 1000 }], found(at, { ...cause(code), ...more })),
      ...sent(at + 5, [], found(at + 5)),
    ];
    for (const at of [100, 200, 300]) outage(at, { summary: `It stopped ${'again '.repeat(at / 100)}.` });
    expect(outage(400, { summary: 'It has other words.' })).toEqual([]);
    expect(outage(500, { summary: 'It has other words.', key: `${code} | other:6379` })).toContain(`opened ${code}`);
  });
});

describe('refused writes', () => {
  test('are a page after some seconds if a diagnosis knows why', () => {
    const refused = (countedAt: number) => alert('writes-need-replicas', on(6379), { state: 'pending', countedAt });
    const why = cause('replication/not-enough-replicas');
    expect(pager().sent(17, [refused(12_000)], found(11, why))).toEqual([]);
    expect(pager().sent(17, [refused(17_000)], found(11))).toEqual([]);
    expect(pager().sent(17, [refused(17_000)], found(11, why))).toEqual([`opened ${why.code}`]);
  });

  test('for lack of rights are a page if clients get errors, too', () => {
    const reply = "NOPERM User app has no permissions to run the 'set' command";
    const denied = withFact(found(11, cause('auth/command-denied', 'error')), 'write', { reply });
    expect(pager().update(12, [], denied).notices).toEqual([]);
    expect(pager().update(12, [], denied, { hasErrors: () => true }).notices).toMatchObject([{ wake: 'page' }]);
  });
});

describe('no message', () => {
  test('about the short scripts of a queue on a busy machine, or one slow command that is over', () => {
    const [scripts, once, stalls] = [pager(), pager(), pager()];
    for (const at of [60, 120, 180]) {
      expect(scripts.sent(at, [], slowLog(at, ['EVALSHA', 34, 1], ['EVALSHA', 110, 9], ['EVAL', 20, 30]))).toEqual([]);
      expect(stalls.sent(at, [], slowLog(at, ['DEL', 217, 1], ['HMSET', 150, 3], ['LMOVE', 300, 8]))).toEqual([]);
      expect(once.sent(at, [], slowLog(at, ['KEYS', 900, at - 59], ['EVALSHA', 30, 0]))).toEqual([]);
    }
  });

  test('about full copies, unless a diagnosis finds a loop: backups take them, too', () => {
    const { sent } = pager();
    const copies = alert('copies-repeat', on(6379), ticket);
    expect(sent(12, [copies], found(11))).toEqual([]);
    expect(sent(72, [copies], found(71, cause('replication/resync-loop', 'error')))).toEqual([
      'opened replication/resync-loop',
    ]);
  });

  test('that a fault is over, from a diagnosis that its server did not answer', () => {
    const { sent } = pager();
    const fault = { ...cause('replication/link-down', 'error'), key: 'replication/link-down | cache:6380' };
    expect([60, 120].flatMap((at) => sent(at, [], found(at, fault)))).toHaveLength(1);
    expect([180, 240, 300].flatMap((at) => sent(at, [], found(at)))).toEqual([]);
  });
});

test('a slow command every minute is one ticket', () => {
  const { sent } = pager();
  const cron = (at: number) => sent(at, [], slowLog(at, ['KEYS', 900, 40], ['KEYS', 900, 100], ['KEYS', 900, 160]));
  expect([60, 120, 180, 240].flatMap(cron)).toEqual(['opened latency/slow-command']);
});

test('slow commands that go on are a ticket, which ends soon after they do', () => {
  const { sent } = pager();
  const loop = (at: number, age = 0) => sent(at, [], slowLog(at, ...Array(20).fill(['KEYS', 40, age])));
  expect([10, 15, 20, 25].flatMap((at) => loop(at))).toEqual(['opened latency/slow-command']);
  expect([loop(40, 12), loop(45, 17)]).toEqual([[], ['resolved latency/slow-command']]);
});

test('a kill by the kernel gets a message only if it hit a watched server', () => {
  const killed = alert('host-killed-process', { host: 'db-1' }, { wake: 'ticket' });
  const wakeWith = (found: ReturnType<typeof diagnosis>) =>
    new IncidentBook().update(situation(12_000, [killed], { diagnosis: found })).incidents[0]?.wake;
  expect(wakeWith(diagnosis(11_000))).toBe('log');
  expect(wakeWith(diagnosis(11_000, cause('container/oom-killed')))).toBe('ticket');
});

test.each([
  ['security/user-without-password', 'ticket'],
  ['security/end-of-life', 'log'],
])('the warning %s is a %s', (code, wake) => {
  const book = new IncidentBook();
  for (const at of [1_000, 61_000])
    book.update(situation(at, [], { diagnosis: diagnosis(at, cause(code, 'warning')) }));
  expect(book.open).toMatchObject([{ wake }]);
});

test('a waiting update is one message for a group, and one more when it gets other flaws', () => {
  const { sent, book } = pager();
  const waiting = (server: string, flaws: string) => ({
    ...cause('security/update-waiting', 'warning'),
    key: `security/update-waiting | ${server} | ${flaws}`,
    summary: `It has ${flaws}.`,
  });
  const [one, other, worse] = [waiting('a:1', 'CVE-1'), waiting('b:1', 'CVE-1'), waiting('b:1', 'CVE-2+1')];
  const seen = [[one, other], [one, other], [other], [worse], [worse]];
  expect(seen.map((causes, index) => sent(60 * (index + 1), [], found(60 * (index + 1), ...causes)))).toEqual([
    [],
    ['opened security/update-waiting'],
    [],
    ['reminder security/update-waiting'],
    [],
  ]);
  expect(book.open).toMatchObject([{ headline: worse.summary, wake: 'ticket' }]);
});

describe('harm and its cause are one incident', () => {
  const harm = { ...cause('harm/ongoing', 'error'), key: 'harm/ongoing | cache:6379 | commands-refused OOM' };
  const full = cause('memory/full-noeviction', 'error');
  const refusing = [alert('memory-full', on(6379))];

  test.each([
    [harm, full, ['opened harm/ongoing', 'reminder memory/full-noeviction']],
    [full, harm, ['opened memory/full-noeviction']],
  ])('whichever is found first: %#', (first, later, messages) => {
    const { sent, book } = pager();
    expect([30, 90, 150, 210, 270].flatMap((at) => sent(at, [], found(at, at < 100 ? first : later)))).toEqual(
      messages,
    );
    expect(book.open).toMatchObject([{ headline: full.summary }]);
  });

  test.each([0, 100])('with an alert from second %i', (from) => {
    const { sent, book } = pager();
    const messages = [30, 90, 150, 210].flatMap((at) => sent(at, at > from ? refusing : [], found(at, harm)));
    expect(messages.filter((each) => each.startsWith('opened'))).toHaveLength(1);
    expect(book.open).toHaveLength(1);
  });

  test('but not with a cause of other harm', () => {
    const { sent, book } = pager();
    for (const at of [30, 90, 150]) sent(at, [], found(at, harm, cause('persistence/disk-full')));
    expect(book.open).toHaveLength(2);
  });
});

describe('a SAVE from second 13 to 20', () => {
  const after = (seconds: number) => slowLog(seconds, ['SAVE', 7000, seconds - 20]);

  test('is shown with its own time', () => {
    expect(foundBy({ diagnosis: after(80), members: [] })).toMatchObject([{ at: 13_000 }]);
  });

  test('gets one incident if the probes missed it', () => {
    const { sent, book } = pager();
    sent(1, [], found(1));
    expect(sent(60, [], after(60))).toEqual(['opened latency/slow-command']);
    expect(book.open).toMatchObject([{ opened: 13_000, wake: 'ticket' }]);
    expect([65, 70, 130, 190].flatMap((at) => sent(at, [], after(at)))).toEqual(['resolved latency/slow-command']);
  });

  test('gets no second one if they saw it, and none if the agent started later', () => {
    const [early, late] = [pager(), pager()];
    early.sent(1, [], found(1));
    early.sent(18, [down], found(17));
    early.sent(21, [], found(17));
    for (const { sent } of [early, late]) expect([60, 120].flatMap((at) => sent(at, [], after(at)))).toEqual([]);
  });
});

test('denied commands get a ticket only if some are not our own', () => {
  const { sent } = pager();
  const denied = [alert('commands-refused', on(6379), ticket)];
  expect(sent(30, denied, found(29))).toEqual([]);
  const ownTest = { ...found(59).report, harm: [{ reason: 'NOPERM', server: 'cache:6379', count: 0 }] } as Report;
  expect(sent(60, denied, { at: 59_000, report: ownTest })).toEqual([]);
  const report = { ...found(89).report, harm: [{ reason: 'NOPERM', server: 'cache:6379' }] } as Report;
  expect(sent(90, denied, { at: 89_000, report })).toEqual(['opened security/denied-attempts']);
});

test('a scheduled backup that fails is one incident, although diagnoses find the failure too', () => {
  const failed = { ...cause('backup/failed', 'error'), target: null };
  const problems = [{ id: 'backup', since: 0, headline: 'The backup failed.', cause: failed.code, next: null }];
  const { sent } = pager();
  const during = [0, 60, 120].flatMap((seconds) => sent(seconds, [], found(seconds, failed), { problems }));
  expect(during).toEqual(['opened backup/failed']);
  const after = [sent(130, [], found(125, failed)), sent(180, [], found(180)), sent(240, [], found(240))];
  expect(after.flat()).toEqual(['resolved backup/failed']);
});
