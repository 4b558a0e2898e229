import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { startServer, World } from '../../../../../testbed/index.ts';
import type { Report } from '../../../src/diagnose/report/contract.ts';
import type { Traffic } from '../../../src/facts/servers/traffic.ts';
import { rediscue } from '../../run.ts';
import { diagnose, relay } from './relay.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

describe('a long window', () => {
  /** Holds requests for `holdMs` of every `everyMs`, from the first batch of questions on. */
  function nowAndThen(holdMs: number, everyMs: number): (request: string) => unknown {
    let began: number | undefined;
    return (request) => {
      if (/SLOWLOG/.test(request)) began ??= performance.now();
      const leftMs = everyMs - ((performance.now() - (began ?? performance.now())) % everyMs);
      return leftMs <= holdMs && sleep(leftMs);
    };
  }
  const behind = async (before: (request: string) => unknown) =>
    `redis://127.0.0.1:${await relay(world, (await startServer(world)).port, before)}`;
  const over = (window: string, url: string, onStart?: (pid: number) => void) =>
    diagnose(world, url, '60s', onStart, ['--window', window]);
  const dataOf = ({ evidence }: Report, name: string) =>
    evidence.filter(({ probe }) => probe === name).map(({ data }) => data);

  test.each([
    ['one long stall', 1500, 4000],
    ['repeated short stalls', 500, 1200],
  ])('finds %s, and so does top', async (_, holdMs, everyMs) => {
    const url = await behind(nowAndThen(holdMs, everyMs));
    expect(await over('5s', url)).toMatchObject({ exit: 1, codes: ['latency/stall'] });
    const { status, stdout } = await rediscue(world, ['top', url, '--once', '--window', '5s', '--no-sample']);
    expect(stdout).toMatch(/^! \S+ stopped answering/);
    expect(stdout).toContain(', worst ');
    expect(status).toBe(1);
  });

  test('keeps its rates through a stall that is longer than the limit of a batch', async () => {
    const report = await over('9s', await behind(nowAndThen(5000, 6000)));
    expect(report.codes).toEqual(['latency/stall']);
    expect(dataOf(report, 'rates')).toMatchObject([{ state: 'ok' }]);
  });

  test('leaves its PINGs out of the rates, also those for another target on the server', async () => {
    // The password keeps out the diagnoses of other tests.
    const password = world.secret();
    const { port } = await startServer(world, { config: { requirepass: password }, login: { password } });
    const url = `redis://:${password}@127.0.0.1:${port}`;
    const one = await over('2s', url);
    expect(dataOf(one, 'rates')).toMatchObject([{ value: { delta: { total_commands_processed: 0 } } }]);
    expect(dataOf(one, 'traffic')).toMatchObject([{ value: { commands: [] } }]);
    const two = await diagnose(world, url, '60s', undefined, [`${url}/1`, '--window', '4s']);
    const traffic = dataOf(two, 'traffic') as { value: Traffic }[];
    expect(traffic).toHaveLength(2);
    // The other check also sends a few PINGs while it connects.
    for (const { value } of traffic)
      expect(value.commands?.find(({ command }) => command === 'PING')?.calls ?? 0).toBeLessThan(10);
  });

  test('is the only one with these PINGs', async () => {
    const report = await diagnose(world, await behind(() => undefined), '60s');
    expect(dataOf(report, 'pings')).toEqual([]);
  });

  test('takes a distant server for healthy, and shows the worst wait', async () => {
    const { status, stdout } = await rediscue(world, ['diagnose', await behind(() => sleep(80)), '--window', '3s']);
    expect(stdout).toMatch(/Ping +\d+ ms, worst \d+ ms in /);
    expect(status).toBe(0);
  });

  test("doesn't count the pauses of Rediscue", async () => {
    let [pid, pings] = [0, 0];
    const url = await behind(async (request) => {
      if (!/PING/.test(request) || ++pings % 10 !== 0) return;
      // With `kill`, it is no error if this was the last PING, and Rediscue has exited.
      spawnSync('kill', ['-STOP', String(pid)]);
      await sleep(pings === 10 ? 1500 : 400);
      spawnSync('kill', ['-CONT', String(pid)]);
    });
    const report = await over('5s', url, (started) => {
      pid = started;
    });
    expect(pings).toBeGreaterThan(20);
    expect(report).toMatchObject({ status: 'healthy', codes: [] });
  });

  test('extends the default budget, but not one that is set', async () => {
    const url = await behind(() => undefined);
    expect((await rediscue(world, ['diagnose', url, '--window', '11s'])).stdout).toMatch(/, worst .* in 1\d/);
    const { status, stderr } = await rediscue(world, ['diagnose', url, '--window', '11s', '--budget', '10s']);
    expect(stderr).toContain('shorter than the budget');
    expect(status).toBe(2);
  });
});

describe('while an app is watched', () => {
  /** It waits for each reply without a limit, and exits after five seconds. */
  const app = (port: number) =>
    `const socket = require('net').connect(${port}, '127.0.0.1');` +
    "const ask = () => socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\na\\r\\n');" +
    "socket.on('connect', ask).on('data', () => setTimeout(ask, 100)); setTimeout(() => process.exit(), 5000);";

  test.each([
    ['stalls are a finding', 600, /stopped answering \d+ times/, 1],
    ['the worst wait is shown', 0, /Ping .*, worst /, 0],
  ])('%s', async (_, holdMs, said, exit) => {
    let [gets, heldUntil] = [0, 0];
    const port = await relay(world, (await startServer(world)).port, (request) => {
      if (request.includes('GET\r\n$1\r\na') && ++gets % 8 === 0) heldUntil = performance.now() + holdMs;
      return heldUntil > performance.now() && sleep(heldUntil - performance.now());
    });
    const words = ['diagnose', '--keep', '--', process.execPath, '-e', app(port)];
    const environment = { REDIS_URL: `redis://127.0.0.1:${port}` };
    const { status, stdout, stderr } = await rediscue(world, words, { environment });
    expect(stdout + stderr).toMatch(said);
    expect(status).toBe(exit);
  });
});
