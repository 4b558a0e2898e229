import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { can, eventually, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { apart, rediscue } from '../run.ts';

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

const refusal = 'ReplyError: WRONGPASS invalid username-password pair or user is disabled.';
const logsOnce = (line: string) => `console.log(${JSON.stringify(line)});`;
/** It is no child of the test, so it exits when its folder is removed. */
const lasting = (code: string) =>
  `${code}\nsetInterval(() => require('fs').existsSync(__filename) || process.exit(), 100);`;

/** Starts the app as npm does: through a shell, below another program. */
async function start(code: string, cwd = folder): Promise<void> {
  const starter = `require('child_process').spawn('"$0" main.cjs; :', [], { shell: true, stdio: 'inherit' })`;
  writeFileSync(join(cwd, 'main.cjs'), lasting(code));
  writeFileSync(join(cwd, 'app.log'), '');
  const command = starter.replace('$0', process.execPath);
  world.spawn('sh', ['-c', 'exec "$0" -e "$1" >app.log', process.execPath, command], { cwd });
  await eventually('it logs', () => readFileSync(join(cwd, 'app.log'), 'utf8') !== '');
}

async function diagnose(...more: string[]) {
  const { status, stdout } = await rediscue(world, ['diagnose', '--budget', '60s', '--json', ...more], { folder });
  const report = Report.parse(JSON.parse(stdout));
  const ofApps = report.rootCauses.filter(({ code }) => code.startsWith('app/'));
  return { status, report, found: ofApps.map(({ severity, code }) => `${severity} ${code}`) };
}

test('an app and the programs that started it are one app, with its connection', async () => {
  await start(`require('net').connect(${port}, '127.0.0.1', () => console.log('redis: cannot frobnicate'));`);
  const { status, report, found } = await diagnose();
  expect([status, found]).toEqual([0, []]);
  expect(report.running?.apps.filter(({ isOfProject }) => isOfProject)).toMatchObject([
    { runner: 'process', connections: [{ to: `127.0.0.1:${port}` }], errors: [{ text: 'redis: cannot frobnicate' }] },
  ]);
});

test('an edit of .env leaves a warning while the app has not restarted', async () => {
  await start(logsOnce(refusal));
  expect(await diagnose()).toMatchObject({ status: 1, found: ['critical app/logged-error'] });
  appendFileSync(join(folder, '.env'), 'DEBUG=1\n');
  expect(await diagnose()).toMatchObject({ status: 0, found: ['warning app/logged-error'] });
});

test('a given log counts until the app that has it open is past its error', async () => {
  const old = `${new Date(Date.now() - 60_000).toISOString()} Error: connect ECONNREFUSED 127.0.0.1:6379 (redis)`;
  const commands = JSON.stringify(`AUTH ${password}\r\nINCR visits\r\n`);
  await start(
    `require('net').connect(${port}, '127.0.0.1').once('data', () => console.log('${old}')).write(${commands});`,
  );
  writeFileSync(join(folder, 'copy.log'), readFileSync(join(folder, 'app.log')));
  expect(await diagnose('--log', 'app.log')).toMatchObject({ status: 0, found: [] });
  expect(await diagnose('--log', 'copy.log')).toMatchObject({ status: 1 });
});

test('an app that loads .env by itself, and hides its error, gets no tick', async () => {
  await start(logsOnce('ERROR cache is not available'));
  expect(await diagnose()).toMatchObject({ status: 0, found: ['warning app/not-connected'] });
});

test('the app of another clone inside the project does not count', async () => {
  const other = join(folder, 'examples', 'blog');
  mkdirSync(join(other, '.git'), { recursive: true });
  await start(logsOnce(refusal), other);
  expect(await diagnose()).toMatchObject({ status: 0, found: [] });
});

test.runIf(can('namespaces'))(
  "from another folder, the secrets of an app's .env are masked in its errors",
  async () => {
    appendFileSync(join(folder, '.env'), 'DB_PASSWORD=winterflower\n');
    writeFileSync(
      join(folder, 'main.cjs'),
      lasting(logsOnce(`ERROR redis login failed for ${password}, db winterflower`)),
    );
    const script =
      'cd "$0"; "$NODE" main.cjs >app.log & until [ -s app.log ]; do sleep 0.05; done; ' +
      'mkdir ../empty; cd ../empty; "$@"';
    const { stdout } = await rediscue(world, ['diagnose', '--budget', '60s', '--json'], {
      through: [...apart, 'sh', '-c', script, folder],
      environment: { DOCKER_HOST: 'unix:///nonexistent', NODE: process.execPath },
    });
    expect(stdout).toContain('ERROR redis login failed for ***, db ***');
    expect(stdout).not.toContain('winterflower');
  },
);
