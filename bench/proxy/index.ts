// What the address in REDIS_URL costs, and how long a client waits that knows nothing else when the primary changes.
// npm run bench -- proxy [--runs 20]. It needs HAProxy.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeWanted } from '../../packages/rediscue/src/stack/wanted.ts';
import { ManagedStack } from '../../packages/rediscue/test/stack/managed-stack.ts';
import { BareStack } from '../../packages/rediscue/test/stack/render/bare.ts';
import { eventually, World } from '../../testbed/index.ts';
import { median, table } from '../measure.ts';
import { type Route, throughput } from './throughput.ts';
import { UrlWriter, writerNames } from './url-writer.ts';

export async function proxy(runs: number): Promise<string> {
  await using world = new World('rediscue-bench-');
  const stack = await ManagedStack.up(world);
  const { host, port } = (await stack.status()).primary ?? { host: '', port: 0 };
  const [, url = ''] = /^REDIS_URL=(.*)$/m.exec(readFileSync(join(stack.folder, 'connect.env'), 'utf8')) ?? [];
  const direct = new URL(url);
  direct.host = `${host}:${port}`;
  const rates = await beside({ name: 'the proxy of `up`', direct: direct.href, proxied: url });
  const waits = await longestWaits(world, stack, url, runs);
  await stack.run('down');
  return `${rates}\n\n${waits}`;
}

/** With the HAProxy of a rendered stack, which is stopped before failovers are timed. */
async function beside(local: Route): Promise<string> {
  await using world = new World('rediscue-bench-');
  const stack = await (await BareStack.render(world, { deploy: { proxy: true } })).start();
  const haproxy = await stack.proxy();
  await eventually('HAProxy leads to the primary', () => haproxy.ask('app', 'PING') === 'PONG');
  const urlOf = (address = '') => `redis://app:${stack.password('app')}@${address}`;
  const rendered = { name: 'HAProxy', direct: urlOf(stack.primaries()[0]?.address), proxied: urlOf(haproxy.address) };
  return await throughput([rendered, local]);
}

/** Without a new process: on two cores, starting one would take the time that is measured. */
const faults = {
  'kill -9': (_: ManagedStack, primary: number) => process.kill(primary, 'SIGKILL'),
  planned: ({ folder }: ManagedStack) =>
    writeWanted(folder, { state: 'up', failover: { to: null, request: new Date().toISOString() } }),
};
/** All clients write again by then. */
const overMs = 2000;

async function longestWaits(world: World, stack: ManagedStack, url: string, runs: number): Promise<string> {
  const writers = await Promise.all(writerNames.map((name) => UrlWriter.start(world, name, url)));
  const rows: string[][] = [];
  for (const [fault, carryOut] of Object.entries(faults)) {
    const waits = new Map(writerNames.map((name) => [name, [] as number[]]));
    for (let run = 0; run < runs; run += 1) {
      const { nodes, primary } = await eventually('all is healthy', async () => {
        const status = await stack.status();
        return status.status === 'healthy' ? status : null;
      });
      for (const writer of writers) await writer.longestWait();
      carryOut(stack, nodes.find(({ port }) => port === primary?.port)?.pid as number);
      await sleep(overMs);
      for (const writer of writers) waits.get(writer.name)?.push(await writer.longestWait());
      if ((await stack.status()).primary?.port === primary?.port) throw new Error('the primary is still the same');
    }
    for (const [name, ms] of waits)
      rows.push([fault, name, String(runs), median(ms).toFixed(0), Math.max(...ms).toFixed(0)]);
  }
  return table([['failure', 'client with REDIS_URL', 'runs', 'median ms', 'worst ms'], ...rows]);
}
