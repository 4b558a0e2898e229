import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  type Server,
  startCluster,
  startReplicated,
  startSentinels,
  World,
} from '../../../../../testbed/index.ts';
import type { RunDocument } from '../../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../../run.ts';
import { SteadyClient } from '../../steady-client.ts';

const world = new World();
let primary: Server;
let replicas: Server[];
let folder: string;

/** A primary with two replicas, and an application that uses it all the time. */
beforeAll(async () => {
  ({ primary, replicas } = await startReplicated(world, { replicas: 2, primary: { config: { maxmemory: '100mb' } } }));
  folder = projectAt(`redis://127.0.0.1:${primary.port}`);
});
afterAll(() => world.end());

function projectAt(url: string): string {
  const path = join(world.folder, `project-${url.replaceAll(/\W+/g, '-')}`.slice(0, 60));
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, '.env'), `REDIS_URL=${url}\n`);
  return path;
}

const environment = { DOCKER_HOST: 'unix:///nonexistent' };
const config = (...args: string[]) => runCommand(world, callInGroup('config', args), { folder, environment });
const documentOf = ({ stdout }: { stdout: string }): RunDocument => JSON.parse(stdout);
const setting = async (server: Server, name: string) =>
  String(((await server.call('CONFIG', 'GET', name)) as unknown[])[1]);
const everywhere = (name: string) => Promise.all([primary, ...replicas].map((server) => setting(server, name)));

test('settings change on all servers and in their files while an application loses nothing', async () => {
  await using application = await SteadyClient.nodeRedis(primary.port);
  const changes = ['maxmemory=200mb', 'maxmemory-policy=AllKeys-LRU', 'appendonly=on', 'min-replicas-to-write=1'];
  const before = await Promise.all(changes.map((each) => everywhere(each.split('=')[0] ?? '')));
  const { done } = application;
  const applied = await config('apply', ...changes, '--yes', '--json');
  expect(application.done).toBeGreaterThan(done);
  expect(applied).toMatchObject({ status: 0, stderr: '' });
  const { steps } = documentOf(applied);
  expect(steps.map(({ title }) => title).at(-1)).toContain(`the primary 127.0.0.1:${primary.port}`);
  expect(
    await Promise.all(['maxmemory', 'maxmemory-policy', 'appendonly', 'min-replicas-to-write'].map(everywhere)),
  ).toEqual(['209715200', 'allkeys-lru', 'yes', '1'].map((value) => [value, value, value]));
  for (const server of [primary, ...replicas]) {
    const file = readFileSync(server.configFile, 'utf8');
    for (const line of ['maxmemory 200mb', 'maxmemory-policy allkeys-lru', 'appendonly yes'])
      expect(file).toContain(line);
  }
  expect(await config('drift')).toMatchObject({ status: 0, stdout: expect.stringContaining('All 3 servers run') });

  const rolledBack = await config('undo', '--yes');
  expect(rolledBack, rolledBack.stderr).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Undone'),
  });
  expect(await Promise.all(changes.map((each) => everywhere(each.split('=')[0] ?? '')))).toEqual(before);
  expect(readFileSync(primary.configFile, 'utf8')).toContain('maxmemory 100mb');
  await eventually('the application has written much', () => application.done > 100);
  expect(application.failures).toEqual([]);
});

test('a change that stops writes is set back by itself', async () => {
  const plan = await config('plan', 'min-replicas-to-write=3');
  expect(plan.stdout).toContain('refuses all writes at once: it needs 3 replicas, and has 2');
  const applied = await config('apply', 'min-replicas-to-write=3', '--yes', '--json');
  expect(applied.status).toBe(1);
  expect(documentOf(applied)).toMatchObject({ outcome: 'undone', lead: expect.stringContaining('NOREPLICAS') });
  expect(await everywhere('min-replicas-to-write')).toEqual(['0', '0', '0']);
});

test('drift names the setting, the file, and the command that makes both equal', async () => {
  await primary.call('CONFIG', 'SET', 'maxmemory', '150mb');
  const found = await config('drift');
  expect(found.status).toBe(1);
  expect(found.stdout).toMatch(/maxmemory +150 MiB +100mb +127\.0\.0\.1:\d+, .*redis\.conf:\d+/);
  expect(found.stdout).toContain('rediscue config apply maxmemory=100mb');
  expect(await config('apply', 'maxmemory=150mb', '--yes')).toMatchObject({ status: 0 });
  expect(readFileSync(primary.configFile, 'utf8')).toContain('maxmemory 150mb');
  expect((await config('drift')).status).toBe(0);
});

test.each([
  [['maxmemroy=1gb'], 2, 'Did you mean maxmemory?'],
  [['maxmemory-policy=allkeys-lur'], 2, 'Did you mean allkeys-lru?'],
  [['maxmemory=lots'], 2, "maxmemory can't be"],
  [['maxmemory'], 2, 'no setting has a value'],
  [['databases=4'], 3, 'only when it starts'],
  [['requirepass=x'], 3, 'acl rotate'],
  [['port=1'], 3, 'cut off clients'],
])('%j is refused before anything changes', async (words, status, text) => {
  const { stderr, ...answer } = await config('apply', ...words, '--yes');
  expect({ status: answer.status, stderr }).toEqual({ status, stderr: expect.stringContaining(text) });
});

test('in production, the command or the person has to name the target', async () => {
  const url = `redis://127.0.0.1:${primary.port}`;
  const settings = join(folder, 'rediscue.yaml');
  writeFileSync(settings, `targets:\n  shop:\n    url: ${url}\n    environment: production\n`);
  const before = await everywhere('hz');
  expect(await config('apply', 'hz=30', '--target', url, '--yes')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('shop is production'),
  });
  expect(await everywhere('hz')).toEqual(before);
  const run = (target: string) =>
    runCommand(world, ['run', 'raise-memory-limit', '--target', target, '--yes'], { folder, environment });
  expect(await run(url)).toMatchObject({ status: 2, stderr: expect.stringContaining('shop is production') });
  const words = ['run', 'raise-memory-limit', '--target', url, '--dry-run', '--save-plan', '--json'];
  const { plan } = documentOf(await runCommand(world, words, { folder, environment }));
  expect(await runCommand(world, ['run', '--plan', plan ?? '', '--yes'], { folder, environment })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('shop is production'),
  });
  expect(await config('apply', 'hz=30', '--target', 'shop', '--yes')).toMatchObject({ status: 0 });
  expect(await everywhere('hz')).toEqual(['30', '30', '30']);
  rmSync(settings);
});

test('behind Sentinels and in a cluster, every data server changes, and no Sentinel', async () => {
  const group = await startSentinels(world, { replicas: 1, sentinels: 3, lines: patientSentinels });
  const cluster = await startCluster(world, { primaries: 3, replicas: 0 });
  for (const [target, servers] of [
    [group.target(), [group.primary, ...group.replicas]],
    [cluster.target, cluster.nodes],
  ] as const) {
    const applied = await config('apply', 'maxmemory=64mb', '--target', target, '--yes', '--json');
    expect(applied, target).toMatchObject({ status: 0 });
    expect(documentOf(applied).steps).toHaveLength(servers.length);
    for (const server of servers) expect(await setting(server, 'maxmemory')).toBe('67108864');
  }
});
