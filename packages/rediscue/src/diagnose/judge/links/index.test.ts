import { describe, expect, test } from 'vitest';
import { type EndpointExample, exampleFacts, exampleNow } from '../causes/example-facts.ts';
import { unconnected } from '../causes/examples/parts.ts';
import { event, withLog } from '../causes/examples/running-apps.ts';
import { compose, connected, factsOf, judged, type Situation, withClient } from './running.fixture.ts';

const reportOn = async (situation: Situation) => judged(await factsOf(situation));

async function verdict(situation: Situation): Promise<string> {
  const { mark, exit, sentence } = await reportOn(situation);
  return `${mark} ${exit}: ${sentence}`;
}

const unchecked = { info: null, clients: null, write: null, role: null, rates: null, config: null, acl: null };
const needsPassword: EndpointExample = { ...unchecked, auth: { outcome: 'missing', tries: [] } };
const needsTls: EndpointExample = {
  ...unchecked,
  auth: null,
  speak: { state: 'closed', reply: null, error: null, protocol: 'tls' },
};
const noAuth = { kind: 'no-auth', error: 'reply/noauth', text: 'NOAUTH Authentication required.' } as const;
const misconf = { kind: 'misconf', error: 'reply/misconf', text: 'MISCONF Errors writing to the AOF file' } as const;

describe('the tick says what was seen', () => {
  test('a client of the app runs commands', async () => {
    const { links, app, sentence } = await reportOn({ redis: withClient(), web: connected });
    expect([app, sentence]).toEqual(['works', 'web is using Redis']);
    expect(links).toMatchObject([{ app: 'web', address: 'redis:6379', state: 'works', witness: 'server' }]);
  });

  test.each([
    [[], 'web is connected to Redis', 'INFO'],
    [[{ command: 'get', idleSeconds: 40 }], 'web is using Redis', 'GET'],
  ])("a client's own INFO is no use of Redis, beside %j", async (others, sentence, command) => {
    const redis = withClient(0, { cmdstat_info: 'calls=3', cmdstat_get: 'calls=3' }, [{ command: 'info' }, ...others]);
    const entries = (redis.clients as { value: { entries: object[] } }).value.entries;
    entries.shift();
    expect(await reportOn({ redis, web: connected })).toMatchObject({ sentence, links: [{ command }] });
  });

  test.each<[string, Situation]>([
    ['is between two requests', {}],
    ["is behind a Mac's NAT", { web: { connections: null } }],
    ['uses a server without CLIENT LIST', { web: connected, redis: { clients: { state: 'refused', reply: 'ERR' } } }],
  ])('an app that %s has settings that work', async (_, situation) => {
    expect(await reportOn(situation)).toMatchObject({
      app: 'not-seen',
      mark: 'works',
      exit: 0,
      sentence: "Redis is working with web's settings",
    });
  });

  test.each([[null], [{ state: 'stopped' }] as const])('no app runs, or a batch job is done', async (web) => {
    expect(await verdict({ web })).toBe('works 0: Redis is working with the settings in compose.yaml');
  });
});

describe('a server that we found by ourselves', () => {
  const found = (clients: EndpointExample['clients']) =>
    judged(exampleFacts({ target: { isSurveyed: true }, clients } as EndpointExample));

  test('gets no tick without a client, and no alarm', () => {
    expect(found({ value: { groups: [] } })).toMatchObject({ mark: 'unknown', exit: 0, status: 'healthy' });
  });

  test.each([
    ['NULL', 'unknown'],
    ['GET', 'works'],
  ])('whose only client has last sent %s is %s', (command, mark) => {
    const group = { name: '', user: 'default', library: '', host: '127.0.0.1', hosts: 1, count: 1, justOpened: 0 };
    const groups = [
      { ...group, lastCommands: [{ command, count: 1, idleSeconds: 3 }], unread: { count: 0, bytes: 0 } },
    ];
    expect(found({ value: { groups } } as EndpointExample['clients']).mark).toBe(mark);
  });

  test("isn't blamed for a certificate that only Rediscue distrusts", () => {
    const tls = { asked: true, state: 'ok', verifyError: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE', issuerTrusted: false };
    const facts = exampleFacts({ ...unchecked, target: { isSurveyed: true, tls: true }, tls } as EndpointExample);
    const { rootCauses, mark } = judged({ ...facts, checkedFrom: { inside: [], networks: [] } });
    expect(mark).not.toBe('fails');
    expect(rootCauses).toContainEqual(expect.objectContaining({ code: 'tls/untrusted-issuer', severity: 'warning' }));
  });

  test("may have clients if it doesn't list them", () => {
    expect(found({ state: 'refused', reply: 'ERR' }).mark).toBe('works');
  });
});

describe('a check that fails only for lack of a password or TLS', () => {
  test.each([
    ['auth/password-missing', needsPassword],
    ['tls/server-expects-tls', needsTls],
  ])('is a warning while the app runs: %s', async (code, redis) => {
    const report = await reportOn({ redis });
    expect(report).toMatchObject({ mark: 'unknown', exit: 3, sentence: "Can't tell whether web can use Redis" });
    expect(report.rootCauses).toContainEqual(expect.objectContaining({ code, severity: 'warning' }));
  });

  test('counts if the app confirms it, has crashed, or does not run', async () => {
    expect(await verdict({ redis: needsPassword, logs: noAuth })).toBe("fails 1: web can't log in to Redis");
    const withSettings = "fails 1: Can't log in to Redis with REDIS_URL in compose.yaml";
    expect(await verdict({ redis: needsPassword, web: { state: 'crashed' } })).toBe(withSettings);
    expect(await verdict({ redis: needsPassword, web: null })).toBe(withSettings);
  });

  test("isn't confirmed by a failed connection of an earlier run", async () => {
    const text = 'dial tcp: connect: connection refused';
    const at = '2026-11-20T08:59:00.000Z';
    const logs = { kind: 'refused', error: 'connection/refused', address: 'redis:6379', text, at } as const;
    expect(await verdict({ redis: needsPassword, logs })).not.toContain('log in');
  });

  test("names a published image's own variable for TLS", async () => {
    const files = { 'compose.yaml': compose('n8nio/n8n:1', 'EXECUTIONS_MODE: queue, QUEUE_BULL_REDIS_HOST: redis') };
    const { rootCauses } = await reportOn({ files, redis: needsTls, web: { state: 'crashed' } });
    expect(rootCauses[0]?.remedies[0]?.title).toContain('QUEUE_BULL_REDIS_TLS');
  });

  test('does not lead if the app has got a reply', async () => {
    const { rootCauses } = await reportOn({ redis: needsTls, logs: misconf });
    expect(rootCauses.filter(({ severity }) => severity !== 'warning')).toMatchObject([{ code: 'app/logged-error' }]);
    expect(rootCauses.find(({ code }) => code === 'tls/server-expects-tls')?.remedies).toEqual([]);
  });
});

test('a start that gave up is over when the next run has connected', async () => {
  const logs = { kind: 'readiness-timeout', text: 'gave up on redis', at: '2026-11-20T08:59:50.000Z' } as const;
  const report = await reportOn({ redis: withClient(), web: connected, logs });
  expect(report.sentence).toBe('web is using Redis');
  expect(report.rootCauses.map(({ code }) => code)).not.toContain('app/readiness-timeout');
});

test('a start that gave up still fails while the next run of a pod has no connection', () => {
  const ago = (seconds: number) => new Date(Date.parse(exampleNow) - seconds * 1000).toISOString();
  const gaveUp = event({ kind: 'readiness-timeout', address: null, text: 'gave up on redis', at: ago(25) });
  const names = { context: 'kind', namespace: 'shop', name: 'web-1', container: 'web' };
  const pod = { ...names, addresses: ['10.1.1.1'], startedAt: ago(20) };
  expect(judged(exampleFacts(withLog([gaveUp], { from: 'pod', pod })))).toMatchObject({ mark: 'fails', exit: 1 });
});

test("an image's default address is no failure while its container runs", async () => {
  const files = { 'compose.yaml': compose('directus/directus:11', 'CACHE_STORE: redis, CACHE_ENABLED: "true"') };
  expect(await reportOn({ files, web: { state: 'crashed' } })).toMatchObject({ mark: 'fails', exit: 1 });
  expect((await reportOn({ files })).exit).not.toBe(1);
  expect(await verdict({ files, redis: withClient(), web: connected })).toBe('works 0: web is using Redis');
});

describe('an older version of an image reads a variable that we think it ignores', () => {
  const variables = 'CACHE_STORE: redis, CACHE_REDIS: "redis://redis:6379"';
  const files = { 'compose.yaml': compose('directus/directus:9', variables) };
  const target = { isSurveyed: true } as const;
  const aboutDefault = ({ links, rootCauses }: ReturnType<typeof judged>) =>
    [...links.map(({ address }) => address), ...rootCauses.map(({ summary }) => summary)].filter((each) =>
      each?.includes('localhost'),
    );

  test('and is connected there', async () => {
    expect(aboutDefault(await reportOn({ files, redis: { ...withClient(), target }, web: connected }))).toEqual([]);
  });

  test('and logs that address, and an error without one', async () => {
    const logs = [
      { kind: 'refused', error: 'connection/refused', address: 'redis:6379', text: 'ECONNREFUSED redis:6379' },
      { kind: 'connection-lost', error: 'client/retries-used-up', text: 'MaxRetriesPerRequestError' },
    ] satisfies Situation['logs'];
    const report = await reportOn({ files, redis: { ...unconnected('refused', ['192.0.2.10']), target }, logs });
    expect(report.links.filter(({ app }) => app === 'web')).toMatchObject([{ address: 'redis:6379', state: 'fails' }]);
    expect(aboutDefault(report)).toEqual([]);
  });
});

test("our way to a server's container isn't that of an app in another network", async () => {
  const files = { 'compose.yaml': `${compose()}    networks: [front]\nnetworks: { front: {} }\n` };
  expect((await reportOn({ files })).links).toMatchObject([{ app: 'web', state: 'unknown' }]);
});

test('a written address fails although the app runs, unless it is connected at another one', async () => {
  const redis = unconnected('refused', ['192.0.2.10']);
  expect(await verdict({ redis })).toBe("fails 1: Can't reach Redis with web's settings");
  const elsewhere = { connections: [{ from: '172.18.0.3:41002', to: '172.18.0.9:6379' }] };
  expect(await verdict({ redis, web: elsewhere })).toBe("unknown 3: Can't tell whether web can use Redis");
});

test('the server shows an app that is locked out, without any log', async () => {
  const report = await reportOn({ redis: withClient(16, { errorstat_NOAUTH: 'count=17' }), web: connected });
  expect(report).toMatchObject({ app: 'fails', exit: 1, sentence: "web can't log in to Redis" });
  expect(report.rootCauses[0]?.summary).toContain('refuses the commands of web');
});

describe('refusals during the check, of the command that the app sent last', () => {
  const during = (counted: { refused: number; calls: number; connections?: number }, others: object[] = []) => {
    const { refused, calls, connections = 0 } = counted;
    const own = withClient(
      0,
      { cmdstat_set: 'calls=90,usec=9,rejected_calls=40', errorstat_NOAUTH: 'count=40' },
      others,
    );
    const commands = [{ command: 'SET', calls, refused, failed: 0 }];
    const errors = { codes: { NOAUTH: refused }, commands, connections, calls };
    return verdict({ redis: { ...own, rates: { value: { errors } } }, web: connected });
  };
  const stranger = { id: 8, address: '172.18.0.9:41000' };

  test("are the app's if no other client may have got them", async () => {
    expect(await during({ refused: 4, calls: 0 })).toBe("fails 1: web can't log in to Redis");
    expect(await during({ refused: 4, calls: 0 }, [stranger])).toBe("fails 1: web can't log in to Redis");
  });

  test('may be those of a health check', async () => {
    expect(await during({ refused: 1, calls: 0, connections: 1 })).toMatch(/^works 0/);
  });

  test('take the tick away, and accuse nobody, if one of two clients is refused', async () => {
    expect(await during({ refused: 4, calls: 4 }, [stranger])).toBe(
      'unknown 0: Redis works, but it keeps refusing a client, which may be web',
    );
  });

  test('may be those of a client that has sent another command since', async () => {
    expect(await during({ refused: 4, calls: 4 }, [{ ...stranger, command: 'ping' }])).toMatch(/^unknown 0/);
  });
});

test("a health check's NOAUTH doesn't turn the app's refused writes into a refused login", async () => {
  const redis = withClient(16, { errorstat_OOM: 'count=16', errorstat_NOAUTH: 'count=90' });
  const { links } = await reportOn({ redis, web: connected });
  expect(links).not.toContainEqual(expect.objectContaining({ state: 'fails', stage: 'login' }));
});

test('refused logins from its address go on beside an older connection, and are over with a newer one', async () => {
  const entry = { reason: 'auth', count: 16, ageSeconds: 1, client: '172.18.0.3:40000', username: 'default' };
  const withAge = (ageSeconds: number) => {
    const own = withClient(0, {}, [{ id: 8, address: '172.18.0.3:41003', ageSeconds }]);
    const acl = { log: { state: 'ok', value: [{ ...entry, object: 'AUTH', context: 'toplevel' }] } };
    return verdict({ redis: { ...own, acl } as EndpointExample, web: connected });
  };
  expect(await withAge(500)).toMatch(/^unknown 0: .* keeps refusing/);
  expect(await withAge(1)).toBe('works 0: web is using Redis');
});

test.each([
  [600, 0, /^fails 1/],
  [3, 0, /^(?!fails)\w+ 0/],
  [3, 4, /^fails 1/],
])(
  'logins were refused 5 s ago: an app that started %d s ago, after %d crashes',
  async (seconds, restarts, expected) => {
    const entry = { reason: 'auth', count: 16, ageSeconds: 5, client: '172.18.0.3:40000', username: 'default' };
    const acl = { log: { state: 'ok', value: [{ ...entry, object: 'AUTH', context: 'toplevel' }] } };
    const startedAt = new Date(Date.parse(exampleNow) - seconds * 1000).toISOString();
    expect(await verdict({ redis: { acl } as EndpointExample, web: { startedAt, restarts } })).toMatch(expected);
  },
);

test("one connection doesn't vouch for another address that is written for the app", async () => {
  const other = 'redis://queue:6379';
  const files = { 'compose.yaml': compose('shop:1', `REDIS_URL: "redis://redis:6379", QUEUE_REDIS_URL: "${other}"`) };
  const queue = {
    ...unconnected('refused', ['192.0.2.99']),
    resolve: { addresses: [{ address: '192.0.2.99', family: 4 as const }] },
  };
  const more = { [other]: { endpoints: { 'queue:6379': queue } } };
  expect(await verdict({ files, redis: withClient(), web: connected, more })).toBe(
    'unknown 0: Redis works, but not at queue:6379, which web may need',
  );
});

test("refusals of a compose replica aren't the app's, and name the replica", async () => {
  const refusals = { cmdstat_sync: 'calls=0,usec=0,rejected_calls=900', errorstat_NOAUTH: 'count=900' };
  const commands = [{ command: 'SYNC', calls: 0, refused: 200, failed: 0 }];
  const errors = { codes: { NOAUTH: 200 }, commands, connections: 200, calls: 0 };
  const servers =
    '    command: redis-server --requirepass kq83hvTz01mmXa7p\n' +
    '  replica:\n    image: redis:8\n    command: redis-server --replicaof redis 6379\n  web:';
  const { links, rootCauses } = await reportOn({
    files: { 'compose.yaml': compose().replace('  web:', servers) },
    redis: { ...withClient(0, { ...refusals, connected_slaves: '0' }), rates: { value: { errors } } },
    web: connected,
  });
  expect(links).not.toContainEqual(expect.objectContaining({ reason: 'refusals' }));
  expect(rootCauses).toContainEqual(
    expect.objectContaining({ code: 'auth/replica-credentials-missing', severity: 'error' }),
  );
});
