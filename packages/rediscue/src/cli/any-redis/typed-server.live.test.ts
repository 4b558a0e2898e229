import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Server, startServer, World } from '../../../../../testbed/index.ts';
import { answerUnattended } from '../answer-unattended.ts';

const password = 'Zq8vLw3nT5xKp0aR7yHc';
let world: World;
let folder: string;
/** The project's server, and another one. Both have the same password. */
let own: Server;
let other: Server;

const answer = (line: string, where = folder) =>
  answerUnattended(line.split(' '), { folder: where, environment: {}, signal: new AbortController().signal });
const json = async (line: string, where?: string) => JSON.parse((await answer(`${line} --json`, where)).stdout);

beforeAll(async () => {
  world = new World();
  const start = () => startServer(world, { config: { requirepass: password }, login: { password } });
  [own, other] = await Promise.all([start(), start()]);
  folder = mkdtempSync(join(world.folder, 'project-'));
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://:${password}@127.0.0.1:${own.port}/0\n`);
  const client = await own.client();
  await client.call('SELECT', '2');
  await client.call('EVAL', "for i=1,2000 do redis.call('SET','cache:page:'..i,string.rep('x',9000)) end", '0');
});
afterAll(() => world.end());

test("-n alone chooses a database of the project's server", async () => {
  const name = `redis://:***@127.0.0.1:${own.port}/2`;
  expect(await json('diagnose -n 2')).toMatchObject({ targets: [{ name }] });
  const [, offered = ''] = /rediscue (status --target .*)/.exec((await answer('status -n 2')).stderr) ?? [];
  expect(await json(offered.replaceAll("'", ''))).toMatchObject({ servers: [{ target: name, state: 'running' }] });
  expect((await answer('keys -n 1')).stdout).toMatch(/^0 keys/);
  expect((await answer('top -n 2 --window 500ms')).stdout).toContain(`Traffic of 127.0.0.1:${own.port}`);
});

test('the commands that are printed after -n mean that database', async () => {
  const { stdout } = await answer('keys -n 2');
  expect(stdout).toMatch(/^2,000 keys/);
  expect(stdout).toMatch(new RegExp(`rediscue keys expire .* redis://127.0.0.1:${own.port}/2\n`));
  const missing = (await answer('diagnose -n 99')).stdout;
  expect(missing).toContain('rediscue diagnose -v -n 99\n');
  expect(missing).not.toContain('.env');
});

test('they mean it also if the typed target has another database', async () => {
  const named = mkdtempSync(join(world.folder, 'project-'));
  writeFileSync(join(named, 'rediscue.yaml'), `targets:\n  shop: redis://:${password}@127.0.0.1:${own.port}/1\n`);
  const { stdout } = await answer('keys shop -n 2', named);
  expect(stdout).toMatch(new RegExp(`rediscue keys expire \\S+ redis://127.0.0.1:${own.port}/2 `));
});

test("a server that is typed never gets the project's password", async () => {
  const { port } = other;
  const url = `redis://127.0.0.1:${port}`;
  for (const line of [`status -p ${port}`, `-h 127.0.0.1 -p ${port} status`, `status -u ${url}`, `status ${port}`])
    expect(await json(line)).toMatchObject({ servers: [{ target: url, state: 'needs a password' }] });
  for (const line of [`diagnose -p ${port} -n 2`, `diagnose ${port} -n 2`, `diagnose -u ${url}/1 -n 2`])
    expect(await json(line)).toMatchObject({ status: 'down', targets: [{ name: `${url}/2` }] });
  for (const command of ['keys', 'top']) expect((await answer(`${command} -p ${port}`)).status).toBe(3);
});

test('-u takes a password, and a configured target wins over a port', async () => {
  const url = `redis://:${password}@127.0.0.1:${own.port}`;
  expect((await answer(`keys -u ${url} -n 2`)).stdout).toMatch(/^2,000 keys/);
  const configured = mkdtempSync(join(world.folder, 'project-'));
  writeFileSync(join(configured, 'rediscue.yaml'), `targets:\n  "${other.port}": ${url}\n`);
  expect(await json(`diagnose ${other.port}`, configured)).toMatchObject({
    targets: [{ name: `redis://:***@127.0.0.1:${own.port}` }],
  });
});
