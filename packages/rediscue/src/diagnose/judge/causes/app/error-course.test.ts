import { describe, expect, test } from 'vitest';
import { errorsIn, plainApp } from '../../../../facts/apps/app-entry.ts';
import type { AppLogFact } from '../../../../facts/index.ts';
import { readAppLog } from '../../../sources/probes/app/log/index.ts';
import { verdictOn } from '../../../verdict.ts';
import { judged } from '../../links/running.fixture.ts';
import { projectView } from '../../view.ts';
import { type ExampleFacts, exampleFacts, exampleNow } from '../example-facts.ts';
import { refused } from '../examples/running-apps.ts';
import endpointFailing from './endpoint-failing.ts';
import { loggedErrors } from './logged-errors.ts';
import { unconnectedApps } from './not-connected.ts';

// The rows of `npm run hosts -- docker-apps` run the first four for real. Pods and the Mac are example facts.
const runners = ['compose service', 'single container', 'unit', 'process', 'pod', 'Mac with a remote Redis'] as const;
const faults = {
  refused: 'Error: connect ECONNREFUSED 192.0.2.10:6379',
  'unknown name': '[ioredis] Unhandled error event: Error: getaddrinfo ENOTFOUND redis.example',
  'wrong password': 'ReplyError: WRONGPASS invalid username-password pair or user is disabled.',
  lost: 'consumer: Cannot connect to redis://:**@redis.example:6379/0: Connection is closed.',
  timeout: 'redis.exceptions.TimeoutError: Timeout reading from redis.example:6379',
  'late result': 'celery.exceptions.TimeoutError: The operation timed out.',
  OOM: "ReplyError: OOM command not allowed when used memory > 'maxmemory'.",
  READONLY: "ReplyError: READONLY You can't write against a read only replica.",
  UNBLOCKED: 'ReplyError: UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
  MISCONF: 'ReplyError: MISCONF Redis is configured to save RDB snapshots, but it is currently not able to persist',
  NOPERM: "ReplyError: NOPERM User default has no permissions to run the 'set' command",
  'NOPERM of another user': "ReplyError: NOPERM User jobs has no permissions to run the 'set' command",
  'max clients': 'ReplyError: ERR max number of clients reached',
  'no files': 'Redis::CannotConnectError: Too many open files - socket(2) for redis.example:6379',
  'silent DNS': 'redis: connection pool: failed to dial after 1 attempts: dial tcp: lookup redis.example: i/o timeout',
  'no DNS answer': 'RedisException: getaddrinfo for redis.example failed: Temporary failure in name resolution',
  'no reason': 'REDIS Error: Failed to connect to redis. Please check configuration',
  'no reason, elsewhere': 'RedisConnectionException: Unable to connect to Redis at sessions.example:6380',
  'no DNS answer on Alpine': 'RedisException: getaddrinfo for redis.example failed: Try again',
  'unknown name, with advice': 'Redis: getaddrinfo ENOTFOUND redis.example: Try again later',
  offline: "Error: Stream isn't writeable and enableOfflineQueue options is false",
  unknown: 'redis: cannot frobnicate',
};

interface Scene {
  /** Seconds since the error, since the app's start, and since it connected. */
  age: number;
  uptime?: number;
  connected?: number;
  command?: string;
  /** Seconds since that command. */
  idle?: number;
  isLooping?: boolean;
  restarts?: number;
  /** Seconds between two errors. After each, the app logs that it has connected. */
  every?: number;
  /** Seconds before the last error, for each of them. No other line is between them. */
  ages?: number[];
  /** An error that was logged once, this many seconds before the last one. */
  before?: [keyof typeof faults, number];
  maxmemory?: string;
  isGiven?: true;
  /** More facts of the server, and more fields of its INFO. */
  server?: object;
  info?: Record<string, string>;
  /** The app has a second Redis, which refuses connections. */
  hasFailingServer?: true;
}

const ago = (seconds: number): string => new Date(Date.parse(exampleNow) - seconds * 1000).toISOString();

function machineOf(
  runner: (typeof runners)[number],
  log: AppLogFact,
  { age, uptime = 900, connected, isLooping, restarts = 0, isGiven }: Scene,
) {
  if (isGiven) return { appLog: { ...log, from: 'argument' } };
  const [startedAt, network] = [ago(uptime), ['10.0.0.7']];
  if (runner === 'pod') {
    const pod = { context: 'test', namespace: 'shop', name: 'web', container: 'web', addresses: network, startedAt };
    return { appLog: { ...log, from: isLooping ? 'failing-pod' : 'pod', pod } };
  }
  // Behind the Mac's router, the server sees another address than the app's socket has.
  const from = runner === 'Mac with a remote Redis' ? '192.168.1.5:41000' : '10.0.0.7:41000';
  const connections = connected === undefined ? [] : [{ from, to: '192.0.2.10:6379' }];
  const loop = isLooping && { state: 'crashed' as const, restarts: 4 };
  const known = { restarts, ...loop, startedAt, connections, isSetToUseRedis: true, errors: errorsIn(log) };
  const container = { name: 'web', runtime: 'docker', state: 'running' };
  const isContainer = runner === 'compose service' || runner === 'single container';
  const ofHost = runner === 'unit' ? 'unit' : 'process';
  const apps = {
    apps: [isContainer ? plainApp('container', 'web', { ...known, network }) : plainApp(ofHost, 'web', known)],
  };
  if (runner === 'compose service') return { apps, appLog: { ...log, from: 'container', container } };
  const found = {
    log: isContainer ? { ...log, from: 'container', container } : log,
    untilMs: Date.parse(ago(age)),
    app: 'web',
    ...(runner === 'unit' && { unit: { name: 'web', hasFailed: false } }),
  };
  return { apps, foundLogs: { logs: [found], editedMs: 0 } };
}

function factsOf(runner: (typeof runners)[number], fault: keyof typeof faults, scene: Scene) {
  const { age, every } = scene;
  const ages = (every ? [every, every - 1, 0, -1] : (scene.ages ?? [0])).map((before) => age + before);
  const lines = ages.map((_, index) => (every && index % 2 ? 'Connected to Redis' : faults[fault]));
  const [other, gap = 0] = scene.before ?? [];
  const tail = {
    text: (other ? lines.toSpliced(-1, 0, faults[other]) : lines).join('\n'),
    times: (other ? ages.toSpliced(-1, 0, age + gap) : ages).map(ago),
    skippedBytes: 0,
    skippedLines: 0,
  };
  const log = readAppLog('app.log', tail, {});
  const { connected, command = 'incr', idle = 0, maxmemory = '1000' } = scene;
  const client = {
    id: 7,
    address: '10.0.0.7:41000',
    name: '',
    user: 'default',
    ageSeconds: connected,
    idleSeconds: idle,
    command,
    outputBufferBytes: 0,
    queryBufferBytes: 0,
    totalBytes: 0,
    flags: 'N',
    library: '',
  };
  const entries = connected === undefined ? [] : [client];
  const byAddress = entries.map(() => ({ address: '10.0.0.7', count: 1 }));
  const server = {
    auth: { openWithoutLogin: false },
    info: {
      value: {
        uptime_in_seconds: '9000',
        maxmemory,
        used_memory: '999',
        maxmemory_policy: 'noeviction',
        ...scene.info,
      },
    },
    clients: { state: 'ok', value: { total: entries.length, entries, byAddress, byUser: [] } },
    ...scene.server,
  };
  const [endpoints, machine] = [{ 'redis.example:6379': server }, machineOf(runner, log, scene)];
  const targets = { own: { endpoints }, other: { endpoints: { 'other.example:6379': refused } } };
  return exampleFacts((scene.hasFailingServer ? { targets, machine } : { endpoints, machine }) as ExampleFacts);
}

function verdict(...scene: Parameters<typeof factsOf>): string {
  const project = projectView(factsOf(...scene));
  const found = [
    ...loggedErrors(project).map(({ severity }) => severity),
    ...unconnectedApps(project).map(() => 'no tick'),
  ];
  return found.join() || 'none';
}

test.each([
  ['9000', 0],
  ['1000', 1],
])('a given log says twice that OOM has ended, and maxmemory is %s', (maxmemory, count) => {
  const project = projectView(factsOf('pod', 'OOM', { age: 4, every: 16, maxmemory, isGiven: true }));
  expect(loggedErrors(project)).toHaveLength(count);
});

/** As the probe has it: without any error, it lists no codes. */
const counting = (codes?: Record<string, number>) => ({
  rates: {
    value: {
      delta: { total_error_replies: codes ? 2 : 0 },
      ...(codes && { errors: { codes, commands: [], connections: 0, calls: 10 } }),
    },
  },
});
const mayRun = (commands: string) => ({
  acl: { self: { state: 'ok', value: { commands, keys: '~*', channels: '&*' } }, categories: { set: ['@write'] } },
});
const asReplica = { role: { state: 'ok', value: { role: 'replica', primaryHost: '192.0.2.1', primaryPort: 6379 } } };
type State = Pick<Scene, 'server' | 'info'>;
/** The error, its counter, and the server with that condition and without it. */
const refusals: [keyof typeof faults, string, State, State][] = [
  ['OOM', 'errorstat_OOM', {}, { info: { maxmemory: '0' } }],
  ['READONLY', 'errorstat_READONLY', { server: asReplica }, {}],
  ['UNBLOCKED', 'errorstat_UNBLOCKED', { server: asReplica }, {}],
  ['MISCONF', 'errorstat_MISCONF', { info: { rdb_last_bgsave_status: 'err' } }, { info: { rdb_last_save_time: '1' } }],
  ['NOPERM', 'errorstat_NOPERM', { server: mayRun('+@all -@write') }, { server: mayRun('+@all') }],
];

describe.each(runners)('%s', (runner) => {
  test.each(refusals)('%s is over once the server that counted it is repaired', (fault, counter, broken, repaired) => {
    const after = ({ info, server }: State, counted: string | null, rates = counting()) =>
      verdict(runner, fault, {
        age: 3,
        connected: 80,
        server: { ...server, ...rates },
        info: { connected_clients: '1', ...info, ...(counted !== null && { [counter]: counted }) },
      });
    expect(after(repaired, 'count=5')).toBe('none');
    expect(after(repaired, 'count=5', counting({ NOSCRIPT: 2 }))).toBe('none');
    expect(after(broken, 'count=5')).toBe('error');
    // Another server has sent it, or this one still does.
    expect(after(repaired, null)).not.toBe('none');
    expect(after(repaired, 'count=5', counting({ [fault]: 2 }))).not.toBe('none');
  });

  test.each([
    ['OOM', { errorstat_OOM: 'count=5', maxmemory: '9000000' }],
    ['max clients', { rejected_connections: '5', maxclients: '30', connected_clients: '1' }],
    ['NOPERM of another user', { errorstat_NOPERM: 'count=5' }],
  ] as const)("%s isn't over only because the check would pass", (fault, info) => {
    const server = { ...mayRun('+@all'), ...counting({ NOSCRIPT: 2 }) };
    expect(verdict(runner, fault, { age: 3, connected: 80, server, info })).not.toBe('none');
  });

  test("a later fault of the server doesn't bring a refusal back", () => {
    const server = { ...asReplica, ...counting(), write: { state: 'refused', step: 'set', error: 'READONLY' } };
    const info = { maxmemory: '0', errorstat_OOM: 'count=5' };
    expect(verdict(runner, 'OOM', { age: 30, connected: 80, server, info })).toBe('none');
  });

  test("a lookup that gave up just after the server's start may be of the outage", () => {
    const after = (serverUptime: number, uptime: number) =>
      verdict(runner, 'silent DNS', { age: 2, uptime, info: { uptime_in_seconds: String(serverUptime) } });
    expect(after(8, 900)).toBe('warning');
    expect(after(4, 14)).toBe('warning');
    expect(after(60, 900)).toBe('critical');
  });

  test('so may a lookup that got no answer, if the app ran by then', () => {
    const after = (fault: keyof typeof faults, serverUptime: number, uptime: number) =>
      verdict(runner, fault, { age: 2, uptime, info: { uptime_in_seconds: String(serverUptime) } });
    expect(after('no DNS answer', 6, 900)).toBe('warning');
    expect(after('no DNS answer', 6, 4)).toBe('critical');
    expect(after('no DNS answer', 60, 900)).toBe('critical');
    expect(after('unknown name', 6, 900)).toBe('critical');
    expect(after('no DNS answer on Alpine', 6, 900)).toBe('warning');
    expect(after('unknown name, with advice', 6, 900)).toBe('critical');
  });

  test('a failed connection without a reason ends with the error that was logged with it', () => {
    const after = (gap: number, status: string, more: Partial<Scene> = {}) =>
      verdict(runner, 'no reason', {
        age: 3,
        before: ['MISCONF', gap],
        server: counting(),
        info: { errorstat_MISCONF: 'count=5', rdb_last_bgsave_status: status, rdb_last_save_time: '1' },
        ...more,
      });
    expect(after(0.001, 'ok', { connected: 80 })).toBe('none');
    // Without a connection, the client may have given up.
    expect(after(0.001, 'ok')).toBe('warning');
    expect(after(0.001, 'err')).toBe('error');
    expect(after(5, 'ok')).toBe('critical');
  });

  test("it doesn't end with an error that may be another client's", () => {
    const after = (fault: keyof typeof faults, more: Partial<Scene> = {}) =>
      verdict(runner, fault, {
        age: 3,
        connected: 80,
        before: ['MISCONF', 0.001],
        server: counting(),
        info: { errorstat_MISCONF: 'count=5', rdb_last_bgsave_status: 'ok', rdb_last_save_time: '1' },
        ...more,
      });
    expect(after('no reason, elsewhere')).toBe('critical');
    expect(after('no reason', { ages: [40, 20, 0] })).toBe('critical');
  });

  test('the first line says what the error that was logged with it says', () => {
    const info = { errorstat_MISCONF: 'count=5', rdb_last_bgsave_status: 'err' };
    const facts = factsOf(runner, 'no reason', { age: 3, before: ['MISCONF', 0.001], server: counting(), info });
    expect(judged(facts).sentence).toMatch(/can't write to Redis$/);
  });

  test.each([
    ['OOM', { maxmemory: '9000000' }, {}],
    ['READONLY', {}, asReplica],
    ['NOPERM', {}, mayRun('+@all -@write')],
    ['NOPERM of another user', {}, mayRun('+@all')],
    ['timeout', {}, {}],
  ] as const)("a read of the new run doesn't end a restart loop on %s", (fault, info, server) => {
    const counted = { [`errorstat_${fault.split(' ')[0]}`]: 'count=5', cmdstat_get: 'calls=9,rejected_calls=0' };
    const run = { age: 7, uptime: 6, isLooping: true, connected: 5, command: 'get' };
    const facts = factsOf(runner, fault, {
      ...run,
      server: { ...server, ...counting() },
      info: { ...info, ...counted },
    });
    expect(judged(facts).mark).toBe('fails');
  });

  test.each(refusals)('a restart loop on %s ends when Redis is repaired and serves the new run', (...refusal) => {
    const [fault, counter, broken, repaired] = refusal;
    const after = ({ info, server }: State, scene: Partial<Scene>) =>
      verdict(runner, fault, {
        age: 7,
        uptime: 6,
        isLooping: true,
        server: { ...server, ...counting() },
        info: { ...info, [counter]: 'count=5', cmdstat_incr: 'calls=9,rejected_calls=0' },
        ...scene,
      });
    // The server doesn't show which connection is the Mac's.
    expect(after(repaired, { connected: 5 })).toBe(runner.startsWith('Mac') ? 'error' : 'none');
    expect(after(broken, { connected: 5 })).toBe('error');
    expect(after(repaired, {})).toBe('error');
    expect(after(repaired, { connected: 5, command: 'info' })).toBe('error');
    expect(after(repaired, { connected: 5, age: 2 })).toBe('error');
  });

  test("after the server's start, an app without a connection may have given up", () => {
    const info = { uptime_in_seconds: '20' };
    expect(verdict(runner, 'refused', { age: 25, info })).toBe('warning');
    expect(verdict(runner, 'refused', { age: 25, connected: 19, info })).toBe('none');
    expect(verdict(runner, 'refused', { age: 700, info })).toBe('none');
  });

  test.each(['refused', 'timeout', 'OOM', 'no files'] as const)('%s is over after 10 quiet minutes', (fault) => {
    expect(verdict(runner, fault, { age: 590 })).not.toBe('none');
    expect(verdict(runner, fault, { age: 610 })).toBe('none');
  });

  test('an error that comes every 15 minutes is over after 45', () => {
    const after = (age: number) => verdict(runner, 'timeout', { age, ages: [1800, 900, 0], uptime: 8000 });
    expect([after(2600), after(2800)]).toEqual(['warning', 'none']);
  });

  test("quiet doesn't end an error after which a client gives up, or one that the check gets too", () => {
    expect(verdict(runner, 'wrong password', { age: 800 })).toBe('critical');
    expect(verdict(runner, 'refused', { age: 800, server: refused })).not.toBe('none');
  });

  test('in a group, an older connection to another of its servers is enough', () => {
    const server = { target: { kind: 'cluster' } };
    expect(verdict(runner, 'unknown name', { age: 45, connected: 50, server })).toBe('none');
    // That is a limit of the app, at any server.
    if (!runner.startsWith('Mac'))
      expect(verdict(runner, 'no files', { age: 15, connected: 50, server })).toBe('critical');
  });

  test('"not connected yet" is over once the server has run a later command of the app', () => {
    const after = (scene: Partial<Scene>, refused = 0) =>
      verdict(runner, 'offline', {
        age: 24,
        uptime: 27,
        connected: 26,
        info: { cmdstat_incr: `calls=9,rejected_calls=${refused}` },
        ...scene,
        server: { acl: { log: { state: 'denied' } } },
      });
    expect(after({})).toBe('none');
    expect(after({ ages: [0.2, 0.1, 0] })).toBe('none');
    // The server doesn't show which connection is the Mac's.
    if (runner.startsWith('Mac')) return;
    expect(after({ age: 3 })).toBe('none');
    expect(after({ idle: 25 })).not.toBe('none');
    expect(after({ command: 'auth' })).not.toBe('none');
    expect(after({}, 9)).not.toBe('none');
    expect(after({ age: 3, ages: [10, 5, 0] })).not.toBe('none');
  });

  test("an older connection doesn't show that a new one works", () => {
    // The server doesn't show which connection is the Mac's.
    expect(verdict(runner, 'no files', { age: 15, connected: 800 }) === 'none').toBe(runner.startsWith('Mac'));
    expect(verdict(runner, 'no files', { age: 15, connected: 12 })).toBe('none');
    expect(verdict(runner, 'no files', { age: 700, connected: 800 })).toBe('none');
  });

  test.each([
    ['refused', 'critical'],
    ['unknown name', 'critical'],
    ['wrong password', 'critical'],
    ['OOM', 'error'],
    ['unknown', 'no tick'],
  ] as const)('%s is %s, and nothing after its repair', (fault, expected) => {
    expect(verdict(runner, fault, { age: 3 })).toBe(expected);
    const repaired = verdict(runner, fault, { age: 90, uptime: 80, connected: 80 });
    // Nothing there shows that the new connection has logged in.
    const isUnconfirmed = fault === 'wrong password' && runner.startsWith('Mac');
    expect(repaired).toBe(isUnconfirmed ? 'warning' : 'none');
  });

  test('a restart loop ends when the new run is connected', () => {
    expect(verdict(runner, 'refused', { age: 15, uptime: 3, isLooping: true })).toBe('critical');
    expect(verdict(runner, 'refused', { age: 15, uptime: 3, connected: 3, isLooping: true })).toBe('none');
  });

  test('a connection ends no error that came back after the one before', () => {
    const loop = { age: 15, every: 12, uptime: 3, connected: 3, isLooping: true };
    expect(verdict(runner, 'timeout', loop)).toBe('error');
    expect(verdict(runner, 'refused', loop)).toBe('none');
    expect(verdict(runner, 'timeout', { age: 20, every: 30, connected: 19 })).toBe('error');
    expect(verdict(runner, 'timeout', { age: 70, every: 30, connected: 69 })).toBe('none');
  });

  test('a line that says so ends an error that is no longer due', () => {
    expect(verdict(runner, 'OOM', { age: 4, every: 16, connected: 80, maxmemory: '9000' })).toBe('none');
    expect(verdict(runner, 'OOM', { age: 40, every: 16, connected: 80 })).toBe('none');
    expect(verdict(runner, 'timeout', { age: 120, every: 16 })).toBe('none');
  });

  test('until then, the report mentions that line', () => {
    const [first] = verdictOn(factsOf(runner, 'OOM', { age: 4, every: 16, connected: 80 }), 0).rootCauses;
    expect(first?.summary).toContain('A later line says that Redis works');
  });

  test('after such an error, only a restart by hand may be a repair', () => {
    const scene = { age: 20, every: 30, uptime: 18, connected: 18 };
    expect(verdict(runner, 'timeout', scene)).toBe('none');
    if (runner !== 'pod') expect(verdict(runner, 'timeout', { ...scene, restarts: 2 })).toBe('error');
  });

  test("the memory isn't called full after the limit was raised, although the app has crashed", () => {
    const facts = factsOf(runner, 'OOM', { age: 5, uptime: 3, connected: 3, isLooping: true, maxmemory: '9000' });
    const summaries = verdictOn(facts, 0).rootCauses.map(({ summary }) => summary);
    expect(summaries).toContain('Redis refused a write because its memory was full. It has room now.');
  });

  test("a lost connection that is over isn't the symptom of another server that fails", () => {
    const facts = factsOf(runner, 'lost', { age: 40, connected: 38, hasFailingServer: true });
    expect(endpointFailing.detect(projectView(facts))).toEqual([]);
  });

  test("a task's late result doesn't mean that the app can't use Redis", () => {
    expect(verdict(runner, 'late result', { age: 3, connected: 80 })).toBe('error');
  });

  test('a connection proves no login', () => {
    expect(verdict(runner, 'wrong password', { age: 120, connected: 120, command: 'auth' })).toBe('critical');
  });

  test('an error that recurs during the check counts, although the app is connected', () => {
    expect(verdict(runner, 'refused', { age: -0.1, connected: 80 })).toBe('critical');
  });

  test("a refusal that isn't repeated is unconfirmed", () => {
    expect(verdict(runner, 'refused', { age: 120 })).toBe('warning');
  });

  test('an unknown error of long ago keeps the tick', () => {
    expect(verdict(runner, 'unknown', { age: 800 })).toBe('none');
  });
});
