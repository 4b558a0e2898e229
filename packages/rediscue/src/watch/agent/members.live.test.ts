import { createServer, type Server as Listener } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  composeLabels,
  eventually,
  projectFolder,
  Stranger,
  startEngineDouble,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { endpointAt, parseTarget } from '../../redis/target/index.ts';
import { findTargets } from '../../run/diagnose/find-targets.ts';
import { agentClock } from './clock.ts';
import { Members } from './members.ts';
import { type PlannedServer, plan } from './plan.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

function watching(planned: readonly PlannedServer[]) {
  const seen = { returned: 0 };
  const nothing = () => undefined;
  const onReturned = () => {
    seen.returned += 1;
  };
  const members = new Members({
    everyMs: () => 100,
    onResult: nothing,
    onLate: nothing,
    onReturned,
    clock: agentClock,
  });
  members.replace(planned, () => Date.now());
  world.defer(() => members.close());
  const [member] = members;
  return { members, member, seen };
}

test("a container of another project that has the declared server's port gets no password", async () => {
  const stranger = await Stranger.start(world);
  const { port, pid } = stranger.server;
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://:password-of-the-shop@localhost:${port}\n`,
    'docker-compose.yml': `services:\n  redis:\n    image: redis:7.2\n    ports: ['${port}:6379']\n`,
  });
  const labels = Object.fromEntries(composeLabels(world, 'redis', '/srv/mailer').map((label) => label.split('=')));
  const container = { name: 'mailer-redis-1', labels, port, pid };
  const environment = { DOCKER_HOST: await startEngineDouble(world, [container]) };
  const found = await findTargets({ folder, environment, targets: [] });
  const { member } = watching(plan(found, {}, 'here'));
  await eventually('it was checked several times', () => (member?.failures ?? 0) > 3);
  expect(member?.last).toMatchObject({ isUp: false });
  expect(await stranger.logins()).toEqual([]);
});

test('a program on the port of a server that is gone gets no password before a diagnosis has checked it', async () => {
  const password = world.secret();
  const server = await startServer(world, { config: { requirepass: password }, login: { password } });
  const target = parseTarget(`redis://:${password}@127.0.0.1:${server.port}`, {
    kind: 'argument',
    name: null,
    place: null,
  });
  const endpoint = endpointAt('127.0.0.1', server.port);
  const subject = { kind: 'server', group: 'a', host: 'here', instance: endpoint.subject } as const;
  const is = { isSentinel: false, isAbsent: false, isMissed: false };
  const planned = [{ ...is, subject, endpoint, target, targets: [target.fact.name] }];
  const { members, member, seen } = watching(planned);
  await eventually('it is up', () => member?.last?.isUp);
  await server.stop('SIGKILL');
  await eventually('it is down', () => member?.last?.isUp === false);
  let heard = '';
  const other = await new Promise<Listener>((resolve) => {
    const listener = createServer((socket) =>
      socket.on('error', () => undefined).on('data', (data) => (heard += data)),
    );
    listener.listen(server.port, '127.0.0.1', () => resolve(listener));
  });
  world.defer(() => other.close());
  const since = Date.now();
  await eventually('it is noticed', () => seen.returned > 0);
  members.replace(planned, () => since - 1);
  await new Promise((resolve) => setTimeout(resolve, 500));
  expect([heard, seen.returned]).toEqual(['', 1]);
  // These began later. One found nobody who names the server, the other did.
  const missed = planned.map((each) => ({ ...each, isMissed: true }));
  members.replace(missed, () => Date.now());
  const { member: restarted } = watching(missed);
  await new Promise((resolve) => setTimeout(resolve, 500));
  expect([heard, restarted?.last?.isUp ?? false]).toEqual(['', false]);
  members.replace(planned, () => Date.now());
  await eventually('it is asked', () => heard !== '');
});
