// Faults of a single connection, beside a Redis that is prompt for everybody else.

import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { can, eventually, namespace, nodeProject, startServer, World } from '../../../../testbed/index.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue } from '../run.ts';

const slow = { timeout: 90_000 };

async function diagnose(world: World, folder: string, words: readonly string[] = []) {
  const { status, stdout } = await rediscue(world, ['diagnose', '--json', '--budget', '40s', ...words], { folder });
  const document = JSON.parse(stdout) as { report?: unknown };
  const report = Report.parse(document.report ?? document);
  return { status, report, first: JSON.stringify(report.rootCauses[0]) };
}

/** It writes its PID and its port to a file once it is connected. */
const web = `const redis = new (require('ioredis'))(process.env.REDIS_URL, { commandTimeout: 500 });
redis.once('ready', () => {
  require('node:fs').writeFileSync('ready', process.pid + ' ' + redis.stream.localPort);
  setInterval(() => redis.set('page', 'x'.repeat(process.env.BYTES)).catch((error) => console.error(error)), 200);
});`;
/** As a process manager does, it passes on the output of the app. */
const starter = `require('node:child_process').spawn(process.execPath, ['web.cjs']).stderr.pipe(process.stderr);`;

async function startWeb(world: World, url: string, log: string, bytes = 1) {
  const folder = nodeProject(world, { 'web.cjs': web, 'start.cjs': starter, '.env': `REDIS_URL=${url}\n`, ready: '' });
  const env = { PATH: process.env.PATH, REDIS_URL: url, BYTES: `${bytes}` };
  world.spawn('sh', ['-c', 'exec "$0" start.cjs 2>"$1"', process.execPath, log], { cwd: folder, env });
  const ready = () => readFileSync(join(folder, 'ready'), 'utf8');
  await eventually('the app is connected', () => ready() !== '');
  const [pid = '', port = ''] = ready().split(' ');
  return { folder, pid, port };
}

test.runIf(can('namespaces') && can('firewall'))('a dropped connection is found without a log', slow, async () => {
  await using world = new World();
  const far = namespace(world);
  const config = { bind: far.inside, 'protected-mode': 'no' };
  const server = await startServer(world, { host: far.inside, config, through: far.exec });
  const { folder, pid, port } = await startWeb(world, `redis://${far.inside}:${server.port}`, '/dev/null');
  const [program = '', ...words] = [...far.exec, 'iptables', '-w', '-A', 'INPUT', '-p', 'tcp', '--sport', port];
  await once(world.spawn(program, [...words, '-j', 'DROP']), 'exit');
  for (const how of [['--pid', pid, '--window', '4s'], []]) {
    const { status, report, first } = await diagnose(world, folder, how);
    expect([status, report.app, first]).toEqual([1, 'fails', expect.stringMatching(/timeout\/path.*keep-alive/)]);
  }
});

test.runIf(can('namespaces') && can('firewall'))('lost large packets are not a dropped connection', slow, async () => {
  await using world = new World();
  const far = namespace(world);
  const config = { bind: far.inside, 'protected-mode': 'no' };
  const server = await startServer(world, { host: far.inside, config, through: far.exec });
  const [program = '', ...words] = [...far.exec, 'iptables', '-w', '-A', 'INPUT', '-p', 'tcp', '-m', 'length'];
  await once(world.spawn(program, [...words, '--length', '1421:65535', '-j', 'DROP']), 'exit');
  const { folder, pid } = await startWeb(world, `redis://${far.inside}:${server.port}`, '/dev/null', 5000);
  const { status, first } = await diagnose(world, folder, ['--pid', pid, '--window', '4s']);
  expect([status, first]).toEqual([1, expect.stringMatching(/timeout\/path.*MTU/)]);
  expect(first).not.toContain('Restart your app');
  const withoutApp = await diagnose(world, mkdtempSync(join(world.folder, 'empty-')), [
    `redis://${far.inside}:${server.port}`,
  ]);
  expect(withoutApp.first).toMatch(/answers small requests at once.*MTU/);
});

test.runIf(process.platform === 'linux')('--pid reads the log that its parent writes', slow, async () => {
  await using world = new World();
  const server = await startServer(world);
  const log = join(world.folder, 'output');
  const { folder, pid } = await startWeb(world, `redis://127.0.0.1:${server.port}`, log);
  const how = ['--pid', pid, '--window', '1s'];
  expect((await diagnose(world, folder, how)).status).toBe(0);
  await (await server.client()).call('ACL', 'SETUSER', 'default', '-set');
  await eventually('the app has failed', () => readFileSync(log, 'utf8').includes('NOPERM'));
  const { status, report } = await diagnose(world, folder, how);
  expect([status, report.loggedError]).toEqual([1, expect.anything()]);
});

/** No file or variable shows its address. */
const worker = `import sys, time, redis
client = redis.Redis(port=int(sys.argv[1]), socket_timeout=1)
for _ in range(int(sys.argv[2])):
    client.incr("rounds")
    try: client.xread({"jobs": "$"}, block=60000)
    except redis.RedisError as error: print(f"redis.exceptions.TimeoutError: {error}", file=sys.stderr, flush=True)
`;
const blocksTooLong = expect.stringMatching(/waits in XREAD for longer/);

test.runIf(can('pythonClients'))('a watched app blocks for longer than its time-out', slow, async () => {
  await using world = new World();
  const { port } = await startServer(world);
  const folder = nodeProject(world, { 'worker.py': worker });
  // On a busy machine, three rounds are over before its sockets are sampled, and a quarter of all must be seen.
  const command = ['/usr/bin/python3', 'worker.py', `${port}`, '15'];
  const { status, first } = await diagnose(world, folder, ['--keep', '--', ...command]);
  expect([status, first]).toEqual([1, blocksTooLong]);
});

test.runIf(can('pythonClients'))("without a URL, the app's connection shows its server", slow, async () => {
  await using world = new World();
  const [{ port }] = await Promise.all([startServer(world), startServer(world)]);
  const folder = nodeProject(world, { 'worker.py': worker, 'requirements.txt': 'redis\n', 'app.log': '' });
  const command = `exec /usr/bin/python3 worker.py ${port} 90 2>app.log`;
  const { pid } = world.spawn('sh', ['-c', command], { cwd: folder, env: { PATH: process.env.PATH } });
  await eventually('it has timed out', () => readFileSync(join(folder, 'app.log'), 'utf8') !== '');
  for (const how of [['--pid', `${pid}`, '--window', '4s'], []]) {
    const { status, report, first } = await diagnose(world, folder, how);
    expect([status, first]).toEqual([1, blocksTooLong]);
    expect(report.targets.map(({ name }) => name)).toEqual([`redis://127.0.0.1:${port}`]);
  }
});
