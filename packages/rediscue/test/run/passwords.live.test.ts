import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  type Server,
  startSentinels,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import type { RunDocument } from '../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../run.ts';
import { SteadyClient } from '../steady-client.ts';

let world: World;
beforeEach(() => {
  world = new World();
  mkdirSync(file(''));
});
afterEach(() => world.end());

const file = (name: string): string => join(world.folder, 'project', name);
const write = (name: string, text: string): void => writeFileSync(file(name), text);
const read = (name: string): string => readFileSync(file(name), 'utf8');
/** The password in the URL of the application. */
const written = (): string => /:([^:@/]+)@/.exec(read('.env'))?.[1] ?? '';

/** The ports of these servers answer: a diagnosis looks for no others. */
const call = (...args: string[]) =>
  runCommand(world, args, { folder: file(''), environment: { DOCKER_HOST: 'unix:///nonexistent' } });

async function causes(): Promise<string[]> {
  const { rootCauses }: Report = JSON.parse((await call('diagnose', '--json')).stdout);
  return rootCauses.filter(({ severity }) => severity !== 'info' && severity !== 'warning').map(({ code }) => code);
}

async function run(...args: string[]): Promise<RunDocument> {
  const answer = await call(...callInGroup('run', args), '--yes', '--json');
  expect(answer).toMatchObject({ status: 0, stderr: '' });
  return JSON.parse(answer.stdout);
}

async function refusal(...args: string[]): Promise<string> {
  const { status, stderr } = await call(...callInGroup('run', args), '--yes');
  expect(status).not.toBe(0);
  return stderr;
}

test('a server without a password gets one, and everything is as before when that is undone', async () => {
  const { port } = await startServer(world);
  const env = `REDIS_URL=redis://:${world.secret()}@127.0.0.1:${port}/0\n`;
  write('.env', env);
  expect(await causes()).toEqual(['auth/server-has-no-password']);
  expect(await run('set-app-password')).toMatchObject({ outcome: 'done', remaining: [] });
  expect(await causes()).toEqual([]);
  // The application's password was good: it stays.
  expect(read('.env')).toBe(env);
  await run('undo');
  expect(await causes()).toEqual(['auth/server-has-no-password']);
  // Without a password on either side it works, too: nobody else can reach the server.
  await run('remove-app-password');
  expect(read('.env')).toBe(`REDIS_URL=redis://127.0.0.1:${port}/0\n`);
  await run('undo');
  expect(read('.env')).toBe(env);
});

test('an application gets the password that its server needs', async () => {
  const secret = world.secret();
  const { port } = await startServer(world, { config: { requirepass: secret }, login: { password: secret } });
  const env = `REDIS_PORT=${port}\nREDIS_HOST=127.0.0.1\n`;
  write('.env', env);
  expect(await causes()).toEqual(['auth/password-missing']);
  expect(await refusal('set-app-password')).toMatch(/needs a password.*write it to a file/s);
  write('secret.txt', 'wrong\n');
  expect(await refusal('set-app-password', 'secret.txt')).toMatch(/refuses the password in secret.txt/);
  expect(await refusal('remove-app-password')).toMatch(/without a password/);
  write('secret.txt', `${secret}\n`);
  await run('set-app-password', 'secret.txt');
  expect(read('.env')).toBe(`${env}REDIS_PASSWORD=${secret}\n`);
  expect(await causes()).toEqual([]);
});

test('a password is changed on all servers and Sentinels, and in the application, without an interruption', async () => {
  const old = world.secret();
  const options = { config: { requirepass: old, masterauth: old }, login: { password: old } };
  const group = await startSentinels(world, {
    primary: options,
    replica: options,
    lines: { ...patientSentinels, 'sentinel auth-pass': `mymaster ${old}` },
  });
  const servers = [group.primary, ...group.replicas];
  const accepts = async (server: Server, password: string) => {
    const client = await server.client({ password }).catch(() => null);
    client?.close();
    return client !== null;
  };
  write('.env', `REDIS_URL=${group.target('mymaster', old)}\n`);
  const first = await run('rotate-passwords');
  expect(first).toMatchObject({ outcome: 'done' });
  const next = written();
  expect(next).toMatch(/^[0-9a-f]{64}$/);
  const shown = JSON.stringify(first) + read('.rediscue/runs/rotate-passwords-1/journal.jsonl');
  for (const secret of [next, old]) expect(shown).not.toContain(secret);
  for (const server of servers) expect([await accepts(server, next), await accepts(server, old)]).toEqual([true, true]);

  const env = read('.env');
  write('.env', `REDIS_URL=${group.target('mymaster', old)}\n`);
  expect(await refusal('remove-old-passwords')).toMatch(/still has the old password/);
  write('.env', env);
  // The application has been restarted meanwhile.
  await run('remove-old-passwords');
  for (const server of servers) {
    expect([await accepts(server, next), await accepts(server, old)]).toEqual([true, false]);
    await server.stop('SIGKILL');
    await server.start(false);
    await eventually('it accepts the new password after a restart', () => accepts(server, next));
  }
  const isHealthy = async (sentinel: Server) =>
    /status=ok,address=\S+,slaves=1,sentinels=3/.test(String(await sentinel.call('INFO', 'sentinel')));
  for (const sentinel of group.sentinels) await eventually('Sentinel can log in', () => isHealthy(sentinel));
  await eventually('the servers are healthy', async () => (await causes()).length === 0);
});

test('an application that Rediscue restarts has a new password at once, whoever else is connected', async () => {
  const old = world.secret();
  const server = await startServer(world, { config: { requirepass: old }, login: { password: old } });
  write('.env', `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}/0\n`);
  write('rediscue.yaml', "app:\n  restart: 'true'\n");
  const login = () => ({ username: 'default', password: written() });
  await using worker = await SteadyClient.nodeRedis(server.port, login);
  expect(await run('rotate-passwords')).toMatchObject({ outcome: 'done', remaining: [] });
  await expect(server.client({ password: old })).rejects.toThrow(/WRONGPASS/);
  (await server.client({ password: written() })).close();
  expect(worker.failures).toEqual([]);
});

test('an intruder who uses the old password all the time keeps it only until somebody forces it out', async () => {
  const old = world.secret();
  const server = await startServer(world, { config: { requirepass: old }, login: { password: old } });
  write('.env', `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}/0\n`);
  await using intruder = await SteadyClient.nodeRedis(server.port, () => ({ username: 'default', password: old }));
  await run('rotate-passwords', '--set', 'wait=0s').catch(() => undefined);
  expect(await call('run', 'remove-old-passwords', '--yes')).toMatchObject({
    status: 3,
    stdout: expect.stringContaining('still uses the old password'),
  });
  // It was refused for a moment: only that shows which password it has.
  const { done } = intruder;
  await eventually('it works again', () => intruder.done > done);
  (await server.client({ password: old })).close();
  await run('remove-old-passwords', '--set', 'force=yes');
  await expect(server.client({ password: old })).rejects.toThrow(/WRONGPASS/);
  (await server.client({ password: written() })).close();
});

test('a server that logs no refused logins keeps the old password: nobody would see who needs it', async () => {
  const old = world.secret();
  const config = { requirepass: old, 'acllog-max-len': '0' };
  const server = await startServer(world, { config, login: { password: old } });
  write('.env', `REDIS_URL=redis://:${old}@127.0.0.1:${server.port}/0\n`);
  expect(await run('rotate-passwords')).toMatchObject({ outcome: 'done' });
  for (const password of [old, written()]) (await server.client({ password })).close();
  expect(await refusal('remove-old-passwords')).toMatch(/doesn't log refused logins/);
  (await server.client({ password: old })).close();
});

test('an application works without Redis, as rediscue.yaml says, and uses it again', async () => {
  const { port } = await startServer(world);
  write('.env', `REDIS_URL=redis://127.0.0.1:${port}\n`);
  write('rediscue.yaml', 'app:\n  log: my app.log\n');
  write('my app.log', 'started\n');
  await run('collect-logs');
  expect(read('.rediscue/runs/collect-logs-1/evidence/app.log')).toBe('started\n');
  const log = `.rediscue/runs/collect-logs-1/evidence/127.0.0.1-${port}/redis.log`;
  expect(read(log)).toContain('Ready to accept connections');
  expect(await refusal('disable-redis')).toMatch(/disableRedis:\n/);
  write(
    'rediscue.yaml',
    'app:\n  disableRedis:\n    run: echo false > switch\n    check: grep false switch;\n    undo: echo true > switch\n',
  );
  write('switch', 'true\n');
  await run('disable-redis');
  expect(read('switch')).toBe('false\n');
  await run('enable-redis');
  expect(read('switch')).toBe('true\n');
  await run('undo', 'enable-redis-1');
  expect(read('switch')).toBe('false\n');
  await run('undo', 'disable-redis-1');
  expect(read('switch')).toBe('true\n');
});
