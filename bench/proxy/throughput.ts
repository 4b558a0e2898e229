import { createClient } from '@redis/client';
import { median, table } from '../measure.ts';

const atOnce = 50;
const roundMs = 100;
const rounds = 100;

/** The URLs of a proxy, and of the primary behind it. */
export interface Route {
  name: string;
  direct: string;
  proxied: string;
}

/** Writes a second with node-redis and 50 calls in flight: directly, and through each proxy. All take turns. */
export async function throughput(routes: readonly Route[]): Promise<string> {
  const urls = routes.flatMap(({ direct, proxied }) => [direct, proxied]);
  const rows: string[][] = [];
  for (const connections of [1, atOnce]) {
    const rates = await ratesOf(urls, connections);
    for (const [index, { name }] of routes.entries()) {
      const [direct = 0, proxied = 0] = rates.slice(2 * index);
      rows.push([name, String(connections), direct.toFixed(0), proxied.toFixed(0), (proxied / direct).toFixed(2)]);
    }
  }
  return table([['50 calls in flight', 'connections', 'writes/s directly', 'through it', 'ratio'], ...rows]);
}

async function ratesOf(urls: readonly string[], connections: number): Promise<number[]> {
  const open = (url: string) => Promise.all(Array.from({ length: connections }, () => createClient({ url }).connect()));
  const pools = await Promise.all(urls.map(open));
  const rates: number[][] = pools.map(() => []);
  // The first round of each warms up.
  for (let round = -1; round < rounds; round += 1)
    for (const [index, pool] of pools.entries()) {
      const rate = await writesPerSecond((caller, number) =>
        pool[caller % connections]?.set(`bench:${number % 1000}`, 'value'),
      );
      if (round >= 0) rates[index]?.push(rate);
    }
  await Promise.all(pools.flat().map((client) => client.close()));
  return rates.map(undisturbed);
}

/** The median of the best fifth: in the other rounds, other programs had the processor. */
const undisturbed = (values: readonly number[]): number =>
  median(values.toSorted((a, b) => b - a).slice(0, values.length / 5));

async function writesPerSecond(write: (caller: number, number: number) => unknown): Promise<number> {
  const began = performance.now();
  let count = 0;
  const writeOn = async (caller: number) => {
    while (performance.now() < began + roundMs) await write(caller, count++);
  };
  await Promise.all(Array.from({ length: atOnce }, (_, caller) => writeOn(caller)));
  return (count / (performance.now() - began)) * 1000;
}
