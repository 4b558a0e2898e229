import { afterAll, describe, expect, test } from 'vitest';
import { can, capabilities, composeLabels, eventually, startEngineDouble, World } from '../../../../testbed/index.ts';
import { askUntil } from './agent.ts';
import { Site } from './site.ts';

if (!can('namespaces')) console.warn(`skipped: ${capabilities.namespaces.how}`);

const compose = `services:
  app:
    image: shop:1
    environment:
      REDIS_URL: redis://:PASSWORD@cache:6379/0
  cache:
    image: redis:7.2
    command: redis-server --requirepass PASSWORD
    restart: unless-stopped
`;

const world = new World('rediscue-cases-');
afterAll(() => world.end());

describe.skipIf(!can('namespaces'))('what users have', () => {
  const site = new Site(world);

  test.concurrent('several names of one server are one message', async () => {
    const server = await site.server(6401);
    const project = site.project('names', {
      '.env':
        `REDIS_URL=${site.url(6401, 'localhost')}/0\nCACHE_REDIS_URL=${site.url(6401)}/1\n` +
        `QUEUE_REDIS_URL=${site.url(6401)}/2`,
    });
    const watch = await project.watch();
    await server.stop('SIGKILL');
    await project.next('opened');
    await project.remembered();
    // The agent is killed too. When it is back, it doesn't send the same message again.
    await watch.stop('SIGKILL');
    const next = await project.watch();
    await server.start();
    await project.next('resolved');
    expect(project.messages()).toHaveLength(2);
    expect(await next.stop()).toBe(0);
  });

  test.concurrent('a server that was down before the agent came', async () => {
    const project = site.project('down', { '.env': `REDIS_URL=${site.url(6402)}` });
    const watch = await project.watch();
    expect(await project.next('opened')).toMatchObject({ wake: 'page', cause: 'network/nothing-listening' });
    const server = await site.server(6402);
    await project.next('resolved');
    expect(await watch.stop()).toBe(0);
    await server.stop();
  });

  test.concurrent('a password that changes in .env and on the server', async () => {
    const server = await site.server(6403);
    const project = site.project('password', { '.env': `REDIS_URL=${site.url(6403)}` });
    const watch = await project.watch();
    const password = world.secret();
    await server.call('CONFIG', 'SET', 'requirepass', password);
    project.write('.env', `REDIS_URL=redis://:${password}@127.0.0.1:6403`);
    const client = await server.client({ password });
    await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    await eventually('the agent has the new password', async () =>
      /name=rediscue/.test(String(await client.call('CLIENT', 'LIST'))),
    );
    // Wrong in the file alone: an application that starts now fails.
    project.write('.env', 'REDIS_URL=redis://:outdated@127.0.0.1:6403');
    await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    // A late answer starts a diagnosis at once, and not within a minute.
    await client.call('DEBUG', 'SLEEP', '1');
    expect(await project.next('opened')).toMatchObject({ cause: 'auth/password-wrong' });
    client.close();
    expect(await watch.stop()).toBe(0);
    expect(project.messages()).toHaveLength(1);
  });

  test.concurrent('a project without any Redis', async () => {
    const project = site.project('none', { 'package.json': '{}' });
    for (const args of [['watch'], ['watch', '--once']]) {
      const watch = project.start(...args);
      expect(await watch.status).toBe(2);
      expect(watch.stderr).toContain('diagnose/no-target');
    }
  });

  test.concurrent('--once says by its exit status how it is', async () => {
    await site.server(6404);
    const once = async (name: string, files: Record<string, string>) => {
      const watch = site.project(name, files).start('watch', '--once');
      return { status: await watch.status, stdout: watch.stdout };
    };
    const healthy = { '.env': `REDIS_URL=${site.url(6404)}` };
    expect(await once('healthy', healthy)).toEqual({ status: 0, stdout: '✔ Redis is working.\n' });
    const broken = { '.env': `REDIS_URL=${site.url(6405)}` };
    expect(await once('broken', broken)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/^✖ .*6405.*\n {2}Next step: (.+\n)+$/),
    });
    // Its name has a meaning in the network of its containers alone.
    const elsewhere = { 'docker-compose.yml': compose.replaceAll('PASSWORD', site.password) };
    expect(await once('elsewhere', elsewhere)).toMatchObject({ status: 3 });
  });

  test.concurrent('--once, as from cron, sends one message when a fault begins and one when it ends', async () => {
    const server = await site.server(6414);
    const project = site.project('cron', { '.env': `REDIS_URL=${site.url(6414)}` });
    const once = async () => [await project.start('watch', '--once').status, project.messages().length];
    await server.call('CONFIG', 'SET', 'maxmemory', '1');
    expect([await once(), await once()]).toEqual([
      [1, 1],
      [1, 1],
    ]);
    await server.call('CONFIG', 'SET', 'maxmemory', '0');
    expect(await once()).toEqual([0, 2]);
    const cause = 'memory/full-noeviction';
    expect(project.messages()).toMatchObject([
      { event: 'opened', cause },
      { event: 'resolved', cause },
    ]);
  });

  test.concurrent('a service of compose is watched by its name', async () => {
    const server = await site.server(6406);
    const project = site.project('composed', { 'docker-compose.yml': compose.replaceAll('PASSWORD', site.password) });
    const labels = composeLabels(world, 'cache', project.folder).map((label) => label.split('='));
    const box = { name: 'composed-cache-1', labels: Object.fromEntries(labels), network: 'composed_default' };
    project.environment.DOCKER_HOST = await startEngineDouble(world, [
      { ...box, aliases: ['cache'], port: server.port, pid: server.pid },
    ]);
    const watch = await project.watch();
    await server.stop('SIGKILL');
    expect(await project.next('opened')).toMatchObject({ wake: 'page', subject: 'cache:6379' });
    expect(await watch.stop()).toBe(0);
  });

  test.concurrent('planned work tells nobody, until it is over', async () => {
    const server = await site.server(6407);
    const project = site.project('planned', { '.env': `REDIS_URL=${site.url(6407)}` });
    // Without its address, the agent watches all the same.
    project.write('rediscue.yaml', `${project.settings}  heartbeat: { urlEnv: NOT_SET }\n`);
    const run = async (...args: string[]) => {
      const command = project.start(...args);
      return [await command.status, command.stdout, command.stderr].join(' ');
    };
    // The agent takes it when it starts.
    expect(await run('pause', '--for', '2h', '--reason', 'upgrade')).toMatch(/^0 Everything is paused until .+/);
    const watch = await project.watch();
    expect(await run('pause', 'localhost:6499')).toContain('It watches 127.0.0.1:6407.');
    await server.stop('SIGKILL');
    const alerts = async () => (await project.command('alerts')).stdout;
    await askUntil('the fault is known', async () => /6407.*paused/s.test(await alerts()));
    expect(await alerts()).toMatch(/Everything is paused until .+: upgrade/);
    expect(project.messages()).toEqual([]);
    expect(await run('pause', 'end')).toBe('0 Everything is no longer paused.\n ');
    expect(await project.next('opened', { subject: '127.0.0.1:6407' })).toMatchObject({ wake: 'page' });
    expect((await project.next('opened', { subject: 'heartbeat' })).headline).toContain('NOT_SET');
    await askUntil('the timeline has the pause', async () => {
      const kinds = (await project.events()).map(({ kind }) => kind);
      return kinds.includes('paused') && kinds.includes('resumed');
    });
    expect(await watch.stop()).toBe(0);
  });

  test.concurrent('Ctrl-C during the first check', async () => {
    const project = site.project('cancelled', { '.env': `REDIS_URL=${site.url(6404)}` });
    const watch = project.start('watch');
    await eventually('it has begun', () => project.has('.rediscue/watch'));
    expect(await watch.stop()).toBe(130);
    expect(watch.stderr).toContain('Cancelled. No server is watched.');
    expect(watch.stdout).toBe('');
  });
});
