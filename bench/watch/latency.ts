// The p99 of a server's clients with and without `rediscue watch`, in turn. The agent runs as users start it.
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { eventually, type Server, startServer, World } from '../../testbed/index.ts';
import { median, table } from '../measure.ts';

const program = join(import.meta.dirname, '../../packages/rediscue/bin/rediscue.js');
const settleMs = 2000;

export async function watchLatency(rounds = 10): Promise<string> {
  await using world = new World('rediscue-latency-');
  const server = await startServer(world);
  await server.call('DEBUG', 'POPULATE', '100000', 'key', '100');
  // JSON is YAML.
  writeFileSync(
    join(world.folder, 'rediscue.yaml'),
    JSON.stringify({ targets: { cache: `redis://127.0.0.1:${server.port}` } }),
  );
  let output = '';
  const words = [program, 'watch', '--json', '--port', '0'];
  const agent = world.spawn(process.execPath, words, { onOutput: (text) => (output += text) });
  await eventually('the agent watches', () => output.includes('"started"'));
  const times = { without: [] as number[], with: [] as number[] };
  const names = ['without', 'with'] as const;
  for (let round = 0; round < rounds; round += 1)
    // Each comes first in every other pair.
    for (const name of round % 2 === 0 ? names : names.toReversed()) {
      agent.kill(name === 'with' ? 'SIGCONT' : 'SIGSTOP');
      await sleep(settleMs);
      times[name].push(await p99(server, 40_000));
    }
  agent.kill('SIGCONT');
  const differences = times.with.map((ms, round) => ms - (times.without[round] as number));
  return table([
    ['p99 of GET and SET, four clients, ms', 'median', 'min', 'max'],
    ...Object.entries({ ...times, 'difference of a pair': differences }).map(([name, values]) => [
      name,
      ...[median(values), Math.min(...values), Math.max(...values)].map((ms) => ms.toFixed(3)),
    ]),
  ]);
}

/** In milliseconds, the worse of the two commands. */
export async function p99({ port }: Server, count = 40_000): Promise<number> {
  const load = ['-p', String(port), '-c', '4', '-n', `${count}`, '-r', '100000', '-d', '100', '-t', 'get,set', '--csv'];
  const { stdout } = await promisify(execFile)('redis-benchmark', load);
  const [head = '', ...rows] = stdout.trim().split('\n');
  const column = head.split(',').indexOf('"p99_latency_ms"');
  return Math.max(...rows.map((line) => Number(line.split(',')[column]?.replaceAll('"', ''))));
}
