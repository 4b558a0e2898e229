import { mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { assistant } from '../cli/mcp/assistant.ts';
import { rediscue } from '../run.ts';

let world: World;
let folder: string;
let port: number;
let password: string;
beforeEach(async () => {
  world = new World();
  password = world.secret();
  ({ port } = await startServer(world, { config: { requirepass: password }, login: { password } }));
  folder = projectFolder(world, { '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${port}\n` });
});
afterEach(() => world.end());

const wrongPassword = 'ReplyError: WRONGPASS invalid username-password pair or user is disabled.';
const refused = (address: string) => `[ioredis] Unhandled error event: Error: connect ECONNREFUSED ${address}`;

/** It is no child of the test, so it exits when its folder is removed. */
async function start(error: string, variables: string[], ...words: string[]): Promise<void> {
  const code = `setInterval(() => require('fs').existsSync(__filename) ? console.log(${JSON.stringify(error)})`;
  writeFileSync(join(folder, 'main.cjs'), `${code} : process.exit(), 200);`);
  writeFileSync(join(folder, 'app.log'), '');
  const command = [...variables, process.execPath, 'main.cjs', ...words];
  world.spawn('sh', ['-c', 'exec env "$@" >app.log', 'sh', ...command], { cwd: folder });
  await eventually('it logs', () => readFileSync(join(folder, 'app.log'), 'utf8') !== '');
}

async function diagnose(...options: string[]) {
  const [json, text] = await Promise.all(
    [['--json'], []].map((more) => rediscue(world, ['diagnose', '--budget', '60s', ...options, ...more], { folder })),
  );
  const [root] = Report.parse(JSON.parse(json?.stdout ?? '')).rootCauses;
  const all = `${json?.stdout}${text?.stdout}`;
  expect(all).not.toContain(password);
  return { status: json?.status, root, text: text?.stdout ?? '', all };
}

test('names the variable that has the logged address, and no other', async () => {
  const others = ['DB_HOST=127.0.0.1', 'DB_PORT=5432', 'GREETING=marmalade'];
  await start(refused('127.0.0.1:1'), ['STORE_HOST=127.0.0.1', 'STORE_PORT=1', ...others]);
  const { status, root, text, all } = await diagnose();
  expect(status).toBe(1);
  expect(root?.sides).toMatchObject({
    app: { logged: '127.0.0.1:1', settings: [{ name: 'STORE_HOST', address: '127.0.0.1:1' }] },
    server: { address: expect.stringContaining(`:${port}`), answers: true, hasPassword: true },
  });
  // It may be meant to use another server.
  expect(root?.remedies.flatMap(({ edits = [] }) => edits)).toEqual([]);
  expect(text).toMatch(/address +127\.0\.0\.1:1 +\S+:\d+, which answers\n +set in +STORE_HOST\n/);
  expect(all).not.toMatch(/marmalade|DB_HOST/);
  expect(text).not.toContain('Likely causes');
});

test.each(['utf8', 'utf16le'] as const)(
  'compares the password in a %s file that an argument names',
  async (encoding) => {
    const old = world.secret();
    const settings = `\ufeff[kv]\r\nhost = 127.0.0.1\r\nport = ${port}\r\npassword = ${old}\r\n`;
    mkdirSync(join(folder, 'deploy'));
    writeFileSync(join(folder, 'deploy', 'shop.cnf'), settings, encoding);
    await start(wrongPassword, [], '--settings', 'deploy/shop.cnf');
    const { status, root, text, all } = await diagnose();
    expect(status).toBe(1);
    const place = { file: 'deploy/shop.cnf', line: 4 };
    expect(root?.sides?.app.password).toEqual({ name: 'kv.password', place, isServers: false });
    expect(text).toContain('another one');
    expect(all).not.toContain(old);
  },
);

test('says that the passwords are the same, if the app is refused although its setting is right', async () => {
  await start(wrongPassword, []);
  const { root, text } = await diagnose();
  expect(root?.sides?.app.password).toMatchObject({ name: 'REDIS_URL', isServers: true });
  expect(text).toContain('the same');
});

test('an assistant gets the sides, without the password', async () => {
  await start(wrongPassword, []);
  const { call, close } = await assistant(world, folder);
  const { text } = await call('diagnose').finally(close);
  expect(text).toContain('"isServers":true');
  expect(text).not.toContain(password);
});

test('shows the sides for a given log too', async () => {
  writeFileSync(join(folder, 'old.log'), `${refused('127.0.0.1:1')}\n`);
  const { root } = await diagnose('--log', 'old.log');
  expect(root?.sides?.app).toMatchObject({
    logged: '127.0.0.1:1',
    settings: [{ name: 'REDIS_URL', address: `127.0.0.1:${port}`, place: { file: '.env', line: 1 } }],
  });
});

test('reads only a part of a large folder, and says so', async () => {
  mkdirSync(join(folder, 'config'));
  for (let count = 0; count < 400; count += 1) writeFileSync(join(folder, 'config', `${count}.json`), '{}');
  writeFileSync(join(folder, 'huge.conf'), '');
  truncateSync(join(folder, 'huge.conf'), 2 ** 30);
  await start(refused('127.0.0.1:1'), ['STORE=127.0.0.1:1']);
  const { root } = await diagnose();
  expect(root?.sides?.app).toMatchObject({ settings: [{ name: 'STORE' }], searched: { isCutShort: true } });
  expect(root?.sides?.app.searched.moreFiles).toBeLessThan(60);
});
