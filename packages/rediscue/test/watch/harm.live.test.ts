import { expect, test } from 'vitest';
import { can, openBrowser, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import type { Overview } from '../../src/watch/overview/contract.ts';
import type { Summary } from '../../src/watch/summary/contract.ts';
import { runCommand } from '../run.ts';
import { AgentOfTest, askUntil } from './agent.ts';

const config = { 'slowlog-log-slower-than': '-1', save: '""', appendonly: 'no' };

test.runIf(can('chromium'))('the first page shows refusals from before the agent', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { ...config, maxmemory: '1' } });
  const client = await server.client();
  for (let count = 0; count < 62; count++) await client.quietly('LPUSH', 'jobs', 'x');
  await server.call('CONFIG', 'SET', 'maxmemory', '100mb');
  await server.call('CONFIG', 'REWRITE');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const { loginUrl } = await AgentOfTest.start(world, folder);
  const browser = await openBrowser();
  world.defer(() => browser.close());
  const page = await browser.newPage();
  await page.goto(loginUrl);
  const text = await page.getByRole('region', { name: 'What happened' }).textContent();
  expect(text).toMatch(/refused 62 commands with OOM .*rediscue keys/);
  expect(await page.locator('h1').textContent()).toBe('Redis is working');
});

test('diagnose and status fail while an incident about lost data is open', async () => {
  await using world = new World();
  const server = await startServer(world, { config });
  await server.call('DEBUG', 'POPULATE', '5301');
  const url = `redis://127.0.0.1:${server.port}`;
  const folder = projectFolder(world, { '.env': `REDIS_URL=${url}\n` });
  const agent = await AgentOfTest.start(world, folder);
  await askUntil('it has seen the keys', async () => (await agent.get<Summary>('summary')).document.shown?.usage.keys);
  expect((await agent.get<Overview>('overview')).document.harm).toEqual([]);
  expect((await runCommand(world, ['diagnose'], { folder })).status).toBe(0);

  await server.stop('SIGKILL');
  await server.start();
  const lost = /restarted without its data: 5,301 keys before/;
  await askUntil('the incident is open', async () => lost.test((await agent.command('alerts')).replace(/\s+/g, ' ')));
  for (const argv of [['diagnose'], ['status', '--target', url]]) {
    const { status, stdout } = await runCommand(world, argv, { folder });
    expect(stdout.replace(/\s+/g, ' ')).toMatch(lost);
    expect(status).toBe(1);
  }
});

test('the first page names a long SAVE as soon as it is over', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'rdb-key-save-delay': '100000', save: '""' } });
  await server.call('DEBUG', 'POPULATE', '120');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const agent = await AgentOfTest.start(world, folder);
  const began = Date.now();
  void server.call('SAVE').catch(() => undefined);
  const { since } = await askUntil('SAVE is named', async () => {
    const { document } = await agent.get<Overview>('overview');
    return document.state === 'risk' && document.sentence.includes('SAVE') ? document : null;
  });
  expect(Math.abs(Date.parse(since ?? '') - began)).toBeLessThan(5_000);
  // The next routine diagnosis comes later.
  expect(Date.now() - began).toBeLessThan(55_000);
});
