import { expect, test } from 'vitest';
import { plainApp } from '../../../facts/apps/app-entry.ts';
import type { SurveyedApp } from '../../../facts/apps/surveyed-app.ts';
import { exampleFacts, exampleNow } from '../../judge/causes/example-facts.ts';
import { connected, factsOf, judged, withClient } from '../../judge/links/running.fixture.ts';
import { unlinkedApp } from '../links/unlinked.ts';
import { verdictOf } from './index.ts';

const ago = (seconds: number): string => new Date(Date.parse(exampleNow) - seconds * 1000).toISOString();

const unknownError = (seconds: number, log = 'app.log'): Partial<SurveyedApp> => ({
  errors: [{ error: null, namesRedis: true, text: 'REDIS: cannot frobnicate', at: ago(seconds), log }],
});

test.each([
  ['NULL', 'unknown'],
  ['auth', 'unknown'],
  ['ping', 'unknown'],
  ['select', 'unknown'],
  ['rpush', 'works'],
])('a server that was found has one client, whose last command is %s', (command, mark) => {
  const group = { name: '', user: 'default', library: '', host: '127.0.0.1', hosts: 1, count: 1 };
  const unused = { justOpened: 0, patterns: 0, unread: { count: 0, bytes: 0 } };
  const groups = [{ ...group, ...unused, lastCommands: [{ command, count: 1, idleSeconds: 5 }] }];
  const server = { target: { isSurveyed: true as const }, clients: { value: { groups } } };
  expect(judged(exampleFacts({ endpoints: { '127.0.0.1:6379': server } })).mark).toBe(mark);
});

test('an unexplained error about Redis allows no tick, until Redis runs a later command of that app', async () => {
  const line = async (seconds: number, redis = {}) => {
    const web = { ...connected, ...unknownError(seconds) };
    const running = { servers: [], apps: [plainApp('container', 'shop-web-1', web)] };
    return verdictOf({ ...judged(await factsOf({ web, redis })), running }).sentence;
  };
  expect(await line(5)).toBe('Redis works, but web has logged an error about it');
  expect(await line(0, withClient())).toBe('Redis works, but web has logged an error about it');
  expect(await line(5, withClient())).toBe('web is using Redis');
  expect(await line(900)).toBe("Redis is working with web's settings");
});

test("one app's later command doesn't end another app's error, and the report names that app", async () => {
  const web = { ...connected, ...unknownError(5) };
  const apps = [
    plainApp('container', 'shop-web-1', web),
    plainApp('unit', 'mail.service', unknownError(3, 'mail.log')),
  ];
  const report = { ...judged(await factsOf({ web, redis: withClient() })), running: { servers: [], apps } };
  expect(verdictOf(report).sentence).toBe('Redis works, but mail.service has logged an error about it');
  expect(unlinkedApp(report)).toMatchObject([{ who: 'mail.service' }]);
});

test('an app whose new run is served is running, although it has just crashed', async () => {
  const errors = [{ error: 'reply/readonly', namesRedis: true, text: 'READONLY', at: ago(601), log: 'app.log' }];
  const web = { ...connected, state: 'crashed', restarts: 3, startedAt: ago(600), errors } as const;
  expect(judged(await factsOf({ web, redis: withClient() })).sentence).toBe('web is using Redis');
});
