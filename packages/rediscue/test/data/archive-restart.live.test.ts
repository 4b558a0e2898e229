import { expect, it } from 'vitest';
import { eventually, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { startArchive } from '../../src/data/archive/archive.fixture.ts';
import { runCommand } from '../run.ts';

it('leads to the data from before a server came back empty', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { save: '""', appendonly: 'no' } });
  await server.call('DEBUG', 'POPULATE', '100');
  const archive = await startArchive(world, server.port);
  await archive.seen('backup');
  await server.stop('SIGKILL');
  await server.start();
  await archive.seen('backup', 2);
  await archive.end();
  const run = (...words: string[]) => runCommand(world, ['backup', ...words, '--store', archive.store.address]);
  const restore = (at: string) =>
    run('restore', 'latest', '--at', at, '--to', `redis://127.0.0.1:${server.port}`, '--dry-run');

  expect(await restore('latest')).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/100 keys of .* 0 keys at the end.*rediscue backup timeline/s),
  });
  expect((await restore('1h ago')).stderr).toMatch(/It has all writes from .* to .*, and from .* to /);
  expect((await run('timeline', `redis://localhost:${server.port}`)).stdout).toContain('started again');
  expect((await run('timeline', 'redis://127.0.0.1:1')).stderr).toContain(`of redis://127.0.0.1:${server.port}`);
  expect((await run('timeline', '--until', '1h ago')).stdout).toContain('The archive has nothing between these times');
});

it("prints a restore that finds the project's password", async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('SET', 'cart', 'full');
  const archive = await startArchive(world, server.port);
  await archive.seen('backup');
  await server.call('FLUSHALL');
  const password = world.secret();
  await server.call('ACL', 'SETUSER', 'shop', 'on', `>${password}`, '~*', '&*', '+@all');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://shop:${password}@127.0.0.1:${server.port}\n` });
  const printed = await eventually('the timeline has the flush', async () => {
    const { stdout } = await runCommand(world, ['backup', 'timeline', '--store', archive.store.address], { folder });
    return /rediscue (backup restore .*)/.exec(stdout)?.[1];
  });
  await archive.end();
  expect(printed).toContain(`--to 'redis://shop:***@127.0.0.1:${server.port}'`);
  await runCommand(world, [...printed.replaceAll("'", '').split(' '), '--yes'], { folder });
  expect(await server.call('EXISTS', 'cart')).toBe(1);
});
