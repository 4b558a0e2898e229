// What watching costs: a scrape compared with one of redis_exporter, and the p99 of a watched server.
import { execFile } from 'node:child_process';
import { Agent, get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { eventually, freePort, type Server, startServer, World } from '../../testbed/index.ts';
import { median, processorSeconds, table } from '../measure.ts';
import { p99 } from './latency.ts';

const scrapes = 300;

interface Watcher {
  pid: number;
  url: string;
}

interface Cost {
  latencyMs: number;
  processorMs: number;
}

/** Scrapes both in turn, so that other load affects both. Each scrape makes them ask the server. */
export async function watch(rounds = 7): Promise<string> {
  await using world = new World('rediscue-bench-');
  const server = await startServer(world);
  await server.call('DEBUG', 'POPULATE', '100000', 'key', '100');
  // Every usual command has statistics, as on a server in use.
  await promisify(execFile)('redis-benchmark', ['-p', String(server.port), '-n', '5000', '-q']);
  const watchers = { redis_exporter: await startExporter(world, server), rediscue: await startAgent(world, server, 0) };
  const costs: Record<keyof typeof watchers, Cost[]> = { redis_exporter: [], rediscue: [] };
  const names = Object.keys(watchers) as (keyof typeof watchers)[];
  for (let round = -1; round < rounds; round += 1)
    for (const name of names) {
      const cost = await costOf(watchers[name]);
      if (round >= 0) costs[name].push(cost);
    }
  const of = (name: keyof typeof watchers, what: keyof Cost) => median(costs[name].map((cost) => cost[what]));
  const share = (what: keyof Cost) => (of('rediscue', what) / of('redis_exporter', what)).toFixed(2);
  const microseconds = await serverTime(world, server);
  const p99s = await watchedLatency(world, server, 3 * rounds);
  return [
    table([
      [`one scrape, medians of ${rounds} × ${scrapes}`, 'latency, ms', 'processor time, ms'],
      ...names.map((name) => [name, of(name, 'latencyMs').toFixed(2), of(name, 'processorMs').toFixed(2)]),
    ]),
    `rediscue to redis_exporter: latency ${share('latencyMs')}, processor time ${share('processorMs')} (at most ` +
      '0.50 each)',
    '',
    `a server that is asked every second works ${microseconds.toFixed(0)} µs of each second for it`,
    table([
      ['p99 of GET and SET, four clients, ms', 'median', 'min', 'max'],
      ...Object.entries(p99s).map(([name, values]) => [
        name,
        ...[median(values), Math.min(...values), Math.max(...values)].map((ms) => ms.toFixed(3)),
      ]),
    ]),
  ].join('\n');
}

async function startExporter(world: World, server: Server): Promise<Watcher> {
  const address = `127.0.0.1:${await freePort()}`;
  const options = ['-redis.addr', `redis://127.0.0.1:${server.port}`, '-web.listen-address', address];
  const { pid = 0 } = world.spawn('prometheus-redis-exporter', options);
  const url = `http://${address}/metrics`;
  await eventually('the exporter answers', async () => (await fetch(url)).ok);
  return { pid, url };
}

async function startAgent(world: World, { port }: Server, everyMs: number): Promise<Watcher & { stop(): void }> {
  let output = '';
  const program = [join(import.meta.dirname, 'agent.ts'), String(port), String(everyMs), world.folder];
  const child = world.spawn(process.execPath, program, { onOutput: (told) => (output += told) });
  const url = await eventually('the agent listens', () => /http\S+/.exec(output)?.[0]);
  return { pid: child.pid ?? 0, url: `${url}/scrape?target=127.0.0.1:${port}`, stop: () => child.kill() };
}

/** Over one connection, with the headers of Prometheus. */
async function costOf({ pid, url }: Watcher): Promise<Cost> {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const headers = {
    accept: 'application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5,*/*;q=0.1',
    'accept-encoding': 'gzip',
  };
  const times: number[] = [];
  const before = processorSeconds(pid);
  for (let scrape = 0; scrape < scrapes; scrape += 1) {
    const started = performance.now();
    await new Promise((resolve, reject) => {
      get(url, { agent, headers }, (response) => text(response).then(resolve, reject)).once('error', reject);
    });
    times.push(performance.now() - started);
  }
  agent.destroy();
  return { latencyMs: median(times), processorMs: ((processorSeconds(pid) - before) * 1000) / scrapes };
}

/** What the agent's questions cost the server's main thread, in microseconds a second. */
async function serverTime(world: World, server: Server, seconds = 10): Promise<number> {
  const agent = await startAgent(world, server, 1000);
  const used = async () => {
    const statistics = String(await server.call('INFO', 'commandstats'));
    return [...statistics.matchAll(/usec=(\d+)/g)].reduce((sum, [, each]) => sum + Number(each), 0);
  };
  const before = await used();
  await sleep(seconds * 1000);
  const after = await used();
  agent.stop();
  return (after - before) / seconds;
}

/**
 * Compares with another server that is watched in the same way, so that the difference is the cost of the questions.
 * Both are asked ten times as often as usual, because one question a second would not be measurable.
 */
async function watchedLatency(world: World, server: Server, rounds: number): Promise<Record<string, number[]>> {
  const agents = {
    'another server is watched': await startAgent(world, await startServer(world), 100),
    'this server is watched': await startAgent(world, server, 100),
  };
  for (const { pid } of Object.values(agents)) process.kill(pid, 'SIGSTOP');
  const p99s: Record<string, number[]> = {};
  for (let round = 0; round < rounds; round += 1)
    for (const [name, { pid }] of Object.entries(agents)) {
      process.kill(pid, 'SIGCONT');
      p99s[name] = [...(p99s[name] ?? []), await p99(server)];
      process.kill(pid, 'SIGSTOP');
    }
  for (const { pid } of Object.values(agents)) process.kill(pid, 'SIGCONT');
  return p99s;
}
