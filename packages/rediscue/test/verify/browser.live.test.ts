import { cpSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { can, capabilities, eventually, type Server, startServer, World } from '../../../../testbed/index.ts';
import type { VerifySettings } from '../../src/config/schema/index.ts';
import { withBrowser } from '../../src/verify/browser/launch.ts';
import type { AppUser } from '../../src/verify/browser/users.ts';
import { Visitor } from '../../src/verify/browser/visitor.ts';
import browser from '../../src/verify/checks/end-to-end/browser.ts';
import users from '../../src/verify/checks/end-to-end/users.ts';
import { separateParts } from '../../src/verify/isolation/parts.ts';
import { rediscue } from '../run.ts';
import { type ChatApp, type Fault, startChatApp } from './chat-app.ts';
import { startEcho } from './echo-server.ts';
import { subjectAt } from './subject.ts';

const world = new World();
afterAll(() => world.end());
let redis: Server;
let app: ChatApp;

const flow = [{ fill: { Message: 'Hello $RANDOM' } }, { click: 'Send' }, { see: 'Hello $RANDOM' }];
const login = [
  { open: '/login' },
  { fill: { Name: '$USER', Password: '$PASSWORD' } },
  { click: 'Log in' },
  { see: 'Hello $USER' },
];
const byPassword = { anna: { passwordEnv: 'ANNA_PASSWORD' }, ben: { passwordFile: 'ben.txt' } };
const byToken = { anna: { tokenCommand: 'echo "$ANNA_TOKEN"' }, ben: { tokenEnv: 'BEN_TOKEN' } };

function subject(settings: VerifySettings, url = `redis://127.0.0.1:${redis.port}`) {
  const { anna, ben } = app.users;
  const variables = { ...process.env, ANNA_TOKEN: anna?.token, BEN_TOKEN: ben?.token, ANNA_PASSWORD: anna?.password };
  return subjectAt(url, {
    app: { url: app.url, health: null, metrics: null },
    settings: { flow, ...settings },
    folder: world.folder,
    variables,
    variable: (name) => (variables as NodeJS.ProcessEnv)[name],
  });
}

/** The failure of a check, without any secret in it. */
async function failure(check: typeof browser, settings: VerifySettings, fault: Fault | null = null): Promise<string> {
  app.fault = fault;
  const error = await check.run(subject(settings)).then(
    () => new Error('it passes'),
    (thrown: Error & { hint?: string }) => thrown,
  );
  const said = `${error.message}\n${'hint' in error ? error.hint : error.stack}`;
  for (const secret of world.secrets) expect(said).not.toContain(secret);
  return said;
}

describe.skipIf(!can('chromium') && !process.env.CI)(`a real browser (${capabilities.chromium.how})`, () => {
  beforeAll(async () => {
    redis = await startServer(world);
    app = await startChatApp(world, redis);
    writeFileSync(join(world.folder, 'ben.txt'), `${app.users.ben?.password}\n`);
  });
  beforeEach(() => {
    app.fault = null;
  });

  test('a user logs in by a form, and Redis has a part in what follows', async () => {
    await expect(browser.run(subject({ login, users: byPassword }))).resolves.toMatchObject({
      summary: expect.stringMatching(/^anna logged in, and did 3 steps in /),
      servers: [{ address: `127.0.0.1:${redis.port}`, commands: expect.any(Number) }],
    });
    expect(await failure(browser, { login, users: byPassword }, 'without-redis')).toContain('Redis executed nothing');
  });

  test('a stopped server or a mock proves nothing', async () => {
    const settings = { login, users: byPassword };
    for (const check of [browser, users])
      await expect(check.run(subject(settings, 'redis://127.0.0.1:1'))).rejects.toThrow('nothing listens there');
    const mock = await startEcho(world);
    const deceived = browser.run(subject(settings, `redis://127.0.0.1:${mock.port}`));
    await expect(deceived).rejects.toThrow('Redis executed nothing');
  });

  test('a failing login shows what the page says, and a picture for this user alone', async () => {
    // The steps before it have the same limit, also on a busy machine.
    const said = await failure(browser, { login, users: byPassword, stepWithin: '12s' }, 'login-refused');
    expect(said).toContain('The user anna can\'t log in. "Hello anna" isn\'t on the page after 12 s.');
    expect(said).toContain(`${app.url}/login says: Wrong password`);
    const [, file = ''] = /^Screenshot: (.+)$/m.exec(said) ?? [];
    expect(readFileSync(join(world.folder, file)).subarray(1, 4).toString()).toBe('PNG');
    expect(statSync(join(world.folder, file)).mode & 0o777).toBe(0o600);
  });

  test('tokens go into a header, a cookie or the local storage, and to no other server', async () => {
    const received: string[] = [];
    const other = createServer((request, response) => {
      received.push(JSON.stringify([request.url, request.headers]));
      const isRefused = request.url === '/guarded' && request.headers.authorization === undefined;
      if (isRefused) return response.writeHead(401, { 'www-authenticate': 'Basic' }).end();
      response.writeHead(200, { 'content-type': 'text/html' }).end('<label>Password <input></label>');
    });
    await new Promise<void>((done) => other.listen(0, '127.0.0.1', done));
    world.defer(() => void other.close());
    app.elsewhere = `http://127.0.0.1:${(other.address() as AddressInfo).port}`;
    const token: AppUser = { name: 'anna', secret: { kind: 'token', value: app.users.anna?.token ?? '' } };
    const password: AppUser = { name: 'anna', secret: { kind: 'password', value: app.users.anna?.password ?? '' } };

    await withBrowser(subject({}), async (chromium) => {
      const arrive = (user: AppUser, settings: VerifySettings) => Visitor.arrive(chromium, user, subject(settings));
      const byHeader = await arrive(token, {});
      const paths = (): string[] => received.map((each) => JSON.parse(each)[0]);
      await byHeader.follow([{ open: '/' }, ...flow]);
      // Chromium drops a picture when another test changes the machine's networks, and the page loads without it.
      await eventually('the other server is asked for the picture', async () => {
        await byHeader.follow([{ open: '/embeds' }]);
        return paths().includes('/picture');
      });
      await byHeader.follow([{ open: '/leaves' }, { see: 'Password' }]);
      expect(paths()).toContain('/arrived');
      expect(received.join('\n')).not.toContain(token.secret.value);
      await (await arrive(token, { login: { cookie: 'jwt' } })).follow(flow);
      await (await arrive(token, { login: { localStorage: 'token' } })).follow([{ open: '/app' }, ...flow]);

      const typed = [{ open: '/leaves' }, { fill: { Password: '$PASSWORD' } }];
      const refusal = `The password or token would go to ${app.elsewhere}, which isn't your app.`;
      await expect(arrive(password, { login: typed })).rejects.toMatchObject({
        message: `The user anna can't log in. ${refusal}`,
        hint: expect.stringContaining(`set \`verify.loginOrigin: ${app.elsewhere}\``),
      });
      await arrive(password, { login: typed, loginOrigin: app.elsewhere });

      // The site itself wants a login before it shows anything.
      const guarded = subjectAt('redis://127.0.0.1:1', {
        app: { url: app.elsewhere.replace('//', '//guest:welcome@'), health: null, metrics: null },
      });
      await (await Visitor.arrive(chromium, null, guarded)).follow([{ open: '/guarded' }, { see: 'Password' }]);
      expect(received.at(-1)).toContain(Buffer.from('guest:welcome').toString('base64'));
    });
  });

  test('what is missing is named', async () => {
    expect(await failure(browser, { browser: 'none' })).toContain('There is no browser at none.');
    expect(await failure(browser, { users: { anna: { tokenEnv: 'NONE' } } })).toContain('The token of anna is missing');
    expect(await failure(browser, { users: byPassword })).toContain('`verify.login`');
    expect(await failure(users, { users: { anna: byToken.anna } })).toContain('Two users are needed');
    const path = process.env.PATH;
    process.env.PATH = world.folder;
    try {
      expect(await failure(browser, {})).toContain('There is no browser on this machine.');
    } finally {
      process.env.PATH = path;
    }
  });

  test('without Playwright, it says how to install it', async () => {
    // In this checkout, the program would find it.
    const folder = join(world.folder, 'installed');
    cpSync(join(import.meta.dirname, '../../dist'), folder, { recursive: true });
    writeFileSync(
      join(world.folder, 'rediscue.yaml'),
      'verify: { flow: [{ open: / }, { see: Hello }], without: { readiness: tested elsewhere } }\n',
    );
    const { status, stdout } = await rediscue(world, ['verify', '--category=end-to-end'], {
      program: [process.execPath, join(folder, 'rediscue.mjs')],
      // Nobody runs this copy again.
      environment: { REDIS_URL: `redis://127.0.0.1:${redis.port}`, APP_URL: app.url, NODE_DISABLE_COMPILE_CACHE: '1' },
    });
    expect([status, stdout]).toEqual([1, expect.stringContaining('npm install --save-dev playwright-core')]);
  });

  test('users only receive their own data', async () => {
    const settings = { users: byToken, flow: [{ open: '/' }, ...flow] };
    const saved = { ...settings, flow: [...settings.flow, { open: '/saved/$USER' }, { see: '$RANDOM' }] };
    const passed = { summary: "anna and ben don't receive what the other writes." };
    await expect(users.run(subject(saved))).resolves.toMatchObject(passed);
    const leak = /^The user (anna can read what ben|ben can read what anna) wrote: http:\S+ sends it\.\n/;
    expect(await failure(users, saved, 'open-to-all')).toMatch(leak);
    expect(await failure(users, settings, 'shared-but-hidden')).toMatch(leak);
    await redis.call('DEL', 'chat:anna', 'chat:ben');
    const gone = await failure(users, settings, 'fails-with-messages');
    expect(gone).toMatch(/^What \w+ wrote isn't there when the page is opened again\.\n/);
  });

  test.each([
    ['~session:* &session:*', '~cache:* &cache:*', "can't read the key session:rediscue:verify and the channel"],
    ['~session:* ~config', '~cache:* ~config', "The ACL user session can't read the key cache:rediscue:verify."],
    ['~session:*', '~*', 'The ACL user cache can read keys of session, such as session:rediscue:verify.'],
    ['~session:*', '~cache:* %R~s*', 'The ACL user cache can read keys of session'],
    ['~session:* &session:*', '~cache:* &*', 'The ACL user cache can read channels of session'],
  ])('parts of the app with %s and %s', async (first, second, said) => {
    const password = world.secret();
    const may = ['on', `>${password}`, '+@all', '-@admin', '+info', '+acl|getuser'];
    await redis.call('ACL', 'SETUSER', 'session', 'reset', ...may, ...first.split(' '));
    await redis.call('ACL', 'SETUSER', 'cache', 'reset', ...may, ...second.split(' '));
    const urls = ['session', 'cache'].map((user) => `redis://${user}:${password}@127.0.0.1:${redis.port}`);
    const outcome = await separateParts(subjectAt(urls)).then(String, String);
    expect(outcome).toContain(said);
  });
});
