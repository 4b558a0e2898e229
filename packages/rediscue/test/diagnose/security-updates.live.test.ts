import { expect, test } from 'vitest';
import { can, projectFolder, startEngine, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

const flaw = 'CVE-2025-49844';
const flat = (text: string) => text.replace(/\s+/g, ' ');

// The image has the name of an official one, and Debian's Redis 7.0.15 inside.
test.skipIf(!can('containers'))(
  'an official image with known flaws is a warning, and changes no exit code',
  async () => {
    await using world = new World();
    const engine = await startEngine(world);
    const image = 'docker.io/library/redis:7.0-alpine';
    await engine.podman('tag', engine.image, image);
    await engine.serve('cache', { image });
    const { env, through } = engine.seen;
    const folder = projectFolder(world, { '.env': `REDIS_URL=${engine.url}\n` });
    const diagnose = (...args: string[]) =>
      rediscue(world, ['diagnose', ...args], { folder, environment: env, through });

    const { status, stdout } = await diagnose();
    expect(status).toBe(0);
    // Some of its flaws need no password.
    expect(flat(stdout)).toMatch(new RegExp(`${flaw} \\(rated 10\\) and \\d+ more serious flaws as of 20\\d\\d-`));
    expect(flat(stdout)).toMatch(/Update to \S*redis:7\.2\.\d+-alpine\. 7\.0\.15 may not read the files/);
    expect(stdout).toContain('rediscue run update-redis');
    expect((await diagnose('--fail-on', 'warning')).status).toBe(1);
  },
);

test.skipIf(!can('containers'))('the same program in an image of somebody else only gets a note', async () => {
  await using world = new World();
  const engine = await startEngine(world);
  await engine.serve('cache');
  const { env, through } = engine.seen;
  const { stdout } = await rediscue(world, ['diagnose', engine.url, '--json'], { environment: env, through });
  const { findings }: { findings: { code: string }[] } = JSON.parse(stdout);
  expect(findings.filter(({ code }) => code === 'security/update-waiting')).toMatchObject([{ severity: 'info' }]);
});

test.for([
  ['no password', 'redis:7.4.6', '', true],
  ['a password', 'redis:7.4.6', '--requirepass 9f3c1a7be2d04c55a1', false],
  ['a password, and a flaw that needs none', 'redis:7.4.2', '--requirepass 9f3c1a7be2d04c55a1', true],
] as const)('with %s, the first screen of a working Redis shows it or not', async ([, image, options, isShown]) => {
  await using world = new World();
  const server = await startServer(world);
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`,
    'compose.yaml': `services:\n  jobs:\n    image: ${image}\n    command: redis-server ${options}\n`,
  });
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const [short, long] = await Promise.all(
    [[], ['-v']].map((more) => rediscue(world, ['diagnose', ...more], { folder, environment })),
  );
  expect([short?.stdout.includes('CVE-'), long?.stdout.includes('CVE-')]).toEqual([isShown, true]);
});
