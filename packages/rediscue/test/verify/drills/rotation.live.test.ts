import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { linkUp, type Server, startReplicated, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

const world = new World();
const folder = join(world.folder, 'project');
const aclFolder = join(world.folder, 'acl');
const [admin, old] = [world.secret(), world.secret()];
let servers: Server[] = [];
beforeAll(async () => {
  mkdirSync(folder);
  mkdirSync(aclFolder);
  const rights = '~* &* +@all -@dangerous +info';
  const server = () => {
    const aclfile = join(aclFolder, `users-${Math.random()}.acl`);
    writeFileSync(aclfile, `user default on >${admin} ~* &* +@all\nuser app on >${old} ${rights}\n`);
    return { config: { aclfile, masterauth: admin }, login: { password: admin } };
  };
  const { primary, replicas } = await startReplicated(world, { primary: server(), replica: server });
  servers = [primary, ...replicas];
  for (const replica of replicas) await linkUp(replica);
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://app:${old}@127.0.0.1:${primary.port}/0\n`);
});
afterAll(() => world.end());

const drill = (...args: string[]) => rediscue('drill', 'rotation', ...args);
async function rediscue(...args: string[]) {
  const environment = {
    DOCKER_HOST: 'unix:///nonexistent',
    REDIS_ADMIN_URL: `redis://:${admin}@127.0.0.1:${servers[0]?.port}`,
  };
  const done = await runCommand(world, [...args, '--yes'], { folder, environment });
  expect(`${done.stdout}${done.stderr}`).not.toContain(old);
  return done;
}
const written = (): string => /:([^:@/]+)@/.exec(readFileSync(join(folder, '.env'), 'utf8'))?.[1] ?? '';
const accepts = async (password: string): Promise<boolean[]> =>
  Promise.all(
    servers.map(async (server) => {
      const client = await server.client({ username: 'app', password }).catch(() => null);
      client?.close();
      return client !== null;
    }),
  );

test("an app that nobody can restart keeps its password, and the drill's own user leaves nothing behind", async () => {
  const done = await drill('--json');
  expect(done).toMatchObject({ status: 0, stderr: '' });
  const document = JSON.parse(done.stdout);
  expect(document).toMatchObject({ user: 'rediscue-drill', isOwnUser: true, isRotated: true, isAppValid: true });
  expect(document).toMatchObject({ failedWrites: 0, refusedClients: [] });
  expect(written()).toBe(old);
  expect(await accepts(old)).toEqual([true, true]);
  for (const server of servers) {
    expect(await server.call('ACL', 'USERS')).toHaveLength(2);
    expect(readFileSync(String((server.options.config as { aclfile: string }).aclfile), 'utf8')).not.toContain('drill');
  }
  expect(readdirSync(join(folder, '.rediscue/runs')).filter((name) => name.startsWith('rotate'))).toEqual([]);
});

test('a client that keeps the old password is found, and the app has a valid one', async () => {
  const forgetful = await servers[0]?.client({ username: 'app', password: old });
  let isOver = false;
  const work = (async () => {
    let client = forgetful;
    while (!isOver) {
      await client?.call('PING').catch(() => {
        client = undefined;
      });
      client ??= await servers[0]?.client({ username: 'app', password: old }).catch(() => undefined);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    client?.close();
  })();
  const done = await drill('--reconnect', '--wait', '0s');
  isOver = true;
  await work;
  expect(done).toMatchObject({ status: 1, stderr: '' });
  expect(done.stdout).toContain('127.0.0.1 was refused');
  expect(done.stdout).toContain('is as before: 127.0.0.1 kept using the old password.\n');
  expect(written()).toBe(old);
  expect(await accepts(old)).toEqual([true, true]);
});

test('after its undo, the drill asks nobody to save the new password', async () => {
  renameSync(aclFolder, `${aclFolder}-away`);
  onTestFinished(() => renameSync(`${aclFolder}-away`, aclFolder));
  const done = await drill('--reconnect');
  expect(done).toMatchObject({ status: 1, stderr: '' });
  expect(done.stdout).toMatch(/is as before: \S+ can't save a new password in/);
  expect(done.stdout).not.toMatch(/password-app|replace|\.\./);
  expect(written()).toBe(old);
  expect(await accepts(old)).toEqual([true, true]);
});

test('an undo that fails is reported, with the command that finishes it', async () => {
  writeFileSync(join(folder, 'rediscue.yaml'), 'app:\n  restart: test -e fixed\n');
  onTestFinished(() => rmSync(join(folder, 'rediscue.yaml')));
  const done = await drill();
  expect(done).toMatchObject({ status: 3, stdout: '', stderr: expect.stringContaining("isn't fully undone") });
  writeFileSync(join(folder, 'fixed'), '');
  const [, id = ''] = /rediscue undo (\S+)$/m.exec(done.stderr) ?? [];
  expect(await rediscue('undo', id)).toMatchObject({ status: 0 });
  expect(written()).toBe(old);
  expect(await accepts(old)).toEqual([true, true]);
});

test("the app's password changes if it reads the new one", async () => {
  const done = await drill('--reconnect');
  expect(done).toMatchObject({ status: 0, stderr: '' });
  expect(done.stdout).toContain('No client was refused.');
  expect(written()).not.toBe(old);
  expect(await accepts(written())).toEqual([true, true]);
  expect(await accepts(old)).toEqual([false, false]);
});
