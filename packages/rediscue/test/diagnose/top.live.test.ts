import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import {
  eventually,
  type Server,
  serverBinaries,
  startCluster,
  startImitation,
  startSentinels,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import type { TopDocument } from '../../src/diagnose/top.ts';
import { onTerminal } from '../on-terminal.ts';
import { runCommand } from '../run.ts';

const timeout = 180_000;
/** On a busy machine, any command may seem slow. */
const quiet = { 'slowlog-log-slower-than': '60000000' };

/** Sends a command again and again until the test ends. */
async function keepSending(world: World, server: Server, name: string, command: (count: number) => string[]) {
  const client = await server.client();
  await client.call('CLIENT', 'SETNAME', name);
  let isOver = false;
  world.defer(() => {
    isOver = true;
  });
  void (async () => {
    for (let count = 0; !isOver; count++) {
      await client.call(...command(count));
      await sleep(5);
    }
  })().catch(() => undefined);
}

async function top(world: World, url: string, ...options: string[]): Promise<TopDocument> {
  const { stdout, stderr } = await runCommand(world, ['top', url, '--json', '--window', '1s', ...options]);
  expect(stderr).toBe('');
  return JSON.parse(stdout) as TopDocument;
}

/** A window of a busy machine may be empty, or have one command that was interrupted. */
async function expectFirst(world: World, url: string, first: string, ...options: string[]): Promise<TopDocument> {
  return eventually(`${first} is the first line`, async () => {
    const document = await top(world, url, ...options);
    const [line] = document.lines;
    const found = `${line?.command} ${line?.keys} ${line?.client?.label}`;
    if (found !== first) throw new Error(found);
    return document;
  });
}

const urlOf = ({ port }: Server) => `redis://127.0.0.1:${port}`;
const callsOf = async (server: Server, command: string) =>
  new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(String(await server.call('INFO', 'commandstats')))?.[1];
const fill = (server: Server, count: number, call: string) =>
  server.call('EVAL', `for i = 1, ${count} do redis.call(${call}) end`, '0');

const workloads: Record<string, (world: World, server: Server) => Promise<unknown>> = {
  'KEYS turn/origin/* relay': async (world, server) => {
    await fill(server, 20_000, "'SET', 'turn/user/' .. i, 'v'");
    await keepSending(world, server, 'relay', () => ['KEYS', 'turn/origin/*']);
  },
  'EVAL wp:vendor:* checkout': async (world, server) => {
    await fill(server, 5000, "'SET', 'wp:posts:' .. i, 'v'");
    const script =
      "local at = '0' repeat at = redis.call('SCAN', at, 'MATCH', 'wp:vendor:*', 'COUNT', 500)[1] until at == '0'";
    await keepSending(world, server, 'checkout', () => ['EVAL', script, '0']);
  },
  'SMEMBERS processes worker': async (world, server) => {
    await fill(server, 3000, "'SADD', 'processes', 'worker-' .. i");
    await keepSending(world, server, 'worker', () => ['SMEMBERS', 'processes']);
  },
  'GET translations web': async (world, server) => {
    await server.call('SET', 'translations', 't'.repeat(580_000));
    await keepSending(world, server, 'web', () => ['GET', 'translations']);
  },
  'PUBLISH task:changed driver': async (world, server) => {
    const patterns = Array.from({ length: 10_000 }, (_, at) => `task:*:${at}`);
    await (await server.client()).call('PSUBSCRIBE', ...patterns);
    await keepSending(world, server, 'driver', () => ['PUBLISH', 'task:changed', 'm']);
  },
};

describe.each(serverBinaries)('%s', (binary) => {
  test.concurrent.each(Object.entries(workloads))('%s comes first', { timeout }, async (first, start) => {
    await using world = new World();
    const server = await startServer(world, { binary, config: quiet });
    await start(world, server);
    await keepSending(world, server, 'shop', (count) => ['GET', `product:${count}`]);
    await expectFirst(world, urlOf(server), first);
  });

  test('the busy shard of a cluster is found from any node', { timeout }, async () => {
    await using world = new World();
    const { nodes, target } = await startCluster(world, { binary, config: quiet });
    const refusals = await Promise.all(nodes.map(async (node) => (await node.client()).refusal('GET', 'undefined')));
    const hot = nodes[refusals.indexOf(null)] as Server;
    const sha = String(await hot.call('SCRIPT', 'LOAD', "return redis.call('GET', KEYS[1])"));
    await keepSending(world, hot, 'booking', () => ['EVALSHA', sha, '1', 'undefined', 'token']);
    const { lines, servers } = await expectFirst(world, target, 'EVALSHA undefined booking');
    expect(lines[0]).toMatchObject({
      servers: [`127.0.0.1:${hot.port}`],
      script: sha.slice(0, 8),
      scriptCalls: ['GET'],
    });
    expect(servers.map(({ role }) => role)).toEqual(['primary', 'primary', 'primary']);
  });

  test('it changes nothing, leaves no MONITOR, and shows no value or token', { timeout }, async () => {
    await using world = new World();
    const server = await startServer(world, { binary, config: quiet });
    const settings = async () => String(await server.call('CONFIG', 'GET', '*'));
    const before = await settings();
    expect(await top(world, urlOf(server))).toMatchObject({ lines: [], findings: [], notChecked: [] });
    await keepSending(world, server, 'login', () => ['SET', 'sess:9f8b2c4d6e1a3b5c7d9e0f12', 'private-value']);
    const document = await expectFirst(world, urlOf(server), 'SET sess:* login');
    expect(JSON.stringify(document)).not.toMatch(/9f8b2c4d|private-value/);
    expect(await settings()).toBe(before);
    await eventually('MONITOR has ended', async () => !/flags=O/.test(String(await server.call('CLIENT', 'LIST'))));
    const samples = await callsOf(server, 'monitor');
    await expectFirst(world, urlOf(server), 'SET null login', '--no-sample');
    expect(await callsOf(server, 'monitor')).toBe(samples);
  });

  test("HOTKEYS ends by itself, and somebody else's run is left alone", { timeout }, async ({ skip }) => {
    await using world = new World();
    const server = await startServer(world, { binary });
    skip((await (await server.client()).refusal('HOTKEYS', 'GET')) !== null, 'HOTKEYS needs Redis 8.6');
    await keepSending(world, server, 'web', () => ['MGET', 'hot']);
    const hotKeys = async () => (await top(world, urlOf(server), '--no-sample')).servers[0]?.hotKeys;
    await expect.poll(hotKeys, { timeout: 60_000 }).toMatchObject([{ key: 'hot' }]);
    const state = async () => String(await server.call('HOTKEYS', 'GET'));
    await expect.poll(state, { timeout: 60_000 }).toMatch(/^tracking-active,0/);
    await server.call('HOTKEYS', 'START', 'METRICS', '1', 'CPU');
    expect((await top(world, urlOf(server))).notChecked).toEqual([
      { what: 'hot keys', why: 'somebody else uses HOTKEYS' },
    ]);
    expect(await state()).toMatch(/^tracking-active,1,sample-ratio,1,/);
  });
});

test('a Sentinel group is measured with its replicas, and one that is down is said to be', { timeout }, async () => {
  await using world = new World();
  const group = await startSentinels(world, { sentinels: 1, quorum: 2, replicas: 2 });
  const [reader, lost] = group.replicas as [Server, Server];
  await keepSending(world, reader, 'reports', () => ['GET', 'total']);
  await lost.stop();
  const { lines, servers } = await expectFirst(world, group.target(), 'GET total reports');
  expect(lines[0]?.servers).toEqual([`127.0.0.1:${reader.port}`]);
  expect(servers.map(({ problem }) => problem).sort()).toEqual(['nothing listens there', null, null]);
});

test('a slow command is harm, and a full server gets no sample', { timeout }, async () => {
  await using world = new World();
  const server = await startServer(world, { config: { maxmemory: '5mb', 'maxmemory-policy': 'noeviction' } });
  const wait =
    "local function now() local t = redis.call('TIME') return t[1] * 1e6 + t[2] end local at = now() while now() < at + 110000 do end";
  await keepSending(world, server, 'batch', () => ['EVAL', wait, '0']);
  const { status, stdout } = await runCommand(world, ['top', urlOf(server), '--once', '--window', '1s']);
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^! .*EVAL.*batch.*nearly\s+full/s)]);
  expect(await callsOf(server, 'monitor')).toBeUndefined();
});

test('diagnose takes the same sample, but only with --sample', { timeout }, async () => {
  await using world = new World();
  const server = await startServer(world, { config: quiet });
  await keepSending(world, server, 'login', () => ['SET', 'sess:9f8b2c4d6e1a3b5c7d9e0f12', 'private-value']);
  const file = join(world.folder, 'facts.json');
  const savedFacts = async (...options: string[]) => {
    await runCommand(world, [
      'diagnose',
      urlOf(server),
      '--window',
      '1s',
      '--budget',
      '60s',
      '--save-facts',
      file,
      ...options,
    ]);
    return readFileSync(file, 'utf8');
  };
  await savedFacts();
  expect(await callsOf(server, 'monitor')).toBeUndefined();
  const text = await savedFacts('--sample');
  expect(text).not.toMatch(/9f8b2c4d|private-value/);
  expect(text).toMatch(/"command": ?"SET",\s*"keys": ?"sess:\*"/);
});

test('a user with few rights gets what is allowed, and learns what is missing', { timeout }, async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('ACL', 'SETUSER', 'app', 'on', '>secret-of-app', '~*', '+@all', '-@admin');
  await keepSending(world, server, 'web', () => ['GET', 'a']);
  const url = `redis://app:secret-of-app@127.0.0.1:${server.port}`;
  const { notChecked } = await expectFirst(world, url, 'GET null undefined');
  expect(notChecked.map(({ what }) => what)).toEqual(
    expect.arrayContaining(['the names of clients', 'the keys of commands']),
  );
  await server.call('ACL', 'SETUSER', 'app', '-info');
  expect(await runCommand(world, ['top', url, '--once'])).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('REDIS_ADMIN_URL'),
  });
});

test('where commands are billed, it says how many it has sent', { timeout }, async () => {
  await using world = new World();
  const service = await startImitation(world, 'upstash');
  const { billed } = await top(world, service.url);
  expect(billed?.service).toBe('Upstash');
  expect(Math.abs((billed?.commands ?? 0) - service.commands.length)).toBeLessThan(service.commands.length / 5);
});

test.each([{ keys: 'q' }, { keys: '\x03' }, { signal: 'SIGTERM' as const }])(
  'on a terminal a line opens, names stay text, and %j restores the screen',
  { timeout },
  async (ending) => {
    await using world = new World();
    const server = await startServer(world, { config: quiet });
    await keepSending(world, server, 'web', () => ['GET', `\x1b]0;title\x07${'long:'.repeat(30)}`]);
    const args = ['top', urlOf(server), '--window', '1s'];
    const { status, text } = await onTerminal(world, world.folder, args, { keys: 'b\r' }, 'x1b]0', {
      next: { cue: 'Evidence', ...ending },
    });
    expect(status).toBe(ending.keys === 'q' ? 0 : 130);
    expect(text).not.toContain('\x1b]');
    expect(text.slice(text.lastIndexOf('q quit'))).toContain('\x1b[?7h\x1b[?25h\x1b[?1049l');
    const lines = text.replace(/\x1b\[[?\d;]*[a-z]/g, '').split('\n');
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  },
);
