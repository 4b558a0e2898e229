import { afterEach, beforeEach, expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { diagnose } from '../../src/diagnose/index.ts';
import { endpointsOf, openServer } from '../../src/diagnose/sources/probes/open-server.ts';
import type { FactData } from '../../src/facts/index.ts';
import { parseTarget } from '../../src/redis/target/index.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const { signal } = new AbortController();
const look = (url: string, environment: Record<string, string> = {}) =>
  diagnose(
    { targets: [url], project: world.folder, budgetMs: 30_000, windowMs: 50, write: false, environment },
    signal,
  );

test('what our own commands did to a server is not taken for the doing of the application', async () => {
  const server = await startServer(world, { config: { 'slowlog-log-slower-than': '0' } });
  const url = `redis://127.0.0.1:${server.port}`;
  const target = parseTarget(url, { kind: 'argument', name: null, place: null });
  for (const endpoint of endpointsOf(target)) {
    const { connection } = await openServer(endpoint, target, signal);
    await connection.pipeline(
      [
        ['SCAN', '0'],
        ['FLUSHALL', 'ASYNC'],
      ],
      { timeoutMs: 5000, signal },
    );
    connection.close();
  }
  await server.call('KEYS', '*');
  const { facts } = await look(url);
  const slowlog = facts.facts.find(({ probe }) => probe === 'slowlog')?.data as Extract<
    FactData<'slowlog'>,
    { state: 'ok' }
  >;
  const commands = slowlog.value.entries.map(({ command }) => command.toLowerCase());
  expect(commands).toContain('keys');
  expect(commands.filter((command) => ['scan', 'flushall'].includes(command))).toEqual([]);
});

test('a command that was refused once is a warning, and one that the application repeats an error', async () => {
  const [password, admin] = [world.secret('app'), world.secret('admin')];
  const server = await startServer(world, {
    config: { requirepass: admin, user: `app on >${password} ~* &* +@all -@dangerous +info` },
    login: { password: admin },
  });
  const url = `redis://app:${password}@127.0.0.1:${server.port}`;
  const environment = { REDIS_ADMIN_URL: `redis://:${admin}@127.0.0.1:${server.port}` };
  const typed = await server.client({ username: 'app', password });
  await typed.quietly('FLUSHALL');
  const { report } = await look(url, environment);
  expect(report).toMatchObject({
    status: 'healthy',
    rootCauses: expect.arrayContaining([expect.objectContaining({ code: 'auth/command-denied', severity: 'warning' })]),
  });
  await typed.quietly('FLUSHALL');
  expect((await look(url, environment)).report).toMatchObject({
    status: 'degraded',
    rootCauses: [{ code: 'auth/command-denied', severity: 'error' }],
  });
});
