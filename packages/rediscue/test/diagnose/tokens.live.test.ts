import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { onTerminal } from '../on-terminal.ts';
import { rediscue, runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const environment = { DOCKER_HOST: 'unix:///nonexistent' };

/** The user `app` takes the password in the file `token`. Each run of the command leaves a line in `runs`. */
async function project(more = '') {
  const admin = world.secret();
  const server = await startServer(world, { config: { requirepass: admin }, login: { password: admin } });
  const yaml = (command: string, port = server.port) =>
    `${more}targets:\n  shop: { host: 127.0.0.1, port: ${port}, username: app, passwordCommand: "${command}" }\n`;
  const folder = projectFolder(world, { 'rediscue.yaml': yaml('echo >> runs; cat token') });
  const issue = async (token: string) => {
    await server.call('ACL', 'SETUSER', 'app', 'on', '~*', '&*', '+@all', `>${token}`);
    writeFileSync(join(folder, 'token'), `${token}\n`);
    return token;
  };
  const run = async (line: string) => {
    const { status, stdout, stderr } = await runCommand(world, line.split(' '), { folder, environment });
    return { status, text: stdout + stderr };
  };
  const edit = (...given: Parameters<typeof yaml>) => writeFileSync(join(folder, 'rediscue.yaml'), yaml(...given));
  return { server, folder, issue, run, edit, hasRun: () => existsSync(join(folder, 'runs')) };
}
const ends = (status: number, text: RegExp) => ({ status, text: expect.stringMatching(text) });

test('the command runs only after it was allowed, for this command and this server', async () => {
  const { server, folder, issue, run, edit, hasRun } = await project();
  await issue(world.secret());
  appendFileSync(join(folder, '.env'), 'REDISCUE_ALLOW_COMMANDS=1\n');
  for (const line of ['diagnose', 'keys', 'backup create', 'config plan hz=20', 'watch --once'])
    expect(await run(line), line).toEqual(ends(2, /wants to run `echo >> runs; cat token`.*--allow-commands/s));
  await run('audit --allow-commands');
  expect((await onTerminal(world, folder, ['keys'], { keys: 'n\n' })).status).toBe(2);
  expect(hasRun()).toBe(false);

  expect(await onTerminal(world, folder, ['keys'], { keys: 'y\n' })).toEqual(ends(0, /Allow this from now on/));
  expect(await run('diagnose')).toEqual(ends(0, /✔ Redis is working/));
  edit('echo >> runs; cat token', server.port + 1);
  expect(await run('diagnose')).toMatchObject({ status: 2 });
  edit('cat ./token');
  expect(await run('diagnose')).toMatchObject({ status: 2 });
  expect(await run('backup create --allow-commands')).toMatchObject({ status: 0 });
});

test('a command that fails, and a token that is refused, are told apart without showing the token', async () => {
  const { folder, issue, run, edit } = await project();
  await issue(world.secret());
  const other = world.secret();
  writeFileSync(join(folder, 'token'), other);
  for (const [command, expected] of [
    ['cat token', ends(1, /refuses the token of `passwordCommand` for user\s+app/)],
    ['cat token; cat token >&2; exit 4', ends(3, /can't get the password of shop: `passwordCommand` exited with 4/)],
    ['cat token; echo; cat token', ends(3, /must print one line/)],
    ['true', ends(3, /printed nothing/)],
  ] as const) {
    edit(command);
    const result = await run('diagnose -v --allow-commands');
    expect(result, command).toEqual(expected);
    expect(result.text).not.toContain(other);
  }
});

const webToken = (expiresAt: number) =>
  `eyJhbGciOiJSUzI1NiJ9.${Buffer.from(JSON.stringify({ exp: expiresAt / 1000 })).toString('base64url')}.${world.secret().replace(/\W/g, '')}`;

test.each([
  ['says when it expires', () => webToken(Date.now() + 4000)],
  ["doesn't say when it expires", () => world.secret()],
])('watch stays logged in through three lifetimes of a token that %s', async (_, newToken) => {
  const { server, folder, issue } = await project('watch: { notify: [{ service: file, path: messages.jsonl }] }\n');
  let token = await issue(newToken());
  let printed = '';
  const onStdout = (text: string) => {
    printed += text;
  };
  void rediscue(world, ['watch', '--json', '--port', '0', '--allow-commands'], { folder, environment, onStdout });
  await eventually('it watches', () => printed.includes('"url"'), { withinMs: 120_000 });
  const probes = async () => String(await server.call('CLIENT', 'LIST')).match(/^id=\d+(?=.*name=rediscue-watch)/gm);
  for (let lifetime = 0; lifetime < 3; lifetime += 1) {
    const old = token;
    token = await issue(newToken());
    await server.call('ACL', 'SETUSER', 'app', `<${old}`);
    const before: string[] = (await probes()) ?? [];
    await eventually(
      'it logs in with the new token',
      async () => (await probes())?.some((id) => !before.includes(id)),
      {
        everyMs: 200,
      },
    );
  }
  const file = join(folder, 'messages.jsonl');
  expect(printed + (existsSync(file) ? readFileSync(file, 'utf8') : '')).not.toMatch(/refuses|can't write|password/i);
});

test('an app with a credentials provider is not called broken', async () => {
  const { server, folder, run } = await project();
  writeFileSync(join(folder, 'rediscue.yaml'), '');
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${server.port}\n`);
  const app = (options: string) =>
    writeFileSync(
      join(folder, 'app.js'),
      `import { createClient } from 'redis';\ncreateClient({ ${options} }).connect();\n`,
    );
  app('url: process.env.REDIS_URL, credentialsProvider');
  expect(await run('diagnose -v')).toEqual(ends(3, /credentials provider\s+\(app\.js:2\)/));
  app('url: process.env.REDIS_URL');
  expect(await run('diagnose')).toEqual(ends(1, /needs a password/));
});
