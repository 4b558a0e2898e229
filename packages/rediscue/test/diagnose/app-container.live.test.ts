import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, eventually, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';
import { ComposeShop } from './compose-shop.ts';

describe.skipIf(!can('containers') && !process.env.CI)('an app in a container (needs podman and root)', () => {
  const world = new World();
  let shop: ComposeShop;
  beforeAll(async () => {
    shop = await ComposeShop.start(world);
  }, 120_000);
  afterAll(() => world.end(), 120_000);

  const script = (text: string) => ['sh', '-c', text];
  const text = async (...words: string[]) =>
    (await rediscue(world, ['diagnose', '--budget', '60s', ...words], shop.options)).stdout.replace(/\s+/g, ' ');

  test('in a restart loop, its real variables and its log count, not the file', async () => {
    const old = world.secret();
    shop.declare('worker');
    const crash = script('redis-cli -u "$REDIS_URL" incr jobs; sleep 0.3; exit 1');
    await shop.run('worker-1', 'worker', crash, '--restart=always', `--env=REDIS_URL=redis://default:${old}@cache`);
    await shop.engine.restarts('worker-1', 3);
    for (const words of [['--service', 'worker'], []]) {
      const { status, report, codes, stdout } = await shop.diagnose(words);
      expect([status, report.app, report.loggedError?.error]).toEqual([1, 'fails', expect.stringMatching(/pass|auth/)]);
      expect(codes).toEqual([expect.stringMatching(/^(auth\/password-wrong|config\/change-not-applied)$/)]);
      expect(report.findings.find(({ code }) => code === 'container/restart-loop')?.explainedBy).toBeTruthy();
      expect(stdout).not.toContain(old);
    }
    expect(await text('--service', 'worker')).toContain('The container worker-1 keeps restarting');
    await shop.engine.remove('worker-1');
  });

  test('a restart loop that has nothing to do with Redis is named, and Redis is not blamed', async () => {
    shop.declare('web');
    await shop.run('web-1', 'web', script('echo "Error: Cannot find module"; sleep 0.3; exit 2'), '--restart=always');
    await shop.engine.restarts('web-1', 3);
    const named = await shop.diagnose(['--service', 'web']);
    expect([named.status, named.codes, named.report.app]).toEqual([1, ['container/restart-loop'], 'not-seen']);
    const plain = await shop.diagnose([]);
    expect([plain.status, plain.codes]).toEqual([1, ['app/not-connected']]);
    expect(plain.serious[0]?.summary).toContain('may also fail for a reason other than Redis');
    expect(plain.report.findings.map(({ code }) => code)).toContain('container/restart-loop');
    await shop.engine.remove('web-1');
  });

  test('a service that was never created, or has no image, is named as such', async () => {
    shop.declare('fresh');
    const typed = await shop.diagnose(['--', 'docker', 'compose', 'up']);
    expect([typed.status, typed.codes, typed.where]).toEqual([
      1,
      ['container/never-created'],
      ['docker-compose.yml:5'],
    ]);
    expect(typed.stderr).toContain('rediscue diagnose --service fresh');
    expect(await text()).toMatch(/✔ Redis is working.*`fresh` has no container/);
    shop.declare('typo', { image: 'shop:nope', isAdded: true });
    expect(await text('--service', 'typo')).toMatch(/container isn't running.*doesn't have its image shop:nope/);
  });

  test('a Redis without an image is named, and so is an error in the log of an app that no file connects', async () => {
    const app = '  quiet:\n    image: shop:1\n';
    const url = '    environment:\n      REDIS_URL: redis://store\n';
    shop.write('docker-compose.yml', `services:\n  store:\n    image: redis:0.1\n${app}${url}`);
    expect((await shop.diagnose([])).serious[0]?.summary).toContain('nor its image redis:0.1');
    shop.write('docker-compose.yml', `services:\n  cache:\n    image: redis:8\n${app}`);
    // The file has lost the password of the project's container, which still runs.
    const found = await shop.diagnose([]);
    expect([found.status, found.report.targets.map(({ name }) => name)]).toEqual([0, ['redis://cache:6379']]);
    const crash = script('echo "ReplyError: NOAUTH Authentication required."; exit 1');
    await shop.run('quiet-1', 'quiet', crash);
    await shop.engine.becomes('quiet-1', 'exited');
    expect(await shop.diagnose([])).toMatchObject({ status: 1, codes: ['app/logged-error'] });
  });

  test('names that are wrong, and options that do not go together', async () => {
    shop.declare('worker');
    const errorOf = async (...words: string[]) => (await shop.diagnose(words)).error;
    expect(await errorOf('--service', 'wroker')).toMatchObject({ hint: 'Did you mean --service worker?' });
    expect(await errorOf('--container', 'cache')).toMatchObject({ hint: 'Did you mean --container project-cache-1?' });
    expect(await errorOf('--service', 'cache')).toMatchObject({ code: 'diagnose/container-is-redis' });
    expect(await errorOf('--service', 'worker', '--fix')).toMatchObject({ code: 'cli/conflicting-options' });
    expect(await errorOf('--copy')).toMatchObject({ code: 'diagnose/no-container-named' });
    const environment = { DOCKER_HOST: `unix://${world.folder}/none.sock` };
    expect((await shop.diagnose(['--service', 'worker'], { environment })).status).toBe(3);
  });

  test('a container without a project: its own variables, and the error of its log', async () => {
    const refused = 'echo "Error: connect ECONNREFUSED 127.0.0.1:6379"; exec sleep infinity';
    await shop.run('alone', null, script(refused), shop.urlOption);
    await eventually('it has written', async () => (await shop.engine.log('alone')).includes('ECONNREFUSED'));
    const { status, serious } = await shop.diagnose(['--container', 'alone'], { folder: world.folder });
    expect([status, serious[0]?.code]).toEqual([1, 'app/other-address']);
    expect(serious[0]?.summary).toContain('cache:6379, where Redis works');
  });

  test('an error of an earlier run, or one that healed, is no fault', async () => {
    shop.declare('job');
    const once = 'test -e /again && exit 0; : > /again; echo "ReplyError: NOAUTH Authentication required."; exit 1';
    await shop.run('job-1', 'job', script(once));
    await shop.engine.becomes('job-1', 'exited');
    expect((await shop.diagnose(['--service', 'job'])).report.app).toBe('fails');
    const later =
      Date.parse(await shop.engine.podman('inspect', '--format={{json .State.FinishedAt}}', 'job-1').then(JSON.parse)) +
      5000;
    await eventually('the runs can be told apart', () => Date.now() > later);
    await shop.engine.podman('start', '--attach', 'job-1');
    expect(await shop.diagnose(['--service', 'job'])).toMatchObject({ status: 0, codes: [] });

    const healed = 'echo "Error: connect ECONNREFUSED cache:6379"; echo "Redis connected"; exec sleep infinity';
    await shop.run('late', null, script(healed), shop.urlOption);
    await eventually('it has written', async () => (await shop.engine.log('late')).includes('Redis connected'));
    expect(await shop.diagnose(['--container', 'late'])).toMatchObject({ status: 0, codes: [] });
  });
});
