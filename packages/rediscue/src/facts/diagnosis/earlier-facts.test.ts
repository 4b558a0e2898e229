import { expect, test } from 'vitest';
import { exampleFacts } from '../../diagnose/judge/causes/example-facts.ts';
import { configFile, unconnected } from '../../diagnose/judge/causes/examples/parts.ts';
import { causes } from '../../diagnose/judge/causes/generated/index.ts';
import { judge } from '../../diagnose/judge/index.ts';
import { parseFacts } from '../index.ts';

const winner = 'redis://:***@old-redis.example:6379/0';
const loser = 'redis://:***@redis.example:6379/0';

/** What earlier releases saved where one declaration beat another: all that they knew of the winner is in `rule`. */
const savedWith = (rule: string): unknown => {
  const place = { file: 'docker-compose.yml', line: 9 };
  const facts = exampleFacts({
    targets: {
      [winner]: { endpoints: { 'old-redis.example:6379': unconnected('refused') } },
      [loser]: {
        endpoints: {
          'redis.example:6379': {
            target: { shadowOf: winner, sources: [{ kind: 'file', name: 'REDIS_URL', place }] },
          },
        },
      },
    },
  });
  const rivals = { overridden: [{ name: loser, differs: 'endpoint', place, rule }] };
  const at = { subject: 'old-redis.example:6379', target: winner, at: facts.takenAt, durationMs: 1 };
  return JSON.parse(
    JSON.stringify({ ...facts, facts: [...facts.facts, { ...at, id: 'r1', probe: 'rivals', data: rivals }] }),
  );
};

test.each([
  [
    'the running container shop-api-1 beats environment of api for REDIS_URL',
    'config/change-not-applied',
    'The container shop-api-1 ',
  ],
  ['the running pod web-0 beats env of web for REDIS_URL', 'config/change-not-applied', 'The pod web-0 '],
  ['the running Deployment web beats env of web for REDIS_URL', 'config/change-not-applied', 'The Deployment web '],
  [
    'the environment beats .env for REDIS_URL',
    'config/conflicting-sources',
    'the environment beats .env for REDIS_URL',
  ],
  ['env_file my files/.env beats .env for REDIS_URL', 'config/conflicting-sources', 'my files/.env beats .env'],
  ['REDIS_URL beats VALKEY_URL', 'config/conflicting-sources', 'REDIS_URL beats VALKEY_URL'],
])('facts of an earlier release give the same code: %s', (rule, code, text) => {
  const { roots } = judge(parseFacts(savedWith(rule)), causes);
  expect(roots.map(({ finding }) => [finding.cause.code, finding.found.summary])).toEqual([
    [code, expect.stringContaining(text)],
  ]);
});

test.each([
  '`/etc/redis/a.conf` is included again',
  'more than 32 files are included',
  'more than 5000 directives',
  '`/etc/redis/conf.d/*` matches more than 64 files',
])('what ended only our own reading of a redis.conf still keeps no server down: %s', (reason) => {
  const problems = [{ place: { file: '/srv/app/redis.conf', line: 1 }, reason }];
  const facts = exampleFacts({ ...unconnected('refused'), configFile: configFile([['port', '6379']], { problems }) });
  const { roots } = judge(parseFacts(JSON.parse(JSON.stringify(facts))), causes);
  expect(roots.map(({ finding }) => finding.cause.code)).toEqual(['process/not-running']);
});

test.each([
  null,
  { kind: 'redis-conf', name: 'redis.conf', place: { file: 'redis.conf' }, data: 7 },
  { kind: 'cloud-service', name: 'api', place: { file: 'main.tf' }, data: { address: 'api', redis: 7 } },
])('an object that fits no release is refused by the schema: %j', (object) => {
  const facts = exampleFacts({});
  const at = { subject: 'main.tf', target: null, at: facts.takenAt, durationMs: 1 };
  const saved = {
    ...facts,
    facts: [...facts.facts, { ...at, id: 'o1', probe: 'objects', data: { objects: [object] } }],
  };
  expect(() => parseFacts(JSON.parse(JSON.stringify(saved)))).toThrow(
    expect.objectContaining({
      issues: expect.arrayContaining([expect.objectContaining({ path: expect.arrayContaining(['objects', 0]) })]),
    }),
  );
});

const client = { library: 'bullmq', variable: 'REDIS_URL', switch: null };
const dualStack = { name: 'QUEUE_BULL_REDIS_DUALSTACK', since: 'n8n 1.79.0' };

test.each([
  ['never-connected', 'app.js', 'cache', { legacy: true }, 'legacyMode: true'],
  ['azure-port', 'main.bicep', '${cache.properties.port}', {}, '${cache.properties.sslPort}'],
  ['hosted-client', 'app.js', 'Render', { ...client, fault: 'own-machine' }, 'On Render, Redis is another service'],
  ['hosted-client', 'app.js', 'Heroku', { ...client, fault: 'own-certificate' }, 'which Heroku has signed itself'],
  ['hosted-client', 'app.js', 'Fly.io', { ...client, fault: 'ipv4-only' }, 'on Fly.io, but bullmq asks for IPv4'],
  [
    'hosted-client',
    '.env',
    'Railway',
    { ...client, fault: 'ipv4-only', switch: dualStack },
    'DUALSTACK=true (n8n 1.79.0 or later)',
  ],
  [
    'refused-form',
    'app.js',
    'REDIS_URL',
    { library: 'redis-py', misfit: 'no-scheme', text: 'a:1', shownAt: null, platform: null },
    'Write redis://a:1',
  ],
  [
    'platform-without-redis',
    'app.json',
    'Heroku',
    { ...client, readAt: { file: 'app.js', line: 1 }, add: '"heroku-redis"' },
    'heroku-redis',
  ],
])('a saved verdict %s gives the same fix', (kind, file, name, data, fix) => {
  const objects = [{ kind, name, place: { file, line: 2 }, data }];
  const fact = { id: 'e1', probe: 'objects', subject: file, target: null, durationMs: 0, data: { objects } };
  const { takenAt, ...rest } = exampleFacts({});
  const facts = parseFacts({ ...rest, takenAt, look: 'files', facts: [{ ...fact, at: takenAt }] });
  expect(JSON.stringify(judge(facts, causes).findings.map(({ finding }) => finding.found))).toContain(fix);
});

test.each([
  [loser, { kind: 'target', target: loser }],
  [`${loser} from here`, { kind: 'target-access', target: loser }],
  [`the queues of ${winner}`, { target: winner }],
  ['the log of web-0', { kind: 'log' }],
  ['the logs of the namespace shop', { kind: 'namespace-logs' }],
  ['containers of this machine', {}],
])('a saved note on %s gets the fields that reports read', (what, fields) => {
  const note = { what, why: 'no answer' };
  const saved = { ...(savedWith('') as object), notChecked: [note] };
  expect(parseFacts(saved).notChecked).toEqual([{ ...note, ...fields }]);
});
