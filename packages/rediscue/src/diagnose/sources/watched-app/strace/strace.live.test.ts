import { chmodSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { can, capabilities, freePort, listen, strangers, World } from '../../../../../../../testbed/index.ts';
import { eventsOf, serverForApps } from '../events.fixture.ts';
import { appFolder, observed } from '../observe.fixture.ts';
import { strace } from './index.ts';

const phpredis = (target: string) => `<?php
$client = new Redis; $client->connect(${target});
$client->auth(['shop', getenv('PASSWORD')]); $client->select(2);`;
const predis = (target: string) => `<?php require 'Predis/Autoloader.php'; Predis\\Autoloader::register();
$client = new Predis\\Client([${target}]);
$client->executeRaw(['AUTH', 'shop', getenv('PASSWORD')]); $client->select(2);`;
const work = `
parse_ini_file('app.ini');
$client->set('private-key', str_repeat('private-value', 20000));
echo strlen($client->get('private-key'));
$client->rpush('list', ...array_fill(0, 3000, '-ERR private'));
$client->lrange('list', 0, -1);
try { $client->del('private-key'); } catch (Exception $error) { echo ' refused'; }`;

const isThere = can('phpClients') && can('tracer');
describe.skipIf(!isThere && !process.env.CI)(`strace (${capabilities.phpClients.how} strace)`, () => {
  let world: World;
  let variables: Awaited<ReturnType<typeof serverForApps>>;
  beforeAll(async () => {
    world = new World();
    variables = await serverForApps(world);
  });
  afterAll(() => world.end());
  const run = (text: string, more: Record<string, string> = {}) =>
    eventsOf(world, strace, ['php', 'app.php'], { 'app.php': text, 'app.ini': '' }, { ...variables, ...more });

  it.each([
    ['phpredis', phpredis("'localhost', getenv('PORT')")],
    ['phpredis on a socket file', phpredis("getenv('SOCKET')")],
    ['Predis', predis("'port' => getenv('PORT')")],
  ])('follows %s', async (_, start) => {
    const { output, all, text, project, folder } = await run(start + work);
    expect(output).toBe('260000 refused');
    expect(all('hello')).toMatchObject([{ by: 'strace' }]);
    expect(all('sent')).toMatchObject([{ command: 'AUTH' }]);
    expect(all('login')).toMatchObject([{ user: 'shop', password: variables.PASSWORD }]);
    expect(all('select')).toMatchObject([{ database: 2 }]);
    expect(all('replied').map(({ command }) => command)).toEqual(['AUTH', 'SELECT', 'SET', 'GET', 'RPUSH', 'LRANGE']);
    expect(all('refused')).toMatchObject([{ command: 'DEL', reply: expect.stringMatching(/^NOPERM/) }]);
    expect(all('file')).toContainEqual({ event: 'file', path: join(project, 'app.ini') });
    expect(text).not.toContain('private');
    expect(readdirSync(folder).filter((name) => statSync(join(folder, name)).isFile())).toEqual([]);
  });

  it('reports a refused connect once, and keeps the exit status', async () => {
    const { all, status } = await run(phpredis("'localhost', getenv('CLOSED_PORT')"));
    const attempts = all('connect').filter(({ port }) => port !== undefined);
    expect(attempts).toMatchObject([{ port: Number(variables.CLOSED_PORT) }]);
    const failures = all('failed').filter(({ connection }) => connection === attempts[0]?.connection);
    expect(failures).toMatchObject([{ code: 'ECONNREFUSED', during: 'connect' }]);
    expect(status).toBe(255);
  });

  it('takes a refused port for Redis only if a file that the app opened says so', async () => {
    const folder = appFolder(world, {
      'app.ini': `[redis]\nport = ${variables.CLOSED_PORT}\n[metrics]\nport = ${await freePort()}`,
      'app.php': "<?php foreach (parse_ini_file('app.ini', true) as $each) @fsockopen('127.0.0.1', $each['port']);",
    });
    const { fact } = await observed(folder, { command: ['php', 'app.php'] });
    expect(fact.run.seenBy).toEqual(['output', 'strace']);
    expect(fact.connections).toMatchObject([{ port: Number(variables.CLOSED_PORT), result: 'refused' }]);
  });

  it('sees that TLS starts, and nothing inside it', async () => {
    const target = "'tls://localhost', getenv('TLS_PORT'), 0, null, 0, 0, ['stream' => ['cafile' => getenv('CA')]]";
    const { all, output } = await run(phpredis(target) + work);
    expect(output).toBe('260000 refused');
    expect(all('tls')).toHaveLength(1);
    expect([...all('sent'), ...all('failed').filter(({ during }) => during !== 'connect')]).toEqual([]);
  });

  it('reports a server that never answers', async () => {
    const { port } = await listen(world, strangers.silent);
    const { all } = await run(phpredis(`'127.0.0.1', ${port}, 0, null, 0, 2`));
    expect(all('failed')).toContainEqual(expect.objectContaining({ code: 'ETIMEDOUT', during: 'use' }));
  });

  it('starts the app as it is where tracing is refused', async () => {
    const refusing = join(world.folder, 'strace');
    writeFileSync(refusing, '#!/bin/sh\necho "strace: ptrace(PTRACE_TRACEME): Operation not permitted" >&2; exit 1\n');
    chmodSync(refusing, 0o755);
    const { output, events } = await run('<?php echo "ran";', { PATH: `${world.folder}:${process.env.PATH}` });
    expect([output, events]).toEqual(['ran', []]);
  });

  it('leaves no process behind when the tracer dies', async () => {
    // The app's parent is the strace that this test started.
    const script = 'echo started; kill -9 $PPID; while :; do :; done';
    // This returns when no process has the app's output open any more.
    const { output, status } = await eventsOf(world, strace, ['sh', '-c', script], {});
    expect([output, status]).toEqual(['started\n', null]);
  });
});
