import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, type ServerOptions, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function project(options: ServerOptions = {}) {
  const server = await startServer(world, options);
  const url = `redis://${options.login ? `:${options.login.password}@` : ''}127.0.0.1:${server.port}`;
  const folder = projectFolder(world, { '.env': `REDIS_URL=${url}\n` });
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const run = async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(world, line.split(' '), { folder, environment });
    return (stdout + stderr).replaceAll(/\s+/g, ' ');
  };
  return { server, url, run };
}

test('after an empty start, the cause is named, and so are stopped writes', async () => {
  const { server, run } = await project({ config: { save: '""', appendonly: 'no' } });
  expect(await run('run stop-writes --dry-run')).toContain(`${server.configFile}, so it lasts through a restart`);
  await run('run stop-writes --yes');
  await server.stop('SIGTERM');
  await server.start();
  expect(await run('diagnose')).toMatch(/came back empty\. It saves nothing.*rediscue run enable-persistence/);
  await server.call('ACL', 'SETUSER', 'default', '-bgsave');
  expect(await run('run enable-persistence --yes')).toMatch(/Stopped.*blocks all writes/);
  await server.call('ACL', 'SETUSER', 'default', '+bgsave');
  expect(await run('run enable-persistence --yes')).toMatch(/Done.*blocks all writes.*rediscue run allow-writes/);
  expect(await run('run allow-writes --yes')).not.toContain('blocks all writes');
});

test('an undo that lacks rights says so, and works with more of them', async () => {
  const { server, url, run } = await project();
  await server.call('SET', 'cart:1', 'saved');
  await run('backup create --store store');
  await server.call('FLUSHALL');
  expect(await run(`backup restore latest --to ${url} --yes`)).toMatch(/store\/missing.*add --store.*backup create/);
  await server.call('ACL', 'SETUSER', 'default', '-type', '-dump');
  await run(`backup restore latest --keys cart:* --to ${url} --store store --yes`);
  await server.call('ACL', 'SETUSER', 'default', '-info');
  const refused = await run('undo --yes');
  expect(refused).toMatch(/It couldn't be undone:.*NOPERM.*Try again:.*refused INFO \(NOPERM\)/);
  expect(refused).not.toMatch(/Undone|restored data/);
  expect(await run('history')).toContain('undo incomplete');
  expect(await run('undo --yes --json')).toMatch(/"undoResult": ?"failed"/);
  expect(await server.call('DBSIZE')).toBe(1);
  await server.call('ACL', 'SETUSER', 'default', '+@all');
  expect(await run('undo --yes')).toContain('Undone. Checked');
  expect(await server.call('DBSIZE')).toBe(0);
});

test('the plan of a rotation says when to restart the app', async () => {
  const password = world.secret();
  const { run } = await project({ config: { requirepass: password }, login: { password } });
  expect(await run('acl rotate --dry-run')).toContain('The run waits for that restart');
  expect(await run('run rotate-passwords --dry-run')).toContain('Restart your application afterwards');
  expect(await run('run rotate-passwords --yes')).toMatch(/Done.*rediscue run remove-old-passwords/);
});
