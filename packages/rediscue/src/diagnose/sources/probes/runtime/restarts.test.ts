import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { parseTarget } from '../../../../redis/target/index.ts';
import { ProbeContext } from '../context.ts';
import type { ReachedServer } from '../interface.ts';
import { probeRuntime } from './index.ts';
import { readInspect } from './inspect.ts';

const line = (text: string) => `1:M 20 Nov 2026 10:00:00.000 # ${text}\n`;
const started = line('oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
const ready = `${started}${line('Ready to accept connections tcp')}`;
const denied = `${started}${line("Can't open or create append-only dir appendonlydir: Permission denied")}`;
const crashed = `${ready}${line('Redis 7.2.5 crashed by signal: 11')}`;

/** What the probe records of a container with this output. Null: the engine refuses to return it. */
async function probe(output: string | null, startedAgoMs: number, { isWorking = false, delayMs = 0, over = {} } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'rediscue-restarts-'));
  const socketPath = join(folder, 'engine.sock');
  const server = createServer((_, response) => response.writeHead(output === null ? 500 : 200).end(output ?? ''));
  await new Promise<void>((resolve) => server.listen(socketPath, resolve));
  onTestFinished(() => {
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true, force: true });
  });
  const now = Date.parse('2026-11-20T10:00:00Z');
  const inspected = readInspect({
    Id: 'c1',
    Name: '/cache',
    RestartCount: 5,
    State: { Status: 'running', StartedAt: new Date(now - startedAgoMs).toISOString() },
    Config: { Image: 'redis:7.2' },
    HostConfig: { PortBindings: { '6379/tcp': [{ HostIp: '127.0.0.1', HostPort: '6379' }] } },
    ...over,
  });
  const listed = { id: 'c1', names: ['cache'], image: 'redis:7.2', command: '', state: 'running', service: null };
  const engine = {
    address: { socketPath },
    runtime: 'docker',
    listed: [{ ...listed, hostPorts: [6379], addresses: [] }],
    inspect: () => sleep(delayMs, inspected),
  };
  const engines = Promise.resolve({ engines: [engine], failed: [] });
  const context = new ProbeContext(
    { budgetMs: 600_000, windowMs: 200, write: false, project: folder, environment: {}, engines },
    new AbortController().signal,
    { now: () => now, tick: () => 0, patience: () => 1 },
  );
  const target = parseTarget('redis://127.0.0.1:6379', { kind: 'argument', name: null, place: null }, {});
  const endpoint = { subject: '127.0.0.1:6379', host: '127.0.0.1', port: 6379, path: null };
  const reached: ReachedServer = {
    connection: isWorking ? ({} as NonNullable<ReachedServer['connection']>) : null,
    adminConnection: null,
    speaks: isWorking ? 'data' : 'nothing',
    remoteAddress: null,
    localAddress: null,
  };
  await probeRuntime(endpoint, target, reached, context);
  return { log: context.get('log', endpoint.subject, target.fact.name), notChecked: context.notChecked };
}

test.each([
  ['has failed', denied + denied, 500, 'exited'],
  ['has only begun', denied + started, 500, 'exited'],
  ['has not crashed yet', crashed + ready, 500, 'crashed'],
  ['has lasted', crashed + ready, 600_000, 'ready'],
  ['has only begun, and the one before was healthy', ready + started, 500, 'unknown'],
])('the log of a restarted container whose last run %s', async (_, output, startedAgoMs, ended) => {
  expect((await probe(output, startedAgoMs)).log?.ended).toBe(ended);
});

test("a log that the engine doesn't return is listed as not checked", async () => {
  expect((await probe(null, 500)).notChecked).toMatchObject([{ what: 'the log of the container cache' }]);
});

test('a larger budget gives a slow engine more time', async () => {
  expect((await probe('', 500, { isWorking: true, delayMs: 700 })).notChecked).toEqual([]);
});

test("a failing container in the host's network is found in the moment that it runs", async () => {
  const over = {
    Path: 'redis-server',
    Config: { Image: 'redis:7.2', Cmd: ['redis-server'] },
    HostConfig: { NetworkMode: 'host' },
  };
  expect((await probe(denied + started, 500, { over })).log?.ended).toBe('exited');
});

test('a run that began after a long pause, and after the inspection, hides no failure', async () => {
  const over = { State: { Status: 'restarting', StartedAt: '2026-11-20T09:59:00Z' } };
  expect((await probe(denied + started, 0, { over })).log?.ended).toBe('exited');
});
