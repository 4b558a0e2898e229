import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, linkUp, type Server, startReplicated, startServer, World } from '../../../../../testbed/index.ts';
import { rediscue, runCommand } from '../../run.ts';
import { SteadyClient } from '../../steady-client.ts';

let world: World;
beforeEach(() => {
  world = new World();
  mkdirSync(file(''));
});
afterEach(() => world.end());

const file = (name: string): string => join(world.folder, 'project', name);
const read = (name: string): string => readFileSync(file(name), 'utf8');
/** The password in the URL of the application. */
const written = (): string => /:([^:@/]+)@/.exec(read('.env'))?.[1] ?? '';
const options = () => ({ folder: file(''), environment: { DOCKER_HOST: 'unix:///nonexistent' } });
const call = (...args: string[]) => runCommand(world, ['acl', 'rotate', ...args], options());

const accepts = async (server: Server, username: string, password: string): Promise<boolean> => {
  const client = await server.client({ username, password }).catch(() => null);
  client?.close();
  return client !== null;
};

/** A primary and two replicas with a user for the application and one for replication, in ACL files. */
async function startGroup(old: string) {
  const admin = world.secret();
  const aclfile = join(world.folder, 'users.acl');
  const rights = '~app:* &* +@all -@dangerous +info';
  writeFileSync(
    aclfile,
    `user default on >${admin} ~* &* +@all\nuser app on >${old} ${rights}\n` +
      `user copy on >${old} +psync +replconf +ping\n`,
  );
  // Writes need a connected replica. With the default lag, they also fail for a second after the machine stood still.
  const guard = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '300' };
  const server = () => {
    const own = join(world.folder, `users-${Math.random()}.acl`);
    writeFileSync(own, readFileSync(aclfile));
    const config = { aclfile: own, masteruser: 'copy', masterauth: old, ...guard };
    return { config, login: { password: admin } };
  };
  const { primary, replicas } = await startReplicated(world, { replicas: 2, primary: server(), replica: server });
  writeFileSync(file('.env'), `REDIS_URL=redis://app:${old}@127.0.0.1:${primary.port}/0\n`);
  const url = `redis://:${admin}@127.0.0.1:${primary.port}`;
  return { primary, replicas, servers: [primary, ...replicas], url };
}

test('a password changes under load, on all servers, without a failed write', async () => {
  const old = world.secret();
  const { primary, replicas, servers, url } = await startGroup(old);
  const run = (...args: string[]) =>
    runCommand(world, ['acl', 'rotate', ...args], {
      folder: file(''),
      environment: { DOCKER_HOST: 'unix:///nonexistent', REDIS_ADMIN_URL: url },
    });
  const login = () => ({ username: 'app', password: written() });
  await using one = await SteadyClient.nodeRedis(primary.port, login);
  await using two = await SteadyClient.ioredis(primary.port, login);
  // It has the password in its memory, as an application that nobody restarts.
  const forgotten = await SteadyClient.nodeRedis(primary.port, () => ({ username: 'app', password: old }));
  const first = await run('--reconnect', '--wait', '1s', '--yes');
  expect(first.stdout).toContain('127.0.0.1 still uses the old password');
  expect(first).toMatchObject({ status: 3, stderr: '' });
  for (const server of servers) expect(await accepts(server, 'app', old)).toBe(true);
  // The command that was under way, at most.
  expect(forgotten.failures.length, [...new Set(forgotten.failures)].join('; ')).toBeLessThan(2);
  await forgotten[Symbol.asyncDispose]();

  const second = await run('--reconnect', '--yes');
  expect(second.stdout).toContain('Continuing rotate-passwords-1');
  expect(second).toMatchObject({ status: 0, stderr: '' });
  for (const client of [one, two]) {
    const before = client.done;
    await eventually('it goes on', () => client.done > before);
    expect(client.failures).toEqual([]);
  }
  // Replication has its own user.
  expect(await run('copy', '--reconnect', '--yes')).toMatchObject({ status: 0 });
  for (const server of servers) {
    await server.stop('SIGKILL');
    await server.start(false);
    await eventually('it has the new password after a restart', () => accepts(server, 'app', written()));
    expect(await accepts(server, 'app', old)).toBe(false);
    expect(await accepts(server, 'copy', old)).toBe(false);
  }
  for (const replica of replicas) await linkUp(replica);
});

test('a person gives the new password to a client, while the rotation waits', async () => {
  const [admin, old] = [world.secret(), world.secret()];
  const server = await startServer(world, { config: { requirepass: admin }, login: { password: admin } });
  await server.call('ACL', 'SETUSER', 'metrics', 'on', `>${old}`, '+info', '+ping');
  writeFileSync(file('.env'), `REDIS_URL=redis://:${admin}@127.0.0.1:${server.port}/0\n`);
  const before = await server.client({ username: 'metrics', password: old });
  await before.call('PING');
  expect(await call('nobody', '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/has no user nobody/),
  });
  const late = await call('metrics', '--wait', '0s', '--yes');
  expect(late.stdout).toContain('127.0.0.1 may still have the old password');
  const [place = ''] = /\.rediscue\/runs\/[\w/-]+/.exec(late.stdout) ?? [];
  const next = read(place);
  expect(late.stdout).not.toContain(next);
  const waiting = rediscue(world, ['acl', 'rotate', 'metrics', '--yes'], {
    ...options(),
    during: async () => {
      before.close();
      await (await server.client({ username: 'metrics', password: next })).call('PING');
    },
  });
  expect(await waiting).toMatchObject({ status: 0, stderr: '' });
  expect(await accepts(server, 'metrics', old)).toBe(false);
  expect(await accepts(server, 'metrics', next)).toBe(true);
  expect(written()).toBe(admin);
  // A password of a person, from a file.
  writeFileSync(file('next.txt'), `${old}\n`);
  expect(await call('metrics', '--password-file', 'next.txt', '--reconnect', '--yes')).toMatchObject({ status: 0 });
  expect(await accepts(server, 'metrics', old)).toBe(true);
  expect(await accepts(server, 'metrics', next)).toBe(false);
});

test('a client that comes back only after seconds, with the old password, is not locked out', async () => {
  const [admin, old] = [world.secret(), world.secret()];
  const server = await startServer(world, { config: { requirepass: admin }, login: { password: admin } });
  await server.call('ACL', 'SETUSER', 'metrics', 'on', `>${old}`, '+info', '+ping');
  writeFileSync(file('.env'), `REDIS_URL=redis://:${admin}@127.0.0.1:${server.port}/0\n`);
  await (await server.client({ username: 'metrics', password: old })).call('PING');
  const { status, stdout } = await rediscue(
    world,
    ['acl', 'rotate', 'metrics', '--reconnect', '--wait', '0s', '--yes'],
    {
      ...options(),
      during: async () => {
        const isClosed = async () => !String(await server.call('CLIENT', 'LIST')).includes('user=metrics');
        await eventually('its connection is closed', isClosed);
        await sleep(4000);
        expect(await accepts(server, 'metrics', old)).toBe(false);
        await eventually('the old password is valid again', () => accepts(server, 'metrics', old));
      },
    },
  );
  expect(stdout).toContain('127.0.0.1 still uses the old password');
  expect(status).toBe(3);
});

test('another Redis and PostgreSQL keep the password that they share with this one', async () => {
  const old = world.secret();
  const start = () => startServer(world, { config: { requirepass: old }, login: { password: old } });
  const [cache, queue] = [await start(), await start()];
  const others = `QUEUE_REDIS_URL=redis://:${old}@127.0.0.1:${queue.port}\nPOSTGRES_PASSWORD=${old}\n`;
  writeFileSync(file('.env'), `REDIS_URL=redis://:${old}@127.0.0.1:${cache.port}\n${others}`);
  writeFileSync(
    file('rediscue.yaml'),
    'targets:\n  cache: { urlEnv: REDIS_URL }\n  queue: { urlEnv: QUEUE_REDIS_URL }\n',
  );
  const rotated = await call('--target', 'cache', '--reconnect', '--yes');
  expect(rotated).toMatchObject({ status: 0, stdout: expect.stringContaining('also in .env, line 2, 3') });
  expect(read('.env')).toContain(others);
  expect(await accepts(cache, 'default', written())).toBe(true);
  expect(await accepts(cache, 'default', old)).toBe(false);
});

test('the command that finishes a resumed rotation has its --target', async () => {
  const old = world.secret();
  const server = await startServer(world, { config: { requirepass: old }, login: { password: old } });
  await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
  rmSync(server.configFile);
  writeFileSync(file('.env'), `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}\n`);
  writeFileSync(file('rediscue.yaml'), 'targets:\n  cache: { urlEnv: REDIS_URL }\n');
  await call('--target', 'cache', '--reconnect', '--yes');
  const options = { folder: file('.'), environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  const { stdout } = await rediscue(world, ['run', 'resume', '--yes'], options);
  expect(stdout).toMatch(/Then finish: +rediscue acl rotate .*--target cache/);
});

test.each(['is read', 'is loaded', "can't be read"])(
  'a file that the server cannot write is changed by hand, and %s',
  async (way) => {
    const old = world.secret();
    const server = await startServer(world, { config: { requirepass: old }, login: { password: old } });
    // File modes don't stop root.
    await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
    const conf = readFileSync(server.configFile, 'utf8');
    if (way === "can't be read") rmSync(server.configFile);
    writeFileSync(file('.env'), `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}\n`);
    const stopped = await call('--reconnect', '--yes');
    expect(stopped).toMatchObject({ status: 1, stdout: expect.stringContaining('`requirepass`') });
    expect(written()).toBe(old);
    expect(await accepts(server, 'default', old)).toBe(true);
    const finish = /Then finish: +rediscue acl rotate (.*)/.exec(stopped.stdout)?.[1]?.split(' ') ?? [];
    expect(finish.includes('--saved')).toBe(way === "can't be read");
    // The file shows that this isn't true.
    if (way === 'is read') expect(await call(...finish, '--saved', '--yes')).toMatchObject({ status: 1 });

    const next = read(/\.rediscue\/runs\/[\w/-]+/.exec(stopped.stdout)?.[0] ?? '');
    expect(stopped.stdout).not.toContain(next);
    const edit = () => writeFileSync(server.configFile, conf.replace(old, next));
    const restart = async () => {
      await server.stop('SIGKILL');
      await server.start(false);
      await eventually('it has the new password', () => accepts(server, 'default', next));
    };
    if (way !== "can't be read") edit();
    if (way === 'is loaded') await restart();
    const finished = await call(...finish, '--yes');
    expect(finished, finished.stdout).toMatchObject({ status: 0 });
    expect(written()).toBe(next);
    expect(await accepts(server, 'default', next)).toBe(true);
    expect(await accepts(server, 'default', old)).toBe(false);
  },
);

test("a server that can't write its file needs no help if the file belongs to the project", async () => {
  const old = world.secret();
  const server = await startServer(world, { config: { requirepass: old }, login: { password: old } });
  await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
  const folder = dirname(server.configFile);
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}\n`);
  const rotated = await runCommand(world, ['acl', 'rotate', '--reconnect', '--yes'], { ...options(), folder });
  expect(rotated, rotated.stdout).toMatchObject({ status: 0 });
  expect(readFileSync(server.configFile, 'utf8')).not.toContain(old);
});

test('`run rotate-passwords` names the command that takes your word for a saved password', async () => {
  const old = world.secret();
  const server = await startServer(world, { config: { requirepass: old }, login: { password: old } });
  await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
  rmSync(server.configFile);
  writeFileSync(file('.env'), `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}\n`);
  const { stdout } = await runCommand(world, ['run', 'rotate-passwords', '--yes'], options());
  expect(stdout).toContain('rediscue acl rotate default --saved\n');
  const finished = await call('default', '--saved', '--yes');
  expect(finished.status, finished.stdout).toBe(0);
  expect(written()).not.toBe(old);
  expect(await accepts(server, 'default', written())).toBe(true);
});

test('without a project, `set-app-password` names no password that it never made', async () => {
  const url = `redis://127.0.0.1:${(await startServer(world)).port}`;
  const run = (...args: string[]) => runCommand(world, ['run', 'set-app-password', ...args, '--yes'], options());
  expect((await run('--target', url)).stderr).toContain('set REDIS_URL in a .env file');
  writeFileSync(file('.env'), `REDIS_URL=${url}\n`);
  expect(await run()).toMatchObject({ status: 0 });
});
