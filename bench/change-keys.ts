// Work on keys by size and distance, as ratios to a plain loop of SCAN and UNLINK. Needs GNU time.
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { listenApart, startServer, World } from '../testbed/index.ts';
import { type Cost, costOf } from './client-waits.ts';
import { median, table } from './measure.ts';

const program = join(import.meta.dirname, '../packages/rediscue/bin/rediscue.js');
const pattern = 'cache:*';
const scenes = [
  { keys: 100_000, awayMs: 0 },
  { keys: 1_000_000, awayMs: 0 },
  { keys: 200_000, awayMs: 20 },
];

type Measured = Cost & { mebibytes: number };

export async function changeKeys(rounds: number): Promise<string> {
  const rows = [['keys', 'ms away', '', 'wall, ms', 'p99 of another client, ms', 'MiB']];
  for (const { keys, awayMs } of scenes) {
    const jobs = await measure(keys, awayMs, rounds);
    for (const [name, own] of jobs) {
      const of = (field: keyof Measured, all = own): number => median(all.map((each) => each[field]));
      const cell = (field: keyof Measured, digits: number): string =>
        `${of(field).toFixed(digits)} (${(of(field) / of(field, jobs.get('plain loop'))).toFixed(2)})`;
      rows.push([`${keys}`, `${awayMs}`, name, cell('wallMs', 0), cell('p99Ms', 2), of('mebibytes').toFixed(0)]);
    }
  }
  return [
    `One key in ten matches. Medians of ${rounds} rounds at load ${loadavg()[0]}; in brackets the ratio to the loop`,
    table(rows),
    'limits for `keys delete`: wall 4, p99 1; for ten times the keys, 12 times the time and 300 MiB',
  ].join('\n\n');
}

async function measure(keys: number, awayMs: number, rounds: number): Promise<Map<string, Measured[]>> {
  await using world = new World('rediscue-bench-');
  const server = await startServer(world);
  const port = awayMs ? await listenApart(world, { kind: 'slow', to: server.port, delayMs: awayMs / 2 }) : server.port;
  const url = `redis://127.0.0.1:${port}`;
  const others = keys * 0.9;
  const jobs = [
    { name: 'plain loop', left: others, words: [join(import.meta.dirname, 'plain-loop.ts'), `${port}`, pattern] },
    { name: 'keys', left: keys, words: [program, 'keys', url] },
    { name: 'keys delete', left: others, words: [program, 'keys', 'delete', pattern, url, '--yes'] },
    { name: 'keys expire', left: keys, words: [program, 'keys', 'expire', pattern, url, '--in', '1d', '--yes'] },
  ];
  const peak = join(world.folder, 'peak');
  const seen = new Map<string, Measured[]>(jobs.map(({ name }) => [name, []]));
  await server.call('DEBUG', 'POPULATE', `${others}`, 'user', '100');
  for (let round = 0; round < rounds; round += 1)
    for (const { name, left, words } of jobs) {
      await server.call('DEBUG', 'POPULATE', `${keys - others}`, 'cache', '100');
      const cost = await costOf(
        ['time', '-o', peak, '-f', '%M', process.execPath, ...words],
        server.port,
        world.folder,
      );
      if ((await server.call('DBSIZE')) !== left) throw new Error(`${name} didn't leave ${left} keys`);
      console.error(`${keys} keys, ${awayMs} ms away, ${name}: ${cost.wallMs.toFixed(0)} ms`);
      seen.get(name)?.push({ ...cost, mebibytes: Number(readFileSync(peak, 'utf8')) / 1024 });
    }
  return seen;
}
