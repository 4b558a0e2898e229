import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { startCluster, startSentinels, startServer, World } from '../../../../../testbed/index.ts';
import { atFirst, diagnose, forever, relay } from './relay.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

describe('a stall during the check', () => {
  test('by a long script is reported with the script', async () => {
    const server = await startServer(world, { config: { 'lua-time-limit': '60000' } });
    const other = await server.client();
    await other.call('CLIENT', 'SETNAME', 'nightly-report');
    const script =
      "local function now() local t = redis.call('TIME') return t[1] + t[2] / 1e6 end " +
      'local stop = now() + 4.6 while now() < stop do for i = 1, 1e5 do end end';
    const start = () => {
      other.call('EVAL', script, '0').catch(() => undefined);
      return sleep(300);
    };
    const port = await relay(world, server.port, atFirst(/SLOWLOG/, start));
    const { status, serious } = await diagnose(world, `redis://127.0.0.1:${port}`, '60s');
    expect(status).toBe('degraded');
    expect(serious).toMatchObject([
      { code: 'latency/slow-command', summary: expect.stringContaining('nightly-report') },
    ]);
  });

  test.each([/ROLE/, /\r\nSET\r\n/, /INFO/, /SLOWLOG/])('at %s is a finding', async (request) => {
    const port = await relay(world, (await startServer(world)).port, atFirst(request, forever));
    const { status, codes, text } = await diagnose(world, `redis://127.0.0.1:${port}`, '60s');
    expect({ status, codes }).toEqual({ status: 'degraded', codes: ['latency/stall'] });
    expect(text).not.toContain('UNPAUSE');
  });

  test('that comes back is not blamed on missing rights', async () => {
    const port = await relay(world, (await startServer(world)).port, (request) => /SLOWLOG/.test(request) && forever());
    const { status, notChecked } = await diagnose(world, `redis://127.0.0.1:${port}`, '60s');
    expect(status).not.toBe('healthy');
    expect(notChecked.find(({ what }) => what.startsWith('slowlog'))?.why).toMatch(/^no answer after \d+ ms$/);
  });
});

describe('a write without an answer', () => {
  test('is a pause if other commands are answered meanwhile', async () => {
    const server = await startServer(world);
    await server.call('CLIENT', 'PAUSE', '600000', 'WRITE');
    const { serious } = await diagnose(world, `redis://127.0.0.1:${server.port}`, '60s');
    expect(serious).toMatchObject([{ code: 'process/unresponsive', summary: expect.stringContaining('paused') }]);
  });

  test('is no pause if the whole server waits with it', async () => {
    const writers = new Set<Socket>();
    const port = await relay(world, (await startServer(world)).port, async (request, client) => {
      if (request.includes('\r\nSET\r\n')) writers.add(client);
      while ([...writers].some((writer) => !writer.destroyed)) await sleep(10);
    });
    const { status, text } = await diagnose(world, `redis://127.0.0.1:${port}`, '60s');
    expect(status).not.toBe('healthy');
    expect(text).not.toContain('PAUSE');
  });
});

describe('a primary without an answer is not healthy', () => {
  test.each([/INFO/, /MASTERS/])('behind a Sentinel that falls silent at %s', async (pattern) => {
    const { sentinels } = await startSentinels(world, { sentinels: 1, quorum: 1 });
    const port = await relay(world, sentinels[0]?.port ?? 0, (request) => pattern.test(request) && forever());
    const { status, exit, targets } = await diagnose(world, `sentinel://127.0.0.1:${port}/mymaster`, '10s');
    expect({ status, exit, looked: targets[0]?.looked }).toEqual({ status: 'unknown', exit: 3, looked: false });
  });

  test('in a cluster that has not noticed it yet', async () => {
    const { nodes, target } = await startCluster(world, { config: { 'cluster-node-timeout': '600000' } });
    nodes[2]?.freeze();
    expect((await diagnose(world, target, '30s')).status).not.toBe('healthy');
  });
});

describe('when Rediscue itself is late', () => {
  async function withPassword() {
    const password = world.secret();
    const server = await startServer(world, { config: { requirepass: password }, login: { password } });
    return { server, at: (port: number) => `redis://:${password}@127.0.0.1:${port}` };
  }

  /** Lets a process run only now and then, as an overloaded machine does. */
  async function starve(pid: number, rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round += 1) {
      if (!signal(pid, 'SIGSTOP')) return;
      await sleep(600);
      signal(pid, 'SIGCONT');
      await sleep(20);
    }
  }

  function signal(pid: number, name: NodeJS.Signals): boolean {
    try {
      return process.kill(pid, name);
    } catch {
      return false;
    }
  }

  test.each([/PING/, /AUTH/, /\r\nSET\r\n/, /SLOWLOG/])('a server as slow at %s is healthy', async (request) => {
    const { server, at } = await withPassword();
    let pid = 0;
    const port = await relay(
      world,
      server.port,
      atFirst(request, () => starve(pid, 5)),
    );
    const { status, codes } = await diagnose(world, at(port), '60s', (started) => {
      pid = started;
    });
    expect({ status, codes }).toEqual({ status: 'healthy', codes: [] });
  });

  test('and the budget ends during the login, it says so', async () => {
    const { server, at } = await withPassword();
    let pid = 0;
    const stopPastTheBudget = async () => {
      signal(pid, 'SIGSTOP');
      await sleep(6500);
      signal(pid, 'SIGCONT');
      await forever();
    };
    const port = await relay(world, server.port, atFirst(/AUTH/, stopPastTheBudget));
    const { status, exit, codes, notChecked } = await diagnose(world, at(port), '6s', (started) => {
      pid = started;
    });
    expect({ status, exit, codes }).toEqual({ status: 'unknown', exit: 3, codes: [] });
    expect(notChecked[0]?.why).toContain('Rediscue itself ran');
    expect(JSON.stringify(notChecked)).not.toContain('NOAUTH');
  });

  test('a frozen server is still found', async () => {
    const server = await startServer(world);
    server.freeze();
    const { codes } = await diagnose(world, `redis://127.0.0.1:${server.port}`, '60s', (pid) => void starve(pid, 12));
    expect(codes).toEqual(['process/unresponsive']);
  });
});
