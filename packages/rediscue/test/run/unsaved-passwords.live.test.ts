import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startReplicated, startSentinels, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const write = (name: string, text: string): void => writeFileSync(join(world.folder, name), text);
const read = (name: string): string => readFileSync(join(world.folder, name), 'utf8');

function track(file: string): void {
  write('.gitignore', '.env\n');
  world.run('git', ['init', '-q'], { cwd: world.folder });
  world.run('git', ['add', file], { cwd: world.folder });
}

async function run(line: string, status: number): Promise<string> {
  const options = { folder: world.folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  const answer = await runCommand(world, [...line.split(' '), '--yes'], options);
  expect(answer.status, answer.stdout + answer.stderr).toBe(status);
  return answer.stdout.replaceAll(/\s+/g, ' ');
}

test.each(['masterauth', 'masterauth requirepass'])("a rotation names a replica's argument: %s", async (names) => {
  const password = world.secret();
  const options = { config: { requirepass: password, 'set-proc-title': 'no' }, login: { password } };
  const args = names.split(' ').flatMap((name) => [`--${name}`, password]);
  const { primary } = await startReplicated(world, { replicas: 1, primary: options, replica: { ...options, args } });
  write('.env', `REDIS_URL=redis://:${password}@127.0.0.1:${primary.port}\n`);
  expect(await run('run rotate-passwords', 1)).toContain('the argument `--masterauth`');
});

test('contain-breach writes the files that git lets it, and names the others', async () => {
  const server = await startServer(world);
  const url = `redis://127.0.0.1:${server.port}`;
  const code = `import redis\nr = redis.from_url("${url}")\n`;
  write('.env', `REDIS_URL=${url}\n`);
  write('app.py', 'import os, redis\nr = redis.from_url(os.environ["REDIS_URL"])\n');
  write('job.py', code);
  track('job.py');
  const text = await run('run contain-breach', 1);
  expect(read('.env')).toContain(read('.rediscue/runs/contain-breach-1/password-default'));
  expect(text).toMatch(/job\.py, line 2, doesn't get the new password: git tracks/);
  expect(read('job.py')).toBe(code);
  await run('undo', 0);
  expect(read('.env')).toBe(`REDIS_URL=${url}\n`);
});

test('a tracked redis.conf is named if a Sentinel may let the server rewrite it', async () => {
  const server = await startServer(world);
  await (await server.client()).call('SUBSCRIBE', '__sentinel__:hello');
  write('.env', `REDIS_URL=redis://127.0.0.1:${server.port}\n`);
  track(server.configFile);
  expect(await run('run set-app-password', 0)).toMatch(/Don't commit \S+redis.conf/);
});

test('the result of acl apply names a replica that keeps the old rights', async () => {
  const password = world.secret();
  const replica = { config: { requirepass: password }, login: { password } };
  const { primary, replicas } = await startReplicated(world, { replicas: 1, replica });
  write('.env', `REDIS_URL=redis://127.0.0.1:${primary.port}\n`);
  expect(await run('acl apply reports on +get --observe 0s', 1)).toContain(
    `not changed: 127.0.0.1:${replicas[0]?.port}`,
  );
});

test('acl apply has a way on if a Sentinel remembers a dead replica', async () => {
  const { replicas, sentinels, target } = await startSentinels(world, { sentinels: 1, quorum: 1 });
  await replicas[0]?.stop();
  write('.env', `REDIS_URL=${target()}\n`);
  expect(await run('acl apply reports on +get --observe 0s', 1)).toContain('SENTINEL RESET mymaster');
  await (await sentinels[0]?.client())?.call('SENTINEL', 'RESET', 'mymaster');
  await run('acl apply reports +set --observe 0s', 0);
});
