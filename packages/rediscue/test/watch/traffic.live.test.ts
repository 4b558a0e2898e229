import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startServer, World } from '../../../../testbed/index.ts';
import type { ServerTraffic } from '../../src/watch/traffic/contract.ts';
import { AgentOfTest, overfill } from './agent.ts';

/** On a busy machine, a diagnosis may run out of time, and the next one comes a minute later. */
const askUntil = <T>(what: string, ask: () => Promise<T> | T) =>
  eventually(what, ask, { everyMs: 1000, withinMs: 300_000 });

/** An app that writes all the time. */
async function startImporter(world: World, server: Server, isReading: () => boolean): Promise<void> {
  const client = await server.client();
  await client.call('CLIENT', 'SETNAME', 'importer');
  let count = 0;
  const timer = setInterval(() => {
    const key = `import:${count++}`;
    const commands = [['SET', key, 'private-value'.repeat(20)], ...(isReading() ? [['GET', key]] : [])];
    client.connection.pipeline(commands, { timeoutMs: 60_000 }).catch(() => undefined);
  }, 50);
  world.defer(() => clearInterval(timer));
}

test.concurrent.for([false, true])(
  'an alert says who writes, with a sample: %s',
  { timeout: 600_000 },
  async (sample) => {
    await using world = new World();
    const server = await startServer(world, { config: { maxmemory: '200mb', 'maxmemory-policy': 'volatile-lru' } });
    const admin = await server.client();
    await admin.call('SADD', 'queues', 'mail');
    await admin.call('LPUSH', 'queue:mail', '{"class":"Mail","args":["private-value"]}');
    const folder = projectFolder(world, {
      '.env': `REDIS_URL=redis://127.0.0.1:${server.port}/0\n`,
      'rediscue.yaml': `watch: { sample: ${sample}, notify: [{ service: file, path: alerts.jsonl }] }\n`,
    });
    let isFull = false;
    await startImporter(world, server, () => isFull);
    const agent = await AgentOfTest.start(world, folder);
    const metrics = async () => (await fetch(new URL('/metrics', agent.loginUrl))).text();
    await askUntil('the queue has metrics', async () =>
      /^rediscue_queue_waiting_jobs\{.*queue="mail".*\} 1$/m.test(await metrics()),
    );
    const traffic = async () => (await agent.get<ServerTraffic>('traffic')).document;
    await askUntil('a minute is recorded', async () => (await traffic()).shown);
    // A new connection of the agent sends PING before its name. Seen between the two, it looks like any client.
    const lines = (await traffic()).lines.filter(({ command }) => command !== 'PING');
    expect(lines).toMatchObject([{ command: 'SET', keys: null, client: 'importer' }]);
    expect(String(await admin.call('INFO', 'commandstats'))).not.toContain('cmdstat_monitor');

    await admin.call('CONFIG', 'SET', 'maxmemory', '8mb');
    isFull = true;
    // This client fills the memory. The importer adds little to it.
    await admin.call('CLIENT', 'SETNAME', 'loader');
    await overfill(admin, 'old');
    const sent = () => readFileSync(join(folder, 'alerts.jsonl'), { encoding: 'utf8', flag: 'a+' });
    await askUntil('the alert is sent', () => sent().includes('memory/full-noeviction'));
    expect(sent()).toMatch(/Most writ.*SET .*from loader/);
    const keys = sample ? 'import:*' : null;
    const document = await askUntil('the reads since the alert are shown', async () => {
      const { until = '0s' } = (await traffic()).windows.find(({ isSample }) => isSample) ?? {};
      const found = sample ? (await agent.get<ServerTraffic>(`traffic?at=${until}`)).document : await traffic();
      const isShown = found.lines.some(
        (line) => line.command === 'GET' && line.keys === keys && line.client === 'importer',
      );
      return isShown ? found : undefined;
    });
    const samples = /cmdstat_monitor:calls=(\d+)/.exec(String(await admin.call('INFO', 'commandstats')))?.[1];
    expect(samples).toBe(sample ? '1' : undefined);
    expect(document.queues).toContainEqual(expect.objectContaining({ name: 'mail', waiting: 1 }));
    expect(JSON.stringify(document) + sent()).not.toContain('private-value');
    expect((await agent.get('traffic?instance=other:1')).status).toBe(404);
  },
);
