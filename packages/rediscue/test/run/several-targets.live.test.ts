import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import type { RunbooksDocument, RunDocument } from '../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../run.ts';

const password = 'planted-q7Zk2vXw9R';

test('of several targets, one is chosen by the name that reports give it, without its password', async () => {
  await using world = new World();
  const config = { requirepass: password, maxmemory: '50mb' };
  const servers = await Promise.all([1, 2].map(() => startServer(world, { config, login: { password } })));
  const urls = servers.map(({ port }) => `redis://:${password}@127.0.0.1:${port}/0`);
  const [shown = '', other = ''] = urls.map((url) => url.replace(password, '***'));
  const folder = projectFolder(world, { '.env': `REDIS_URL=${urls[0]}\nQUEUE_REDIS_URL=${urls[1]}\n` });
  const run = async (...args: string[]) => {
    const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
    return JSON.parse((await runCommand(world, [...callInGroup('run', args), '--json'], options)).stdout);
  };
  const { targets }: RunbooksDocument = await run();
  expect(targets).toEqual(
    [shown, other].map((name, index) => ({ name, servers: [`127.0.0.1:${servers[index]?.port}`] })),
  );
  const plan = ['raise-memory-limit', '--set', 'to=60MiB', '--save-plan'];
  expect(await run(...plan)).toMatchObject({ error: { code: 'cli/several-targets' } });
  expect(await run(...plan, '--target', 'redis://:***@127.0.0.1:1/0')).toMatchObject({
    error: { code: 'run/not-possible', message: expect.stringContaining('this project has no redis:') },
  });
  const planned: RunDocument = await run(...plan, '--target', other);
  expect(planned.title).toContain(`127.0.0.1:${servers[1]?.port}`);
  const done: RunDocument = await run('--plan', planned.plan ?? '', '--yes');
  expect(done).toMatchObject({ outcome: 'done' });
  expect(await run('undo', done.id ?? '', '--yes')).toMatchObject({ outcome: 'undone' });
});
