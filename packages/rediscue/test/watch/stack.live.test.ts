import { rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { can, capabilities, serverBinary, World } from '../../../../testbed/index.ts';
import { processesIn } from '../../../../testbed/replicated/index.ts';
import { askUntil } from './agent.ts';
import { Site } from './site.ts';

if (!can('namespaces')) console.warn(`skipped: ${capabilities.namespaces.how}`);

const world = new World('rediscue-stack-');
afterAll(() => world.end());

test.skipIf(!can('namespaces'))('a stack of `rediscue up` that loses its primary heals by itself', async () => {
  const project = new Site(world).project('shop', { '.env': '' });
  rmSync(join(project.folder, '.env'));
  project.write('rediscue.yaml', `${project.settings}stack:\n  server: ${serverBinary}\n`);
  const up = project.start('up', '--detach', '--json');
  expect(await up.ended()).toBe(0);
  const watch = await project.watch();
  await askUntil('the log of the supervisor is found', async () => {
    const search = project.start('logs', 'search', 'supervisor', 'node-1');
    await search.ended();
    return search.stdout.includes('node-1 started');
  });
  const status = async () => {
    const asked = project.start('status', '--json');
    await asked.ended();
    return JSON.parse(asked.stdout);
  };
  const { nodes, primary } = await status();
  const { pid } = nodes.find(({ port }: { port: number }) => port === primary.port);
  // Only a server that it has seen as a replica can be seen to take over.
  for (const { port } of nodes) await project.probed(port);
  const killedAt = Date.now();
  process.kill(pid, 'SIGKILL');
  const failover = await askUntil('the timeline has the failover', async () =>
    (await project.events()).find(({ kind }) => kind === 'failover'),
  );
  await askUntil('all are healthy again', async () => (await status()).status === 'healthy');
  // A machine that is busy may need longer for it than a page waits.
  const told = failover.at - killedAt < 2000 ? project.messages() : [];
  expect(told).toEqual([]);
  expect(await project.start('down', '--yes').ended()).toBe(0);
  expect(await project.next('opened', { subject: hostname() })).toMatchObject({
    headline: expect.stringContaining('Your stack is stopped'),
    next: expect.stringContaining('rediscue up'),
    affectedCount: 6,
  });
  watch.child.kill('SIGINT');
  expect(await watch.ended()).toBe(0);
  expect(processesIn(project.folder)).toEqual([]);
});
