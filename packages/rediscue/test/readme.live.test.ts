import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { can, capabilities, eventually, serverBinary, World } from '../../../testbed/index.ts';
import type { Report } from '../src/diagnose/report/contract.ts';
import type { TrafficLine } from '../src/facts/servers/traffic.ts';
import type { Overview } from '../src/watch/overview/contract.ts';
import type { ServerTraffic } from '../src/watch/traffic/contract.ts';
import { appPackage, snippetsOf } from './manual.ts';
import { askUntil } from './watch/agent.ts';
import { type Project, Site } from './watch/site.ts';

if (!can('namespaces')) console.warn(`skipped: ${capabilities.namespaces.how}`);

const world = new World('rediscue-readme-');
afterAll(() => world.end());

/** These depend on the machine that runs the test: its kernel, its load and its version of Redis. */
const ofMachine = /^(?:host\/|latency\/|timeout\/|network\/slow-path|security\/end-of-life)/;
/** True of every stack: nothing takes over if the machine fails. */
const oneMachine = 'info sentinel/too-few';
const app = 'user app at 127.0.0.1';

/** The data of a page of the dashboard. The agent can only be reached inside the project's network. */
function askAgent({ site, folder }: Project, path: string) {
  const script = `
    const token = fs.readFileSync(process.argv[1], 'utf8').trim();
    fetch(process.argv[2], { headers: { Authorization: 'Bearer ' + token } })
      .then((reply) => reply.text())
      .then(console.log);`;
  const [token, url] = [join(folder, '.rediscue/watch/token'), `http://127.0.0.1:7379/api/v1/${path}`];
  return JSON.parse(site.network.run(process.execPath, '-e', script, token, url));
}

test.skipIf(!can('namespaces'))("the README's commands work together, without a false finding", async () => {
  const [example] = snippetsOf('docs/client.md', 'js');
  const site = new Site(world);
  const project = site.project('shop', {
    'package.json': appPackage,
    'app.js': `${example}setInterval(() => redis.incr('visits').catch(() => undefined), 100);\nconsole.log('ready');\n`,
  });
  project.write('rediscue.yaml', `${project.settings}stack:\n  server: ${serverBinary}\n`);
  symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(project.folder, 'node_modules'));
  const json = async (...words: string[]) => JSON.parse((await project.command(...words, '--json')).stdout);
  const findings = async (command: string) =>
    ((await json(command)) as Report).findings
      .flatMap(({ code, severity }) => (ofMachine.test(code) ? [] : `${severity} ${code}`))
      .toSorted();
  const run = async (...words: string[]) => {
    const started = project.start(...words);
    expect(await started.ended(), started.stdout + started.stderr).toBe(0);
  };

  await run('up', '--detach');
  const shop = project.start('exec', '--', process.execPath, 'app.js');
  const watch = project.start('watch');
  await eventually('the app is ready', () => shop.stdout.includes('ready'));
  await eventually('the agent watches', () => watch.stdout.includes('Watching'), { withinMs: 180_000 });
  project.preferAgent(watch);
  expect(await findings('audit')).toEqual([]);
  expect(await findings('diagnose')).toEqual([oneMachine]);

  const lines: TrafficLine[] = (await json('top', '--window', '1s')).lines;
  // Only a diagnosis of the agent may fall into the window besides.
  expect(lines.filter(({ calls, client }) => calls > 5 && client?.label !== app)).toEqual([]);
  expect(lines).toContainEqual(expect.objectContaining({ command: 'INCR', keys: 'visits' }));

  const { nodes, primary } = await json('status');
  // Only a server that the agent has seen as a replica can be seen to take over.
  for (const { port } of nodes) await project.probed(port);
  process.kill(nodes.find(({ port }: { port: number }) => port === primary.port).pid, 'SIGKILL');
  const crash = new RegExp(`The primary 127.0.0.1:${primary.port} (?:died|restarted)\\.\\s+\\S+\\s+took\\s+over`);
  await eventually('the terminal has the crash', () => crash.test(watch.stdout));
  const healed = await askUntil('its incident is closed', async () =>
    (await json('incidents')).incidents.find(
      ({ headline, resolved }: { headline: string; resolved: string | null }) => crash.test(headline) && resolved,
    ),
  );
  await askUntil('all servers are healthy', async () => (await json('status')).status === 'healthy');
  expect(await findings('diagnose')).toEqual([oneMachine]);
  // On a busy machine, a failover may take so long that it is a page.
  expect(project.messages().some(({ incident }) => incident === healed.id)).toBe(healed.wake !== 'log');

  await run('cli', '--admin', 'CONFIG', 'SET', 'maxmemory', '1mb');
  const full = await project.next('opened', { cause: 'memory/full-noeviction' });
  expect(full.next).toBe('rediscue up --detach');
  expect(await findings('diagnose')).toEqual([
    'critical memory/full-noeviction',
    oneMachine,
    'warning config/drift',
    'warning memory/near-limit',
  ]);

  expect((askAgent(project, 'overview') as Overview).affected.map(({ name }) => name)).toEqual(['No name, 127.0.0.1']);
  const traffic = await askUntil('the agent has measured the traffic', () => {
    const document: ServerTraffic = askAgent(project, 'traffic');
    return document.lines.length > 0 ? document : null;
  });
  expect(traffic.lines.filter(({ command }) => /^(?:INFO|PING|CONFIG GET|PUBLISH)$/.test(command))).toEqual([]);

  await run('backup', 'create');
  await run('backup', 'verify', 'latest');
  expect(await watch.stop()).toBe(0);
  await shop.stop('SIGTERM');
  await run('down', '--yes');
});
