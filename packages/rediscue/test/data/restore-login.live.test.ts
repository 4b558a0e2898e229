import { expect, test } from 'vitest';
import { can, composeLabels, projectFolder, startEngine, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const password = 'kq83nd02mx';
const locked = { config: { requirepass: password }, login: { password } };

test('a restore and its undo use the password that the project has for that server', async () => {
  await using world = new World();
  const [server, other] = [await startServer(world, locked), await startServer(world, locked)];
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}/0\n` });
  const run = (line: string) => runCommand(world, line.split(' '), { folder });
  await server.call('SET', 'k', 'old');
  expect((await run('backup create')).status).toBe(0);
  await server.call('SET', 'k', 'new');

  const restored = await run(`backup restore latest --to redis://localhost:${server.port} --yes`);
  expect([restored.status, String(await server.call('GET', 'k'))], restored.stderr).toEqual([0, 'old']);
  const undone = await run('undo --yes');
  expect([undone.status, String(await server.call('GET', 'k'))], undone.stderr).toEqual([0, 'new']);

  // The other server has the same password, so a restore would work if that were sent.
  for (const to of [`127.0.0.1:${other.port}`, `billing@127.0.0.1:${server.port}`]) {
    const refused = await run(`backup restore latest --to redis://${to} --yes`);
    expect(refused.status).not.toBe(0);
    expect(refused.stderr).toContain('password');
  }
  expect(await other.call('DBSIZE')).toBe(0);
  expect(await server.call('ACL', 'LOG')).toEqual([]);
});

test.skipIf(!can('containers'))("a restore knows the project's container by its published port", async () => {
  await using world = new World();
  const engine = await startEngine(world);
  const folder = projectFolder(world, {
    'docker-compose.yml':
      "services:\n  redis:\n    image: redis:7\n    ports: ['127.0.0.1:6379:6379']\n  web:\n    build: .\n" +
      `    environment: { REDIS_URL: 'redis://:${engine.password}@redis:6379' }\n`,
  });
  const run = (line: string) =>
    runCommand(world, line.split(' '), { folder, environment: engine.seen.env, through: engine.exec });
  const restore = 'backup restore latest --to redis://127.0.0.1:6379 --dry-run';
  await engine.serve('redis', { options: { label: composeLabels(world, 'redis', folder) } });
  expect((await run(`backup create ${engine.url}`)).status).toBe(0);
  const planned = await run(restore);
  expect(planned.status, planned.stderr).toBe(0);

  await engine.remove('redis');
  await engine.serve('stranger');
  expect((await run(restore)).stderr).toContain('password');
});
