import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, type Server, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

function commandsFor({ port }: Server, login = '', files: Record<string, string> = {}) {
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://${login}127.0.0.1:${port}\n`, ...files });
  const run = async (command: string) => {
    const { status, stdout, stderr } = await runCommand(world, command.split(' '), { folder });
    return { status, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
  };
  return Object.assign(run, { folder });
}

const says = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });

function including(line: string) {
  const include = join(world.folder, 'more.conf');
  writeFileSync(include, `${line}\n`);
  return { config: { include } };
}
const asArgument = (line: string) => ({ args: `--${line}`.split(' ') });
const places = [
  ['an included file', including, 'more.conf:1'],
  ['an argument', asArgument, '`--'],
] as const;

async function afterRestart(server: Server, name: string): Promise<string> {
  await server.stop('SIGKILL');
  await server.start();
  return String(((await server.call('CONFIG', 'GET', name)) as unknown[])[1]);
}

const user = 'user app on >Zx81kqPw77aa ~* &* +@all';

test.each(places)('with a user in %s, a setting lasts, and the server starts', async (_, place, named) => {
  const server = await startServer(world, place(user));
  const rediscue = commandsFor(server);
  expect(await rediscue('config apply timeout=300 --yes')).toEqual(says(0, 'Done'));
  expect(await afterRestart(server, 'timeout')).toBe('300');
  expect(await rediscue('undo --yes')).toMatchObject({ status: 0 });
  expect(await rediscue('acl apply app -keys --observe 0s --yes')).toEqual(says(1, named));
  expect(String(await server.call('ACL', 'LIST'))).toContain('-keys');
  expect(await afterRestart(server, 'timeout')).toBe('0');
});

test.each(places)('with a user in %s, no advice has CONFIG REWRITE', async (_, place) => {
  const server = await startServer(world, place(user));
  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  const { text } = await commandsFor(server)('diagnose');
  expect(text).toContain('To keep it after a restart, set `maxmemory');
  expect(text).not.toContain('CONFIG REWRITE');
});

test('a failover overrules the role in an included file, and its undo gives it back', async () => {
  const primary = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  const replica = await startServer(world, including(`replicaof 127.0.0.1 ${primary.port}`));
  await expect.poll(async () => String(await primary.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  const rediscue = commandsFor(primary);
  expect(await rediscue('run promote-replica --yes')).toEqual(says(0, 'Done'));
  expect(await afterRestart(replica, 'replicaof')).toBe('');
  await expect.poll(async () => String(await replica.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  expect(await rediscue('undo --yes')).toMatchObject({ status: 0 });
  expect(await afterRestart(replica, 'replicaof')).toBe(`127.0.0.1 ${primary.port}`);
});

test('a failover stops for a role in an argument, unless it is temporary', async () => {
  const primary = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  const replica = await startServer(world, asArgument(`replicaof 127.0.0.1 ${primary.port}`));
  await expect.poll(async () => String(await primary.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  const rediscue = commandsFor(primary);
  // Saving something else must not hide where the role comes from.
  expect(await rediscue('config apply timeout=300 --yes')).toMatchObject({ status: 0 });
  const refused = await rediscue('run promote-replica --yes');
  expect(refused).toEqual(says(3, 'would copy each other'));
  expect(String(await replica.call('ROLE'))).toMatch(/^slave/);
  expect(await rediscue(`${/run promote-replica --set.*=yes/.exec(refused.text)} --yes`)).toEqual(says(1, '`--'));
  expect(String(await replica.call('ROLE'))).toMatch(/^master/);
});

test('without a file, a role in a hidden argument stops a failover, and a promotion is not done', async () => {
  const primary = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  const options = `$(sed -n -E 's/^(port|dir)/--\\1/p' "$1" | tr -d '"') --replicaof 127.0.0.1 ${primary.port}`;
  const replica = await startServer(world, { through: ['sh', '-c', `exec "$0" ${options}`] });
  await expect.poll(async () => String(await replica.call('INFO')), { timeout: 30_000 }).toContain('link_status:up');
  expect(await commandsFor(primary)('run promote-replica --yes')).toEqual(says(3, 'would copy each other'));
  await primary.stop('SIGKILL');
  expect(await commandsFor(replica)('run promote-replica --set fenced=yes --yes')).toEqual(says(1, '`--replicaof`'));
});

test('after an emergency promotion, restart-redis leaves out the role in an argument', async () => {
  const primary = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  const replica = await startServer(world, asArgument(`replicaof 127.0.0.1 ${primary.port}`));
  await expect.poll(async () => String(await replica.call('INFO')), { timeout: 30_000 }).toContain('link_status:up');
  await primary.stop('SIGKILL');
  const rediscue = commandsFor(replica);
  expect(await rediscue('run promote-replica --set fenced=yes --yes')).toEqual(says(1, '`--replicaof`'));
  expect(await rediscue('run restart-redis --yes')).toMatchObject({ status: 0 });
  const stats = String(await replica.call('INFO', 'everything'));
  await replica.call('SHUTDOWN', 'NOSAVE').catch(() => undefined);
  expect(stats).toContain('role:master');
  expect(stats).not.toContain('cmdstat_replicaof');
});

test.each([
  ['alone', {}],
  ['beside other arguments', asArgument('timeout 900')],
])('a replica still logs in after a restart, if the passwords were set by hand, %s', async (_, options) => {
  const password = world.secret();
  const config = { 'repl-diskless-sync-delay': '0' };
  const primary = await startServer(world, { config, ...options });
  const replica = await startServer(world, {
    config: { ...config, replicaof: `127.0.0.1 ${primary.port}` },
    ...options,
  });
  await expect.poll(async () => String(await primary.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  for (const server of [primary, replica])
    await server.call('CONFIG', 'SET', 'masterauth', password, 'requirepass', password);
  expect(await commandsFor(primary, `:${password}@`)('run promote-replica --yes')).toEqual(says(0, 'Done'));
  for (const server of [primary, replica]) await server.stop('SIGKILL');
  for (const server of [replica, primary]) await server.start();
  const client = await replica.client({ password });
  await expect.poll(async () => String(await client.call('INFO')), { timeout: 30_000 }).toContain('state=online');
});

test('a replica that lacks the user is named when it keeps its memory limit', async () => {
  const config = { maxmemory: '50mb', 'repl-diskless-sync-delay': '0' };
  const primary = await startServer(world, { config: { ...config, user: 'app on >k3Jd82hQm5Zx ~* &* +@all' } });
  const replica = await startServer(world, { config: { ...config, replicaof: `127.0.0.1 ${primary.port}` } });
  await expect.poll(async () => String(await primary.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  await replica.call('ACL', 'SETUSER', 'default', 'off');
  const rediscue = commandsFor(primary, 'app:k3Jd82hQm5Zx@');
  expect(await rediscue('run raise-memory-limit --yes')).toEqual(says(0, `${replica.port} can't be asked`));
});

test('an argument that overrides a setting is named each time, and not for the way back', async () => {
  const rediscue = commandsFor(await startServer(world, asArgument('maxmemory 80mb')));
  for (const size of ['200mb', '300mb'])
    expect(await rediscue(`config apply maxmemory=${size} --yes`)).toEqual(says(1, 'has `--maxmemory`'));
  expect(await rediscue('config apply maxmemory=80mb --yes')).toEqual(says(0, 'Done'));
});

test('a value that may be an argument gets a warning, and is not saved with others', async () => {
  const server = await startServer(world, asArgument('hz 20'));
  await server.call('CONFIG', 'SET', 'timeout', '700');
  const rediscue = commandsFor(server);
  expect((await rediscue('config apply tcp-keepalive=60 --yes')).text).not.toContain('started with');
  expect(readFileSync(server.configFile, 'utf8')).not.toMatch(/^(hz|timeout)/m);
  expect(await rediscue('config apply hz=30 --yes')).toEqual(says(0, 'If it is started with `--hz`'));
});

test('without CONFIG, the advice and the refusal name the line', async () => {
  const server = await startServer(world, { config: { 'rename-command': 'CONFIG ""', maxmemory: '1' } });
  const rediscue = commandsFor(server);
  for (const command of ['diagnose', 'run raise-memory-limit --yes', 'config apply maxmemory=1GiB --yes']) {
    const { text } = await rediscue(command);
    expect(text).toMatch(/set `maxmemory \w+` in \S*redis\.conf:\d/);
    expect(text).not.toContain('CONFIG SET');
  }
});

test("a compose service that doesn't run is not the server that answers", async () => {
  const server = await startServer(world);
  const compose = `services:
  cache:
    image: redis:7
    command: redis-server --maxmemory 50mb
    ports: ["${server.port}:6379"]
`;
  const rediscue = commandsFor(server, '', { 'compose.yaml': compose });
  expect((await rediscue('config drift')).text).not.toMatch(/50 ?(mb|MiB)/);
  expect(await rediscue('config apply maxmemory=330mb --yes')).toEqual(says(0, 'Done'));
  expect(readFileSync(join(rediscue.folder, 'compose.yaml'), 'utf8')).toBe(compose);
  expect(await afterRestart(server, 'maxmemory')).toBe(String(330 * 2 ** 20));
});

test('a limit that would lock out its undo is refused, with one that works', async () => {
  const rediscue = commandsFor(await startServer(world));
  const { status, text } = await rediscue('config apply maxclients=2 --yes');
  expect(status).not.toBe(0);
  const limit = /Choose (\d+)/.exec(text)?.[1];
  expect(await rediscue(`config apply maxclients=${limit} --yes`)).toEqual(says(0, 'Done'));
  expect(await rediscue('undo --yes')).toMatchObject({ status: 0 });
});

test('a named user keeps its password, although the default user needs none', async () => {
  const rediscue = commandsFor(await startServer(world, including(user)), 'app:Zx81kqPw77aa@');
  expect((await rediscue('run remove-app-password --yes')).text).toContain('logs in as app');
  expect(readFileSync(join(rediscue.folder, '.env'), 'utf8')).toContain('Zx81');
});

test('snapshots are only switched off together with the append-only file that replaces them', async () => {
  const server = await startServer(world, { config: { save: ['900 1', '60 10000'] } });
  await server.call('CONFIG', 'SET', 'hz', '20');
  const rediscue = commandsFor(server);
  expect(await rediscue('config apply save=60:10000 --yes')).toEqual(says(0, 'Done'));
  expect(await afterRestart(server, 'save')).toBe('60 10000');
  await server.call('CONFIG', 'SET', 'appendonly', 'yes');
  expect(await rediscue('config apply save= --yes')).toEqual(says(0, 'Done'));
  expect(await afterRestart(server, 'appendonly')).toBe('yes');
});

test('a server with a relative data folder as an argument starts again', async () => {
  const server = await startServer(world, { config: { dir: [] }, ...asArgument('dir data') });
  expect(await commandsFor(server)('config apply timeout=300 --yes')).toEqual(says(0, 'Done'));
  expect(await afterRestart(server, 'timeout')).toBe('300');
});

test('a file that two servers read gets no role', async () => {
  const primary = await startServer(world);
  const options = `$(sed -n 's/^port/--port/p' "$1") --replicaof 127.0.0.1 ${primary.port}`;
  await startServer(world, { through: ['sh', '-c', `exec "$0" ${primary.configFile} ${options}`] });
  await expect.poll(async () => String(await primary.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  const old = readFileSync(primary.configFile, 'utf8');
  const promote = 'run promote-replica --set temporary=yes --yes';
  expect(await commandsFor(primary)(promote)).toEqual(says(1, 'with another server'));
  expect(readFileSync(primary.configFile, 'utf8')).toBe(old);
});

test('an argument that CONFIG REWRITE has copied gets a warning, with what a restart would lose', async () => {
  const server = await startServer(world, asArgument('appendonly yes'));
  await server.call('CONFIG', 'REWRITE');
  const { text } = await commandsFor(server)('config apply appendonly=no save=60:1 --yes');
  expect(text).toContain('If it is started with `--appendonly`');
  expect(text).toContain('loads the old append-only file');
});

test('without CONFIG, a failover works and lasts', async () => {
  const config = { 'rename-command': 'CONFIG ""' };
  const primary = await startServer(world, { config });
  const replica = await startServer(world, { config: { ...config, replicaof: `127.0.0.1 ${primary.port}` } });
  await expect.poll(async () => String(await primary.call('INFO')), { timeout: 30_000 }).toContain('state=online');
  expect(await commandsFor(replica)('run promote-replica --yes')).toEqual(says(0, 'Done'));
  for (const server of [primary, replica]) await server.stop();
  for (const server of [replica, primary]) await server.start();
  expect(`${await replica.call('ROLE')} ${await primary.call('ROLE')}`).toMatch(/^master.* slave/);
});
