import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePort, Stranger, World } from '../../../../../../../testbed/index.ts';
import { announcedAt, endpointAt, parseTarget } from '../../../../redis/target/index.ts';
import { entitled } from './entitled.ts';
import { probe } from './probed.fixture.ts';

let world: World;
let stranger: Stranger;
const password = 'the-same-for-both';
beforeAll(async () => {
  world = new World();
  stranger = await Stranger.start(world, password);
});
afterAll(() => world.end());

test('a server gets credentials where the target names it, or a server of the target announces it', async () => {
  const named = endpointAt('127.0.0.1', await freePort());
  const url = `redis://:${password}@${named.subject}`;
  const environment = { REDIS_ADMIN_URL: url };
  const { port } = stranger.server;
  expect((await probe(url, { environment, endpoint: endpointAt('127.0.0.1', port) })).get('auth')).toMatchObject({
    outcome: 'missing',
    tries: [],
  });
  expect(await stranger.logins()).toEqual([]);
  expect(
    (await probe(url, { environment, endpoint: announcedAt('127.0.0.1', port, named) })).get('auth'),
  ).toMatchObject({ outcome: 'accepted' });
  expect((await probe(`redis://:${password}@127.0.0.1:${port}`)).get('auth')).toMatchObject({ outcome: 'accepted' });
  expect(await stranger.logins()).toEqual([expect.stringMatching(/^AUTH came \d+ times$/)]);
});

test('the usual port gets no password when the declared one is not valid', () => {
  const passwordFor = (port: string) => {
    const source = { kind: 'environment', name: 'REDIS_URL', place: null } as const;
    const target = parseTarget(`redis://:${password}@127.0.0.1${port}`, source, {});
    return entitled(endpointAt('127.0.0.1', 6379), target).credentials.password;
  };
  expect([':70001', ':undefined', ':6379', ''].map(passwordFor)).toEqual([null, null, password, password]);
});

test('nothing else logs in: except for our own stack, and a run that checks the passwords it has replaced', () => {
  const sources = new URL('../../../../', import.meta.url);
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.ts') && !/\.(test|fixture)\.ts$/.test(file),
  );
  const senders = files.filter((file) => /[[(]'(AUTH|HELLO)',/.test(readFileSync(new URL(file, sources), 'utf8')));
  expect(senders.toSorted()).toEqual([
    // A random password of its own, to the scratch server that it has started.
    'data/backup/scratch/container-server.ts',
    // Its HELLO has only the connection's name.
    'diagnose/sources/probes/open-directly.ts',
    'diagnose/sources/probes/wire/auth.ts',
    'diagnose/sources/probes/wire/login.ts',
    // It only repeats the login of its connection, at the same address.
    'redis/reopening-connection.ts',
    'run/operations/replication/stack-failover.ts',
    'run/operations/try-old-passwords.ts',
    // The group's own passwords, to its own primary.
    'run/passwords/replication-password.ts',
    'stack/acceptance/checks/access.ts',
    'stack/acceptance/session.ts',
    'stack/acceptance/trial.ts',
    'stack/files/line.ts',
    'stack/supervisor/member-connection.ts',
    'stack/supervisor/rescue.ts',
    // A wrong password, to the server that the right one is for.
    'verify/checks/foundation/authentication.ts',
  ]);
});
