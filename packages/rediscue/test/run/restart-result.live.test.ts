import { appendFileSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const password = 'Vd41xs9QhhT2c7Lk';
const ofShop = `shop on >${password} ~* &* +@all`;

let world: World;
let server: Server;
beforeEach(() => {
  world = new World();
});
afterEach(async () => {
  // The test bed doesn't know the process that a restart has made.
  const shutDown = `AUTH ${password}\\nAUTH shop ${password}\\nSHUTDOWN NOSAVE\\n`;
  world.run('sh', ['-c', `printf '${shutDown}' | redis-cli -p ${server.port} || true`]);
  await world.end();
});

/** Starts the server, and sends these commands on one connection. */
async function start(config: Record<string, string>, ...commands: string[]): Promise<void> {
  server = await startServer(world, { config: { save: '3600 1', ...config } });
  // A file from the first moments of a server counts as one that it has loaded.
  await sleep(200);
  const client = await server.client();
  for (const command of commands) await client.call(...(command.split(' ') as [string, ...string[]]));
  client.close();
}

async function run(login = '', words = ['run', 'restart-redis']): Promise<{ status: number | null; text: string }> {
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://${login}127.0.0.1:${server.port}\n` });
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const { status, stdout, stderr } = await runCommand(world, [...words, '--yes'], { folder, environment });
  return { status, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}

const ends = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });
/** Redis 6.2 doesn't show whether somebody has set anything. */
const countsSets = async (): Promise<boolean> => String(await server.call('INFO')).includes('rdb_saves');

test.each([
  ['CONFIG REWRITE', `CONFIG SET requirepass ${password}`, ''],
  ['ACL SAVE', `ACL SETUSER default >${password}`, ''],
  ['CONFIG REWRITE', 'ACL SETUSER default off', 'shop'],
])('a server stays closed after %s and %s', async (save, close, user) => {
  const aclfile = join(world.folder, 'users.acl');
  writeFileSync(aclfile, '');
  await start(save === 'ACL SAVE' ? { aclfile } : {}, `ACL SETUSER ${ofShop}`, save, close);
  expect(await run(`${user}:${password}@`)).toEqual(ends(0, 'set again: user default'));
  await expect(server.call('PING')).rejects.toThrow('NOAUTH');
});

test.each([
  ['changed', password, `:${password}@`],
  ['removed', '', ''],
])('a password that was %s after a rewrite stops the restart', async (_, next, login) => {
  await start({}, 'CONFIG SET requirepass former', 'CONFIG REWRITE', `CONFIG SET requirepass ${next}`);
  expect(await run(login)).toEqual(ends(3, 'would lock your app out'));
});

test('a password that only an edit can have removed is gone, and the result says so', async ({ skip }) => {
  await start({ user: 'cron on >former +ping' });
  if (!(await countsSets())) skip();
  writeFileSync(server.configFile, readFileSync(server.configFile, 'utf8').replace('>former', 'nopass'));
  expect(await run()).toEqual(ends(0, 'as `cron` now, without a password'));
});

test('what was only in memory and is lost ends with 1, and the undo sets it again', async ({ skip }) => {
  const config = { user: 'cron on >former +ping', 'set-max-intset-entries': '100' };
  await start(config, 'ACL SETUSER cron resetpass >next', 'CONFIG SET set-max-intset-entries 200');
  if (!(await countsSets())) skip();
  expect(await run()).toEqual(ends(1, 'only in memory: user cron, set-max-intset-entries.'));
  expect(await run('', ['undo'])).toEqual(ends(0, 'Undone'));
  expect(String(await server.call('AUTH', 'cron', 'next'))).toBe('OK');
});

test('after a rewrite, a lost setting ends with 1, and an edited one is only listed', async ({ skip }) => {
  await start({}, 'CONFIG REWRITE', 'CONFIG SET notify-keyspace-events Ex');
  if (!(await countsSets())) skip();
  appendFileSync(server.configFile, '\nset-max-intset-entries 100\n');
  // Clearly newer than the server.
  utimesSync(server.configFile, new Date(), new Date(Date.now() + 10_000));
  expect(await run()).toEqual(ends(1, 'only in memory: notify-keyspace-events.'));
});

test('an edited setting is no failure', async () => {
  await start({}, 'CONFIG SET timeout 300');
  appendFileSync(server.configFile, '\nset-max-intset-entries 100\n');
  expect(await run()).toEqual(ends(0, 'Not as before: set-max-intset-entries'));
});

test('a planned change is no failure, also under its older name', async () => {
  await start({ 'replica-priority': '50' }, 'CONFIG SET replica-priority 60');
  expect(await run()).toEqual(ends(0, 'Done'));
});

test('a restart needs enough databases for the keys', async () => {
  await start({}, 'SELECT 9', 'SET cart tea');
  appendFileSync(server.configFile, '\ndatabases 9\n');
  expect(await run()).toEqual(ends(3, 'has keys in database 9'));
  appendFileSync(server.configFile, 'databases 10\n');
  expect(await run()).toEqual(ends(0, 'Done'));
});

test.each(['', 'logfile ""'])('a start that fails quotes the server, with %j', async (line) => {
  await start({});
  appendFileSync(server.configFile, `\n${line}\nloadmodule missing.so\n`);
  expect(await run()).toEqual(ends(3, 'missing.so failed to load'));
});

test.each([
  ['a worker asks for jobs again', [true], null],
  ['a worker only reconnects', [false], '1 client waited for jobs .* \\(BRPOP\\), and none did'],
  ['three workers ask for jobs again', [true, true, true], null],
  ['one of two workers only reconnects', [true, false], '2 clients waited for jobs .* and only 1 asked for one'],
])('after the restart, %s', async (_, resending, warning) => {
  await start({});
  for (const resends of resending) {
    const worker = new Redis(server.port, { autoResendUnfulfilledCommands: resends, maxRetriesPerRequest: null });
    world.defer(() => worker.disconnect());
    worker.on('error', () => undefined);
    worker.brpop('jobs', 0).catch(() => undefined);
  }
  const blocked = `blocked_clients:${resending.length}`;
  await eventually('they wait', async () => String(await server.call('INFO')).includes(blocked));
  const { status, text } = await run();
  expect([status, text.includes('restart your workers')], text).toEqual([0, warning !== null]);
  if (warning !== null) expect(text).toMatch(new RegExp(warning));
});

/** Sends `greeting` on each connection, and `request` five times a second. It reconnects half a second after a loss. */
function client(greeting: string, request: string): void {
  const open = () => {
    const opened = connect(server.port, '127.0.0.1');
    opened.on('error', () => undefined).resume();
    opened.write(greeting);
    return opened;
  };
  let [socket, missed] = [open(), 0];
  const timer = setInterval(() => {
    if (!socket.destroyed) socket.write(request);
    else if (++missed % 3 === 0) socket = open();
  }, 200);
  world.defer(() => {
    clearInterval(timer);
    socket.destroy();
  });
}

const [auth, incr] = [`AUTH ${password}\r\n`, 'INCR visits\r\n'];

test.each([
  ['no password', ''],
  ['an outdated password', 'AUTH former\r\n'],
])('the plan warns of an app with %s, and its lockout ends with 1', async (_, greeting) => {
  await start(greeting ? { requirepass: 'former' } : {});
  client(greeting, incr);
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://${greeting && ':former@'}127.0.0.1:${server.port}\n`,
    'password.txt': password,
  });
  const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  await runCommand(world, ['run', 'set-app-password', 'password.txt', '--yes'], options);
  const admin = new Redis(server.port, { password });
  await admin.call('ACL', 'SETUSER', 'default', 'resetpass', `>${password}`);
  await admin.config('REWRITE');
  admin.disconnect();
  const { status, stdout } = await runCommand(world, ['run', 'restart-redis', '--yes', '--json'], options);
  const { remaining, warnings } = JSON.parse(stdout);
  expect([status, remaining[0]?.summary]).toEqual([1, expect.stringMatching(/from 127.0.0.1 .*Restart your app/)]);
  expect(String(warnings)).toContain('older than the password');
});

test('ioredis, which sends nothing after a refused HELLO, is locked out too', async () => {
  await start({});
  const [app, admin] = [new Redis(server.port), new Redis(server.port)];
  world.defer(() => app.disconnect());
  app.on('error', () => undefined);
  await app.incr('visits');
  await admin.config('SET', 'requirepass', password);
  await admin.config('REWRITE');
  admin.disconnect();
  const { status, text } = await run(`:${password}@`);
  expect([status, text]).toEqual([1, expect.stringContaining('Restart your app')]);
});

test('a check of the port, a PING without a password, and a greeting before the login are no lockout', async () => {
  await start({ requirepass: password });
  const silent = connect(server.port, '127.0.0.1').on('error', () => undefined);
  world.defer(() => silent.destroy());
  client(auth, incr);
  client('', 'PING\r\n');
  client('', `RESET\r\nHELLO 3\r\nCLIENT SETINFO LIB-NAME shop\r\n${auth}${incr}`);
  expect(await run(`:${password}@`)).toEqual(ends(0, 'Done'));
});
