import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { can, eventually, namespace, projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

const protect = ['config', 'apply', 'protected-mode=yes', '--yes'];

/** An open server of this machine. `script` runs on another one, with the server's address in `$0` and `$1`. */
async function openServer(world: World, script?: string) {
  const { exec, outside } = namespace(world);
  const server = await startServer(world, { config: { bind: `127.0.0.1 ${outside}`, 'protected-mode': 'no' } });
  await server.call('SET', 'visits', '0');
  if (script !== undefined) {
    world.spawn(exec[0] as string, [...exec.slice(1), 'sh', '-c', script, outside, String(server.port)]);
    await eventually('the client works', async () => String(await server.call('GET', 'visits')) !== '0');
  }
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const run = async (...words: string[]) => {
    const { status, stdout, stderr } = await runCommand(world, words, { folder });
    return { status, said: `${stdout}${stderr}`.replace(/\s+/g, ' ') };
  };
  return { run, setting: async (name: string) => String(await server.call('CONFIG', 'GET', name)) };
}

const refused = { status: 3, said: expect.stringContaining('would lock out') };

describe.runIf(can('namespaces'))('an open server', () => {
  test('gets protected mode by the printed command, if all clients are local', async () => {
    await using world = new World();
    const { run, setting } = await openServer(world);
    const { said } = await run('diagnose', '-v');
    expect(said).toContain('rediscue config apply protected-mode=yes');
    expect(said).not.toContain('CONFIG SET');
    expect(await run(...protect)).toMatchObject({ status: 0 });
    expect(await setting('protected-mode')).toContain('yes');
  });

  test('keeps a connected client of another machine, unless that is waived', async () => {
    await using world = new World();
    const { run, setting } = await openServer(world, 'exec redis-cli -h $0 -p $1 -r -1 -i 0.2 INCR visits');
    expect((await run('diagnose', '--json')).said).not.toMatch(/CONFIG SET|apply protected-mode/);
    expect(await run(...protect)).toMatchObject(refused);
    expect(await run('run', 'set-app-password', '--yes')).toMatchObject(refused);
    expect(await setting('protected-mode')).toContain('no');
    expect(await run(...protect, '--break-clients')).toMatchObject({ status: 0 });
  });

  test('keeps a client that connects for each request', async () => {
    await using world = new World();
    const { run } = await openServer(world, 'while redis-cli -h $0 -p $1 INCR visits; do sleep 1; done');
    expect(await run(...protect)).toMatchObject(refused);
  });
});

/** A process in this folder that stays connected. */
async function connectFrom(world: World, folder: string, server: Awaited<ReturnType<typeof startServer>>) {
  const script = `require('net').connect(${server.port}, '127.0.0.1').resume().write('INCR visits\\r\\n')`;
  world.spawn(process.execPath, ['-e', script], { cwd: folder });
  await eventually('the client works', async () => (await server.call('GET', 'visits')) !== null);
}

test.runIf(process.platform === 'linux').each([
  ['blog', 3],
  ['shop', 0],
])('a first password for shop, while an app of this machine runs in %s', async (app, status) => {
  await using world = new World();
  const server = await startServer(world);
  const top = projectFolder(world, { 'shop/.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`, 'blog/app.js': '' });
  await connectFrom(world, join(top, app), server);
  const answer = await runCommand(world, ['run', 'set-app-password', '--yes'], { folder: join(top, 'shop') });
  expect([answer.status, /would\s+lock\s+out\s+node/.test(answer.stderr)]).toEqual([status, status === 3]);
});

test('audit --fix closes a published port only while nothing runs there', async () => {
  await using world = new World();
  const server = await startServer(world);
  const compose =
    `services:\n  redis:\n    image: redis:8\n    ports:\n      - "${server.port}:6379"\n` +
    '  web:\n    image: shop\n    environment:\n      REDIS_URL: redis://redis:6379\n';
  const folder = projectFolder(world, { 'compose.yaml': compose });
  const isClosed = () => readFileSync(join(folder, 'compose.yaml'), 'utf8').includes('127.0.0.1:');
  const { stdout } = await runCommand(world, ['audit', '--fix', '--yes'], { folder });
  expect([isClosed(), stdout]).toEqual([false, expect.stringMatching(/checks\s+its\s+clients/)]);
  await server.stop();
  await runCommand(world, ['audit', '--fix', '--yes'], { folder });
  expect(isClosed()).toBe(true);
});
