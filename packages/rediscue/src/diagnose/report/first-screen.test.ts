import { describe, expect, test } from 'vitest';
import type { Link } from '../../facts/diagnosis/link.ts';
import { brief } from '../judge/causes/app/health-checks.ts';
import { quoted } from '../judge/causes/live/index.ts';
import { connected, factsOf, judged, withClient } from '../judge/links/running.fixture.ts';
import type { Report, ReportedHarm, RootCause } from './contract.ts';
import { renderMarkdown } from './markdown.ts';
import { plain } from './options.ts';
import { healthySample, sample } from './sample.fixture.ts';
import { renderText } from './text.ts';

const [password] = sample.rootCauses as [RootCause];
const [tried] = sample.links as [Link];
const linesOf = (report: Report, width = 100) =>
  renderText(report, { ...plain, width })
    .trimEnd()
    .split('\n');

const failing = (app: string, more: Partial<Link> = {}): Link => ({
  ...tried,
  app,
  isRunning: true,
  witness: 'app',
  quote: 'NOAUTH Authentication required.',
  count: 108,
  at: new Date(Date.parse(sample.takenAt) - 2000).toISOString(),
  ...more,
});

const root = (code: string, severity: RootCause['severity'], summary: string): RootCause => ({
  ...password,
  key: summary,
  code,
  severity,
  summary,
  where: [],
  chain: [],
  remedies: password.remedies.map((fix) => ({ ...fix, title: `Fix that ${summary}`, commands: [`repair ${summary}`] })),
});

describe('the table of links', () => {
  test('says who fails, and who works', () => {
    const wiki = failing('wiki', { state: 'works', stage: 'none', witness: 'server', command: 'GET' });
    expect(linesOf({ ...sample, links: [wiki, failing('mail')] }).slice(0, 4)).toEqual([
      "✖ mail can't log in to Redis",
      '',
      '  ✖ mail   cache.example:6379   "NOAUTH Authentication required.", 108 times, last 2 s ago',
      '  ✔ wiki   cache.example:6379   sent GET 2 s ago',
    ]);
  });

  test.each([80, 100])("keeps the error's own words of a long line, in %d columns", (width) => {
    const quote = `${'pid=7 tid=4ok module '.repeat(6)}NOAUTH Authentication required. ${'in some frame '.repeat(6)}`;
    const [, , row = ''] = linesOf({ ...sample, links: [failing('mail', { quote, wording: 'NOAUTH' })] }, width);
    expect(row).toMatch(/"…NOAUTH Authentication req.*…"/);
    expect(row.length).toBeLessThanOrEqual(width);
  });

  test('keeps the end of a long line whose error is unknown', () => {
    const quote = `${'time=2026-11-20T10:00:00Z level=error '.repeat(4)}the flux is gone`;
    expect(linesOf({ ...sample, links: [failing('mail', { quote })] })[2]).toMatch(/"….*the flux is gone"/);
  });

  test("leaves out another project's app whose settings were only tried", () => {
    const other = failing('shop', { isOfProject: false, witness: 'probe' });
    expect(linesOf({ ...sample, links: [failing('mail'), other] }).join()).not.toContain('shop');
  });

  test('has one row for several databases of a server', () => {
    const links = ['0', '1'].map((database) => failing('mail', { target: `redis://cache.example:6379/${database}` }));
    expect(linesOf({ ...sample, links }).filter((line) => line.includes('✖ mail  '))).toHaveLength(1);
  });

  test('names a steady interval', () => {
    expect(linesOf({ ...sample, links: [failing('mail', { everyMs: 600_000 })] }, 120)[2]).toContain('every 10 min');
  });

  test("doesn't pass a log's control characters on", () => {
    const links = [failing('ma\x1b[2Jil', { quote: 'NOAUTH \x1b[2J', address: 'a\x07:1' })];
    expect(renderText({ ...sample, links }, plain)).not.toMatch(/[\x00-\x09\x0b-\x1f]/);
  });

  test('has the last command of an app that works, also in Markdown', async () => {
    const report = judged(await factsOf({ redis: withClient(), web: connected }));
    expect(linesOf(report)).toContain('  ✔ web   redis:6379   sent SET just now');
    expect(renderMarkdown(report, plain)).toContain('| ✔ | web | redis:6379 | sent SET just now |');
  });

  test('keeps the time of the check in `at`, beside that of the last command', async () => {
    const redis = withClient(0, {}, [{ idleSeconds: 5 }]);
    const entries = (redis.clients as { value: { entries: object[] } }).value.entries;
    entries.shift();
    const report = judged(await factsOf({ redis, web: connected }));
    const { at, commandAt } = report.links?.find(({ app }) => app === 'web') ?? {};
    expect(Date.parse(at ?? '')).toBe(Date.parse(report.takenAt));
    expect(Date.parse(commandAt ?? '')).toBe(Date.parse(report.takenAt) - 5000);
  });

  test('gives no tick to an app that was not seen', () => {
    expect(linesOf({ ...healthySample, app: 'not-seen' })[2]).toBe('  ? your app   not seen: only Redis was checked');
  });

  test("doesn't clear a platform's log that has an error which Rediscue doesn't know", () => {
    const log = { file: 'web on Heroku', lines: 1, events: [], unknown: ['Error: Redis went sideways'] };
    const hosted = { ...healthySample.evidence[0], probe: 'hostedLogs', data: { logs: [{ log }] } };
    const report = { ...healthySample, app: 'not-seen', evidence: [...healthySample.evidence, hosted] } as Report;
    expect(linesOf(report, 120)[2]).toContain('web on Heroku has no current Redis error that Rediscue knows');
  });
});

describe('the leading cause', () => {
  const open = { ...root('security/compromise-signs', 'critical', 'Somebody broke in.'), target: null };
  const report = { ...sample, rootCauses: [open, password] };

  test('explains the failing link, and has the only step', () => {
    const text = renderText(report, plain);
    expect(text).toMatch(/asks for a password[\s\S]*systemctl restart app[\s\S]*\n {2}! Somebody broke in\.\n/);
    expect(text).not.toContain('repair');
  });

  test('leads in Markdown and with -v too', () => {
    for (const text of [renderMarkdown(report, plain), renderText(report, { ...plain, verbose: true })])
      expect(text).toMatch(/1\. cache.example:6379 asks for[\s\S]*2\. Somebody broke in[\s\S]*repair/);
  });

  test("isn't a fault that the app never gets to", () => {
    const links = [{ ...tried, stage: 'connection' as const }];
    const down = root('network/nothing-listening', 'critical', 'Nothing is running.');
    expect(linesOf({ ...sample, links, rootCauses: [password, down] })[2]).toBe('  Nothing is running.');
  });

  const [refused, full] = ['connect ECONNREFUSED 127.0.0.1:6390', `OOM command not allowed ${'in frame '.repeat(12)}`];

  test.each([
    ['app/logged-error', full, null],
    ['app/endpoint-failing', refused, tried.target],
  ])("isn't the cause of the second row, behind %s", (symptom, logged, target) => {
    const behind = (code: string, text: string) => [
      {
        code,
        why: `the application logged ${quoted(brief(text))} (app.log:1)`,
        evidence: [],
        ...(code === 'app/logged-error' && { quote: text }),
      },
    ];
    const links = [failing('mail', { target: null, quote: refused }), failing('wiki', { quote: full })];
    const rootCauses = [
      { ...root('memory/policy-misfit', 'critical', 'Memory is full.'), target, chain: behind(symptom, logged) },
      {
        ...root('app/other-address', 'critical', 'It has another address.'),
        chain: behind('app/logged-error', refused),
      },
    ];
    const text = linesOf({ ...sample, links, rootCauses }).join('\n');
    expect(text).toMatch(/✖ mail.*\n.*✖ wiki.*\n\n {2}It has another address\.[\s\S]*! Memory is full\./);
  });
});

test('beside a fault, only warnings about lost data or an exposed server get a line', () => {
  const warnings = [
    root('memory/big-key', 'warning', 'A key is big.'),
    root('persistence/stale', 'warning', 'The last save is old.'),
    root('security/published-on-all-interfaces', 'warning', 'The port is open.'),
    root('security/published-on-all-interfaces', 'warning', 'Another port is open.'),
  ];
  expect(linesOf({ ...sample, notChecked: [], rootCauses: [password, ...warnings] }).slice(-4)).toEqual([
    '  ! The last save is old.',
    '  ! The port is open.',
    '',
    '  2 more warnings. Details: rediscue diagnose -v',
  ]);
});

test('many apps and many errors fit into 24 lines, and the rest is counted', () => {
  const links = Array.from({ length: 9 }, (_, index) => failing(`web${index}`));
  const errors = links.map(({ app }) =>
    root('memory/policy-misfit', 'error', `${app} has a fault. ${'More. '.repeat(40)}`),
  );
  const lines = linesOf({ ...sample, links, rootCauses: [password, ...errors] });
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.join('\n')).toMatch(/and \d more, of which \d fail\n[\s\S]*\n {2}5 more errors\./);
});

test('a full screen still has evicted keys', () => {
  const links = Array.from({ length: 9 }, (_, index) => failing(`web${index}`));
  const long = root('memory/policy-misfit', 'error', 'More. '.repeat(200));
  const evicted: ReportedHarm = {
    kind: 'keys-evicted',
    reason: null,
    target: tried.target ?? '',
    server: 'cache.example:6379',
    count: 900,
    at: null,
    since: null,
    isOngoing: false,
    isMinor: false,
    commands: [],
    clients: [],
    explainedBy: null,
    summary: 'Redis evicted 900 keys. It holds sessions, which may be among them.',
    next: { title: 'See what takes the memory', command: 'rediscue keys' },
  };
  const lines = linesOf({ ...sample, links, rootCauses: [password, long], harm: [evicted] });
  expect(lines.join('\n')).toContain('evicted 900 keys');
});

describe('refused commands beside an app that fails', () => {
  const refusal = (more: Partial<ReportedHarm> = {}): ReportedHarm => ({
    kind: 'commands-refused',
    reason: 'NOAUTH',
    target: tried.target ?? '',
    server: 'cache.example:6379',
    count: 9,
    at: null,
    since: null,
    isOngoing: false,
    isMinor: false,
    commands: [],
    clients: [],
    explainedBy: null,
    summary: 'It refused 9 commands.',
    next: { title: 'See why', command: null },
    ...more,
  });
  const other = { target: 'redis://queue.example:6380/0', server: 'queue.example:6380' };
  const textOf = (harm: ReportedHarm[], rootCauses = [password]) =>
    linesOf({ ...sample, links: [failing('mail')], rootCauses, harm }).join('\n');

  test("aren't repeated if the app's row has them", () => {
    expect(textOf([refusal()])).not.toContain('It refused');
  });

  test.each([
    ['of another server', other],
    ['logins at another server', { ...other, kind: 'logins-refused' as const }],
    ['without an error code', { reason: null }],
    ['with a code that is only a part of the logged one', { reason: 'AUTH' }],
  ])('are shown if they are %s', (_, more) => {
    expect(textOf([refusal(more)])).toContain('It refused');
  });

  test('are counted on a full screen', () => {
    const long = { ...password, summary: 'More. '.repeat(300) };
    expect(textOf([refusal(other)], [long])).toContain('1 more event.');
    const evicted = refusal({ kind: 'keys-evicted', summary: 'It evicted 9 keys.' });
    expect(textOf([refusal(other), evicted], [long])).toMatch(/It evicted 9 keys[\s\S]*1 more event\./);
  });
});

test.each([
  ['one target', healthySample.targets, 100],
  ['several targets', sample.targets, 100],
  ['several targets on a narrow screen', sample.targets, 60],
])("a tick for %s says that stalls can't be ruled out", (_, targets, width) => {
  const pings = { windowMs: 1000, count: 9, usualMs: 1, worstMs: 1, stallsMs: [] };
  const textOf = (unclear: number) => {
    const about = { target: 'redis://queue.example:6380/0', subject: 'queue.example:6380' };
    const evidence = [{ ...sample.evidence[0], ...about, probe: 'pings', data: { ...pings, unclear } }];
    return linesOf({ ...healthySample, targets, evidence } as Report, width)
      .join(' ')
      .replace(/ +/g, ' ');
  };
  expect(textOf(2)).toMatch(/queue.example.* Stalls:? can't tell: 2 PINGs took long while this machine was overloaded/);
  expect(textOf(0)).not.toContain('Stalls');
});
