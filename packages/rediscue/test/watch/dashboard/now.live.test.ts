import { expect, test } from 'vitest';
import { can, eventually, openBrowser, projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { AgentOfTest } from '../agent.ts';
import { follow } from './every-page.ts';

test.runIf(can('chromium'))(
  'the first page has a row and numbers for each group, and keeps them while the agent is away',
  async () => {
    await using world = new World();
    const config = { 'slowlog-log-slower-than': '-1' };
    const [cache, shop] = await Promise.all([startServer(world, { config }), startServer(world, { config })]);
    await shop.call('EVAL', "for i = 1, 1500 do redis.call('SET', 'order:' .. i, string.rep('x', 500)) end", '0');
    const targets = { cache: `redis://127.0.0.1:${cache.port}`, shop: `redis://127.0.0.1:${shop.port}` };
    const { loginUrl } = await AgentOfTest.start(
      world,
      projectFolder(world, { 'rediscue.yaml': JSON.stringify({ targets }) }),
    );
    const browser = await openBrowser();
    world.defer(() => browser.close());
    const page = await browser.newPage();
    await page.goto(loginUrl);

    await page.getByRole('button', { name: 'shop', exact: true }).click();
    const tile = (name: string) => page.locator('.tiles > div', { hasText: name }).locator('b').textContent();
    await eventually('the keys of shop are shown', async () => (await tile('Keys')) === '1,500');
    await eventually('reads are counted', async () => {
      await shop.call('MGET', ...Array.from({ length: 20 }, () => 'order:1'));
      return /\d %/.test((await tile('Hit rate')) ?? '');
    });
    expect(await page.locator('.groups tbody tr').count()).toBe(2);
    expect(await page.locator('.days.large [role=img]').getAttribute('aria-label')).toMatch(/Watched on [12] of 90/);
    expect(await page.locator('.days.large i[style*=": 0%"]').count()).toBeGreaterThanOrEqual(88);

    await follow(page, `/servers/127.0.0.1:${shop.port}`);
    await page
      .locator('tr', { hasText: 'order:*' })
      .filter({ hasText: '1,500 keys, no TTL' })
      .waitFor({ timeout: 90_000 });

    await follow(page, '/?group=shop');
    await eventually('the keys are back', async () => (await tile('Keys')) === '1,500');
    await page.route('**/api/v1/**', (route) => route.abort());
    // Ends the stream that is open.
    await page.evaluate('window.stop()');
    await page.getByRole('alert').filter({ hasText: "doesn't answer" }).waitFor();
    expect(await page.locator('.lost').textContent()).toMatch(/This is the state of \d\d:\d\d:\d\d/);
    expect(await page.locator('.stale .tiles').textContent()).toContain('1,500');
    await page.unrouteAll();
    await page.locator('.lost').waitFor({ state: 'detached' });
    expect(await page.locator('.stale').count()).toBe(0);
  },
);
