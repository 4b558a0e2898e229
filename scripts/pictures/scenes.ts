import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, linkUp, npmPackage, openBrowser, Server, type World } from '../../testbed/index.ts';
import { terminalPicture, typed } from './terminal.ts';

const root = join(import.meta.dirname, '../..');
const folder = '/srv/shop';
const sentinelPorts = [26379, 26380, 26381];

/** The first call installs them, and so needs the network. */
export const appPackages = (): string => npmPackage('dotenv', '18.0.10', ['ioredis@6.2.0']);

function writeProject(files: Record<string, string>): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  symlinkSync(dirname(appPackages()), join(folder, 'node_modules'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}

/** An app that creates its client before dotenv has loaded `.env`. */
export async function diagnoseScene(world: World): Promise<string> {
  await new Server(world, 6380, {}).start();
  writeProject({
    '.env': 'REDIS_URL=redis://127.0.0.1:6380\n',
    'package.json': '{ "name": "shop", "type": "module", "dependencies": { "dotenv": "^18", "ioredis": "^6" } }\n',
    'cache.js': "import Redis from 'ioredis';\n\nexport const cache = new Redis(process.env.REDIS_URL);\n",
    'app.js': [
      "import dotenv from 'dotenv';",
      "import { cache } from './cache.js';\n",
      'dotenv.config({ quiet: true });',
      "cache.on('error', () => undefined);",
      "cache.once('error', (error) => console.error(String(error.errors?.at(-1) ?? error)));",
      "await cache.get('greeting');\n",
    ].join('\n'),
  });
  return terminalPicture(await typed('rediscue diagnose -- node app.js', folder));
}

/** A primary, a replica and three Sentinels, with apps. Returns the primary. */
async function startShop(world: World, apps: readonly string[]): Promise<Server> {
  const config = { appendonly: 'yes', maxmemory: '256mb' };
  const primary = await new Server(world, 6379, { config }).start();
  await primary.call('EVAL', "for id = 1, 19000 do redis.call('SET', 'product:' .. id, string.rep('x', 900)) end", '0');
  await linkUp(await new Server(world, 6380, { config: { ...config, replicaof: '127.0.0.1 6379' } }).start());
  const lines = { 'sentinel monitor': 'shop 127.0.0.1 6379 2', 'sentinel down-after-milliseconds': 'shop 5000' };
  for (const port of sentinelPorts) await new Server(world, port, { sentinel: true, config: lines }).start();
  writeProject({ '.env': `REDIS_URL=sentinel://${sentinelPorts.map((port) => `127.0.0.1:${port}`)}/shop\n` });
  for (const app of apps) world.spawn(process.execPath, [join(import.meta.dirname, 'shop.ts'), app]);
  await eventually('the apps are connected', async () => {
    const clients = String(await primary.call('CLIENT', 'LIST'));
    return apps.every((app) => clients.includes(`name=${app}`));
  });
  return primary;
}

/** An admin page that runs KEYS. */
export async function topScene(world: World): Promise<string> {
  await startShop(world, ['web', 'worker', 'admin']);
  await sleep(10_000);
  return terminalPicture(await typed('rediscue top --once', folder));
}

/** The primary is killed after a minute, so that the charts have something to show. */
export async function dashboardScene(world: World): Promise<Buffer> {
  const primary = await startShop(world, ['web', 'worker']);
  writeFileSync(
    join(folder, 'rediscue.yaml'),
    'watch: { notify: [{ service: file, name: on-call, path: alerts.jsonl }] }\n',
  );
  let output = '';
  const watch = [join(root, 'packages/rediscue/dist/rediscue.mjs'), 'watch', '--project', folder];
  world.spawn(process.execPath, watch, { onOutput: (text) => (output += text) });
  const url = await eventually('a login link', () => /http:\S+\/login\S+/.exec(output)?.[0]);
  await sleep(60_000);
  await primary.stop('SIGKILL');
  await eventually('the failover is reported', () => output.includes('took over'));
  // Traffic is ranked once a minute.
  await sleep(70_000);
  const browser = await openBrowser();
  world.defer(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1200, height: 1500 } });
  await page.goto(url);
  await page.getByText('took over').first().waitFor({ timeout: 60_000 });
  await page.getByText('Hit rate').first().waitFor({ timeout: 60_000 });
  await page.locator('canvas').first().waitFor({ timeout: 60_000 });
  // Charts draw after they have their size.
  await sleep(3_000);
  return page.screenshot();
}
