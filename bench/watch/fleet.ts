// A thousand targets on one core, with the agent as users start it: fifty real servers, each with several connections.
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { homeOf } from '../../packages/rediscue/src/watch/agent/home.ts';
import { Database } from '../../packages/rediscue/src/watch/store/sqlite/index.ts';
import { capabilities } from '../../testbed/capabilities.ts';
import { chromiumProgram, eventually, freePort, openBrowser, startServer, World } from '../../testbed/index.ts';
import { childrenOf, processorSeconds, table } from '../measure.ts';

const program = join(import.meta.dirname, '../../packages/rediscue/bin/rediscue.js');
const servers = 50;
const measuredMs = 120_000;

/** Saves what the dashboard shows in the folder `pictures`, unless that is empty. */
export async function watchFleet(count: number, pictures: string): Promise<string> {
  await using world = new World('rediscue-fleet-');
  const ports = [];
  for (let index = 0; index < servers; index += 1) {
    const { port } = await startServer(world, { config: { hz: '1', save: '""' } });
    ports.push(port);
  }
  const targets: Record<string, string> = {};
  for (let index = 0; index < count; index += 1) {
    const address = await standIn(world, ports[index % servers] as number, index);
    targets[`cache-${index}`] = `redis://${address}`;
  }
  // JSON is YAML.
  writeFileSync(join(world.folder, 'rediscue.yaml'), JSON.stringify({ targets }));
  let output = '';
  const started = performance.now();
  const words = ['-c', '0', process.execPath, program, 'watch', '--json', '--port', '0'];
  const child = world.spawn('taskset', words, { onOutput: (text) => (output += text) });
  const pid = child.pid as number;
  await eventually('the agent watches', () => output.includes('"started"') || child.exitCode !== null, {
    withinMs: 300_000,
  });
  const firstMs = performance.now() - started;
  if (child.exitCode !== null) throw new Error(`the agent ended: ${output}`);
  const url = /"url":"([^"]+)"/.exec(output)?.[1] ?? '';
  await using dashboard = await openDashboard(url, pictures);
  const rows: string[][] = [['after, s', 'agent, % of a core', 'MiB', 'diagnoses, % of a core', 'MiB']];
  const from = performance.now();
  while (performance.now() - from < measuredMs) {
    const before = [processorSeconds(pid), ...childrenOf(pid).map(processorSeconds)];
    const at = performance.now();
    await sleep(20_000);
    const seconds = (performance.now() - at) / 1000;
    const [session] = childrenOf(pid);
    const share = (now: number, then = 0) => ((100 * (now - then)) / seconds).toFixed(1);
    rows.push([
      ((performance.now() - started) / 1000).toFixed(0),
      share(processorSeconds(pid), before[0]),
      mebibytes(pid),
      session === undefined ? '–' : share(processorSeconds(session), before[1]),
      session === undefined ? '–' : mebibytes(session),
    ]);
  }
  const open = await dashboard?.measure();
  child.kill('SIGINT');
  await new Promise((resolve) => child.once('close', resolve));
  const gaps = await gapsIn(homeOf(world.folder));
  const pages = output.split('\n').filter((line) => line.includes('"incident"') && line.includes('"wake":"page"'));
  return [
    `${count} targets on ${servers} servers: first verdict after ${(firstMs / 1000).toFixed(1)} s`,
    table(rows),
    `${gaps.servers} servers were probed; the longest time between two probes of one was ` +
      `${(gaps.longestMs / 1000).toFixed(1)} s`,
    // All of them are healthy.
    `false pages: ${pages.length}`,
    open ?? `no dashboard was open: ${capabilities.chromium.how}`,
    ...pages.slice(0, 3),
  ].join('\n');
}

interface Dashboard extends AsyncDisposable {
  measure(): Promise<string>;
}

/** The overview stays open all the time, as on the screen of an office. Null without Chromium. */
async function openDashboard(url: string, pictures: string): Promise<Dashboard | null> {
  if (chromiumProgram === undefined) return null;
  const browser = await openBrowser();
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  const show = async (path: string, name: string): Promise<string> => {
    const began = performance.now();
    await page.goto(new URL(path, url).href);
    await page.locator('main h1').first().waitFor();
    const ms = performance.now() - began;
    if (pictures !== '') await page.screenshot({ path: join(pictures, `${name}.png`) });
    const elements = await page.locator('main *').count();
    return `${name}: shown after ${ms.toFixed(0)} ms, ${elements} elements`;
  };
  await page.goto(url);
  return {
    measure: async () => [await show('/', 'overview'), await show('/servers', 'servers')].join('\n'),
    [Symbol.asyncDispose]: () => browser.close(),
  };
}

/** Clients see a separate server with its own address and ID. It forwards their commands to a real server. */
async function standIn(world: World, to: number, index: number): Promise<string> {
  const [host, port] = [`127.0.1.${1 + (index % 250)}`, await freePort()];
  const id = index.toString(16).padStart(40, 'f');
  const listener = createServer((near) => {
    const far = connect(to, '127.0.0.1');
    near.pipe(far);
    far.on('data', (data: Buffer) => {
      const at = data.indexOf('\nrun_id:');
      if (at !== -1) data.write(id, at + '\nrun_id:'.length, 'latin1');
      near.write(data);
    });
    far.on('error', () => near.destroy()).on('close', () => near.destroy());
    near.on('error', () => far.destroy()).on('close', () => far.destroy());
  });
  await new Promise<void>((resolve) => listener.listen(port, host, resolve));
  world.defer(() => listener.close());
  return `${host}:${port}`;
}

const mebibytes = (pid: number): string =>
  (Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024).toFixed(0);

async function gapsIn(home: string): Promise<{ servers: number; longestMs: number }> {
  const database = new Database(join(home, 'watch.db'));
  const [row] = database.all<{ servers: number; longestMs: number }>(
    `SELECT count(DISTINCT subject) AS servers, max(gap) AS longestMs
      FROM (SELECT subject, at - lag(at) OVER (PARTITION BY subject ORDER BY at) AS gap FROM raw)`,
  );
  database.close();
  return row as { servers: number; longestMs: number };
}
