// How long it takes to find out what uses the memory, what that costs the server, and how it affects other clients.

import { join } from 'node:path';
import { World } from '../testbed/index.ts';
import { type Cost, costOf } from './client-waits.ts';
import { filledServer } from './data-set.ts';
import { median, table } from './measure.ts';

const program = join(import.meta.dirname, '..', 'packages', 'rediscue', 'dist', 'rediscue.mjs');
const keys = 1_000_000;

/** Runs everything in turn. The reference is `redis-cli --memkeys`. */
export async function keysBench(rounds: number): Promise<string> {
  await using world = new World('rediscue-bench-');
  const port = await filledServer(world, keys);
  const rediscue = (...options: string[]) => [
    process.execPath,
    program,
    'keys',
    `redis://127.0.0.1:${port}`,
    '--json',
    ...options,
  ];
  const contenders: Record<string, string[]> = {
    'redis-cli --memkeys': ['redis-cli', '-p', String(port), '--memkeys'],
    'rediscue keys': rediscue(),
    'rediscue keys --fast': rediscue('--fast'),
    'rediscue keys --via-replication': rediscue('--via-replication'),
    // It shows how much of the p99 is the machine's own.
    'nothing (sleep 10)': ['sleep', '10'],
  };
  const seen = new Map<string, Cost[]>(Object.keys(contenders).map((name) => [name, []]));
  for (let round = 0; round < rounds; round += 1)
    for (const [name, command] of Object.entries(contenders)) seen.get(name)?.push(await costOf(command, port));
  const costs = [...seen].map(([name, all]) => ({
    name,
    wallMs: median(all.map((each) => each.wallMs)),
    cpuMs: median(all.map((each) => each.cpuMs)),
    p99Ms: median(all.map((each) => each.p99Ms)),
  }));
  const [measure] = costs;
  const cell = (value: number, of: number | undefined, digits: number) =>
    `${value.toFixed(digits)} (${(value / (of ?? value)).toFixed(2)})`;
  return [
    `${keys} keys, medians of ${rounds} rounds; in brackets the share of what --memkeys needs`,
    '',
    table([
      ['', 'wall, ms', "CPU of the server's thread, ms", 'p99 of another client, ms'],
      ...costs.map(({ name, wallMs, cpuMs, p99Ms }) => [
        name,
        cell(wallMs, measure?.wallMs, 0),
        cell(cpuMs, measure?.cpuMs, 0),
        cell(p99Ms, measure?.p99Ms, 3),
      ]),
    ]),
    'limit: p99 of another client with `rediscue keys`: 1.10',
  ].join('\n');
}
