import { expect, test } from 'vitest';
import { filesOf } from '../files/files.fixture.ts';
import { detectAll } from '../findings.ts';
import { factsOfFiles } from '../project.ts';
import { reportedFixes } from '../reported-fixes.ts';
import { projectView } from '../view.ts';
import { event, withLog } from './app/example-looks.ts';
import loggedError from './app/logged-error.ts';
import dataNotPersisted from './container/data-not-persisted.ts';
import mutableImage from './container/mutable-image.ts';
import type { Cause } from './define.ts';
import { containers, exampleContainer, logOf } from './example-parts.ts';
import { deadServer } from './example-servers.ts';
import { type EndpointExample, type ExampleFacts, exampleFacts, exampleNow } from './examples.ts';
import notSameNetwork from './network/not-same-network.ts';
import formatTooNew from './persistence/format-too-new.ts';

const url = 'redis://redis:6379';
const app = `  app:\n    image: shop:1\n    environment: { REDIS_URL: "${url}" }\n`;
const withRedis = (image: string, more = '') => `  redis:\n    image: ${image}\n${more}${app}`;

/** The first fix of each finding, in a running compose project with these services. */
async function fixesOf(cause: Cause, services: string, redis: EndpointExample, machine: object = {}) {
  const live = exampleFacts({ targets: { [url]: { endpoints: { 'redis:6379': redis } } }, machine } as ExampleFacts);
  const read = await factsOfFiles(filesOf({ 'compose.yaml': `services:\n${services}` }));
  const all = [...read.facts, ...live.facts.filter(({ probe }) => probe !== 'target')];
  const facts = { ...live, facts: all.map((fact, index) => ({ ...fact, id: `e${index}` })) };
  const { findings } = detectAll(facts, projectView(facts), [cause]);
  return findings.map(({ found }) => reportedFixes(found.remedies ?? [])[0]);
}

const running = (over: Parameters<typeof exampleContainer>[0] = {}) => ({
  containers: containers(exampleContainer(over)),
});

const appLogs = (over: Parameters<typeof event>[0]) => ({
  ...withLog([event(over)], {
    from: 'container',
    container: { name: 'shop-app-1', runtime: 'docker', state: 'running' },
  }).machine,
  appContainers: {
    containers: [{ name: 'shop-app-1', service: 'app', state: 'running', restartCount: 0, networks: ['shop_default'] }],
  },
});
const missesName = appLogs({ kind: 'name-not-found', address: 'redis' });

test('a version is set in the file only once', async () => {
  const editsOf = async (image: string) =>
    (await fixesOf(mutableImage, withRedis(image), running({ image: 'redis' })))[0]?.edits ?? [];
  expect(await editsOf('redis')).toHaveLength(1);
  expect(await editsOf('redis:8.8.0')).toEqual([]);
});

test('the first fix for a missing volume carries the keys over', async () => {
  expect(await fixesOf(dataNotPersisted, withRedis('redis:8'), running({ mounts: [] }))).toMatchObject([
    { commands: [], runbook: 'recreate-container' },
  ]);
});

test('a snapshot that is too new leads to the image of the service', async () => {
  const log = logOf('exited', { kind: 'rdb-too-new', text: "Can't handle RDB format", detail: { version: '12' } });
  const redis = { ...deadServer, ...running({ state: 'exited' }), log };
  expect(await fixesOf(formatTooNew, withRedis('redis:7.0'), redis)).toMatchObject([
    { places: [{ line: 3 }], commands: ['docker compose up -d redis'] },
  ]);
});

test('a container is created again to join a network', async () => {
  const apart = withRedis('redis:8', '    networks: [back]\n');
  const joined = `${apart}    networks: [default, back]\n`;
  const redisIn = (name: string) => running({ networks: [{ name, address: '172.19.0.2' }] });
  const recreated = [{ commands: [expect.stringMatching(/compose up .*app$/)] }];
  expect(await fixesOf(notSameNetwork, apart, redisIn('shop_back'))).toMatchObject(recreated);
  expect(await fixesOf(notSameNetwork, joined, redisIn('shop_back'), missesName)).toMatchObject(recreated);
  expect(await fixesOf(notSameNetwork, withRedis('redis:8'), redisIn('shop_default'), missesName)).toEqual([]);
});

test("another project's Redis is only suggested to an app that misses its name, and has none", async () => {
  const elsewhere = [{ name: 'cache-redis-1', network: 'cache_default' }];
  const redis = { ...deadServer, containers: { ...containers(), elsewhere } };
  const [fix] = await fixesOf(notSameNetwork, app, redis, missesName);
  expect(fix?.title).toContain('networks: [default, cache_default]');
  expect(fix?.edits ?? []).toEqual([]);
  expect(await fixesOf(notSameNetwork, app, redis)).toEqual([]);
  expect(await fixesOf(notSameNetwork, `${app}  cache:\n    image: redis:8\n`, redis, missesName)).toEqual([]);
});

test.each([
  [0, 'ok', 0],
  [60, 'ok', 1],
  [0, 'err', 1],
])('MISCONF in the log, %i s after the last save, with the status %s: %i findings', (seconds, status, count) => {
  const value = { rdb_last_save_time: String(Date.parse(exampleNow) / 1000 - seconds), rdb_last_bgsave_status: status };
  const { appLog } = appLogs({ kind: 'misconf', error: 'reply/misconf', address: null });
  const facts = exampleFacts({ endpoints: { 'redis.example:6379': { info: { value } } }, machine: { appLog } });
  expect(detectAll(facts, projectView(facts), [loggedError]).findings).toHaveLength(count);
});

test.each([
  [false, 'warning'],
  [true, 'critical'],
])('the log says that the server has no password, which is %s now: %s', (openWithoutLogin, severity) => {
  const { appLog } = appLogs({ kind: 'no-password-configured', error: 'reply/no-password-configured', address: null });
  const facts = exampleFacts({
    endpoints: { 'redis.example:6379': { auth: { openWithoutLogin } } },
    machine: { appLog },
  });
  expect(detectAll(facts, projectView(facts), [loggedError]).findings.map((each) => each.severity)).toEqual([severity]);
});
