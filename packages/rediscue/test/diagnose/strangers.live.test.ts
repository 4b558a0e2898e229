import { basename } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  composeLabels,
  freePort,
  projectFolder,
  Stranger,
  startEngineDouble,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { diagnose } from '../../src/diagnose/index.ts';
import type { DiagnoseRequest } from '../../src/diagnose/request.ts';

let world: World;
let stranger: Stranger;
beforeEach(async () => {
  world = new World();
  stranger = await Stranger.start(world);
});
afterEach(() => world.end());

async function run(request: Partial<DiagnoseRequest>) {
  const asked = {
    targets: [],
    project: world.folder,
    budgetMs: 60_000,
    windowMs: 50,
    write: false,
    environment: {},
    ...request,
  };
  const { report } = await diagnose(asked, new AbortController().signal);
  const [root] = report.rootCauses;
  return { report, root, isLoggedIn: (await stranger.logins()).length > 0 };
}

describe('a container that has the name of the declared server', () => {
  const password = 'own-password-of-the-shop';
  const compose = (more = '') => `services:
  app:
    image: shop:1
    environment:
      REDIS_URL: redis://:${password}@redis:6379/0
${more}`;
  const server = '  redis:\n    image: redis:7.2\n    restart: unless-stopped\n';

  /** What is found, with one container in the engine: somebody's Redis, with these labels and in this network. */
  async function beside(labels: string[], files: string, network = 'mailer_default') {
    const project = projectFolder(world, { 'docker-compose.yml': files });
    const { port, pid } = stranger.server;
    const container = {
      name: 'x-redis-1',
      labels: Object.fromEntries(labels.map((label) => label.split('='))),
      network,
      aliases: ['redis'],
      port,
      pid,
    };
    return run({ project, environment: { DOCKER_HOST: await startEngineDouble(world, [container]) } });
  }

  test.each([
    ['another project', () => composeLabels(world, 'redis', '/srv/mailer')],
    [
      'a project of the same name elsewhere',
      () => composeLabels(world, 'redis', `/srv/other/${basename(projectFolder(world))}`),
    ],
    ['nobody', () => []],
  ])('is not taken for it where it belongs to %s', async (_, labels) => {
    const { report, root, isLoggedIn } = await beside(labels(), compose(server));
    expect([root?.code, isLoggedIn]).toEqual(['container/never-created', false]);
    expect(JSON.stringify([report.rootCauses, report.findings])).not.toContain('x-redis-1');
  });

  test('is it where compose started it from these files, whatever the project was called', async () => {
    const labels = composeLabels(world, 'redis').map((label) => label.replace(/project=.*/, 'project=review'));
    expect(await beside(labels, compose(server))).toMatchObject({
      root: { code: 'auth/password-wrong' },
      isLoggedIn: true,
    });
  });

  test('is created again if only its file has the password', async () => {
    const files = compose(`${server}    command: redis-server --requirepass ${password}\n`);
    const { root } = await beside(composeLabels(world, 'redis'), files);
    expect(root?.remedies[0]?.commands).toEqual(['rediscue run recreate-container']);
  });

  test('is it where the files declare none, and it has the name in a network of the application', async () => {
    const shared = `    networks: [backend]\nnetworks:\n  backend:\n    external: true\n    name: shared\n`;
    expect(await beside(composeLabels(world, 'redis', '/srv/infra'), compose(shared), 'shared')).toMatchObject({
      root: { code: 'auth/password-wrong' },
      isLoggedIn: true,
    });
    expect(await beside(composeLabels(world, 'redis', '/srv/infra'), compose(shared), 'infra_default')).toMatchObject({
      isLoggedIn: false,
    });
  });
});

test('a port that another project uses is not that of the declared server', async () => {
  const { port, pid } = stranger.server;
  const files = {
    '.env': `REDIS_URL=redis://:own-password@127.0.0.1:${port}/0\n`,
    'docker-compose.yml': `services:\n  redis:\n    image: redis:7.2\n    ports: ["127.0.0.1:${port}:6379"]\n`,
  };
  const labels = Object.fromEntries(composeLabels(world, 'redis', '/srv/mailer').map((label) => label.split('=')));
  const engine = await startEngineDouble(world, [{ name: 'mailer-redis-1', labels, port, pid }]);
  const { root, isLoggedIn } = await run({
    project: projectFolder(world, files),
    environment: { DOCKER_HOST: engine },
  });
  expect([root?.code, isLoggedIn]).toEqual(['container/never-created', false]);
  expect(root?.summary).toContain('mailer-redis-1, which belongs to another project, uses its port');
});

describe('a port at which nothing listens', () => {
  const env = (port: number) => ({ '.env': `REDIS_URL=redis://:own-password@127.0.0.1:${port}/0\n` });

  test("is not somebody else's: that one is only asked about", async () => {
    const dead = await freePort();
    const { root, isLoggedIn } = await run({ project: projectFolder(world, env(dead)) });
    expect([root?.code, isLoggedIn]).toEqual(['network/nothing-listening', false]);
    const { port } = stranger.server;
    // Other tests have servers on this machine, too.
    expect(root?.question?.text).toMatch(/^Redis is running on .* Did you mean /);
    expect(JSON.stringify(root?.remedies)).not.toContain(String(port));
  });

  test('is wrong where a compose file publishes the server at another one', async () => {
    const { port } = stranger.server;
    const compose = `services:\n  redis:\n    image: redis:7.2\n    ports: ["127.0.0.1:${port}:6379"]\n`;
    const project = projectFolder(world, { ...env(await freePort()), 'docker-compose.yml': compose });
    expect(await run({ project, environment: { DOCKER_HOST: 'unix:///nonexistent' } })).toMatchObject({
      root: { code: 'config/wrong-port' },
      isLoggedIn: false,
    });
  });
});

test.each(['wants a password', 'is open'])(
  'whoever answers at a published port gets no credentials while no engine can be asked, and %s',
  async (kind) => {
    const { port } = kind === 'is open' ? await startServer(world) : stranger.server;
    const files = {
      'compose.yaml': `services:
  app:
    image: shop:1
    environment:
      REDIS_URL: redis://:own-password-of-the-shop@redis:6379/0
  redis:
    image: redis:7.2
    ports: ["127.0.0.1:${port}:6379"]
`,
    };
    const { report, isLoggedIn } = await run({
      project: projectFolder(world, files),
      environment: { DOCKER_HOST: 'unix:///nonexistent' },
    });
    expect(isLoggedIn).toBe(false);
    expect(report.targets).toMatchObject([{ looked: kind === 'is open' }]);
    if (kind === 'is open') expect(report.rootCauses[0]?.code).toBe('auth/server-has-no-password');
    else
      expect(report.notChecked).toContainEqual(
        expect.objectContaining({ why: expect.stringContaining(`rediscue diagnose redis://127.0.0.1:${port}`) }),
      );
  },
);
