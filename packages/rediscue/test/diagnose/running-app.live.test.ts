import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, freePort, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { diagnoseProject } from '../../src/cli/commands/diagnose/diagnose-project.ts';
import type { Context } from '../../src/common/command/context.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { byTools } from '../../src/diagnose/sources/probes/running/system.ts';
import { program, runCommand } from '../run.ts';

const code = 'app/running-with-other-settings';
/** It reads .env as dotenv does, and connects again after an error. */
const app = `
const net = require('net');
const inFile = () => require('fs').readFileSync('.env', 'utf8').trim().slice('REDIS_URL='.length);
const { port, password } = new URL((!process.env.FILE_WINS && process.env.REDIS_URL) || inFile());
net.createServer().listen(0, '127.0.0.1');
(function connect() {
  const socket = net.connect(port, '127.0.0.1');
  socket.write(password ? 'AUTH ' + password + '\\r\\n' : 'PING\\r\\n');
  socket.on('data', (reply) => { console.log('ready'); if (reply[0] === 45) socket.destroy(); });
  socket.on('error', () => console.log('ready')).on('close', () => setTimeout(connect, 30));
})();`;

let world: World;
let folder: string;
let url: string;
let password: string;
beforeEach(async () => {
  world = new World();
  password = world.secret();
  const { port } = await startServer(world, { config: { requirepass: password }, login: { password } });
  url = `redis://:${password}@127.0.0.1:${port}`;
  folder = projectFolder(world, { '.env': `REDIS_URL=${url}\n`, 'web.cjs': app });
});
afterEach(() => world.end());

async function start(variables: Record<string, string>, command = [process.execPath, 'web.cjs']): Promise<number> {
  let output = '';
  const env = { PATH: process.env.PATH, HOME: world.folder, ...variables };
  const child = world.spawn('env', command, { cwd: folder, env, onOutput: (text) => (output += text) });
  await eventually('it has started', () => output !== '');
  return child.pid ?? 0;
}

async function diagnose(words: string[] = [], from = folder) {
  const { status, stdout } = await runCommand(world, ['diagnose', '--budget', '60s', '--json', ...words], {
    folder: from,
  });
  const report = JSON.parse(stdout) as Report;
  return { status, stdout, report, found: report.findings.filter((each) => each.code === code) };
}

test('a refused old password is an error, and no value is kept', async () => {
  const [old, other, file] = [world.secret(), world.secret(), join(world.folder, 'facts.json')];
  await start({ REDIS_URL: url.replace(password, old), STRIPE_KEY: other });
  const { status, stdout, report } = await diagnose(['--save-facts', file]);
  expect([status, report.app, report.rootCauses[0]?.code]).toEqual([1, 'fails', code]);
  expect(report.rootCauses.map((each) => each.code)).not.toContain('security/denied-attempts');
  for (const text of [old, other, password, 'STRIPE']) expect(stdout + readFileSync(file, 'utf8')).not.toContain(text);
  expect((await diagnose(['--facts', file])).found).toHaveLength(1);
});

test('after --fix, an app that still has the old settings gets no tick, but its last step', async () => {
  writeFileSync(join(folder, '.env'), `REDIS_URL=${url.replace('redis://', 'rediss://')}\n`);
  writeFileSync(
    join(folder, 'web.cjs'),
    "require('net').createServer().listen(0, '127.0.0.1', () => console.log('ready'));",
  );
  const pid = await start({});
  const { stdout } = await runCommand(world, ['diagnose', '--budget', '60s', '--fix', '--yes'], { folder });
  expect(stdout.replace(/\s+/g, ' ')).toContain(`isn't in use until you restart node (PID ${pid})`);
  expect(stdout).toContain(`? Redis works, but node (PID ${pid}) runs with other settings`);
});

test('an old address is one warning for all workers, which the agent and MCP do not look for', async () => {
  const address = `127.0.0.1:${await freePort()}`;
  await Promise.all([1, 2].map(() => start({ REDIS_URL: `redis://${address}` })));
  const { status, found } = await diagnose();
  expect([status, ...found.map(({ summary }) => summary)]).toEqual([0, expect.stringContaining(address)]);
  const context = { folder, environment: {}, signal: AbortSignal.timeout(60_000) } as Context;
  const { evidence } = await diagnoseProject({}, context);
  expect(evidence.map(({ probe }) => probe)).not.toContain('runningApps');
});

test('an app that runs as a Python module is found, and a test runner is not', async () => {
  writeFileSync(
    join(folder, 'shop.py'),
    'import socket\ns = socket.create_server(("127.0.0.1", 0))\nprint()\ns.accept()',
  );
  const REDIS_URL = url.replace(password, world.secret());
  await start({ REDIS_URL }, ['python3', '-u', '-m', 'unittest', 'shop.py']);
  expect((await diagnose()).found).toEqual([]);
  await start({ REDIS_URL }, ['python3', '-u', '-m', 'shop']);
  expect((await diagnose()).found).toHaveLength(1);
});

test('refusals from before its start are not its failure', async () => {
  const REDIS_URL = url.replace(password, world.secret());
  const earlier = await start({ REDIS_URL });
  await sleep(300);
  process.kill(earlier);
  await sleep(300);
  writeFileSync(join(folder, 'web.cjs'), "require('net').createServer().listen(0, '127.0.0.1', console.log);");
  await start({ REDIS_URL });
  expect((await diagnose()).found).toMatchObject([{ severity: 'warning' }]);
});

test('a dotenv app is only reported when its connection differs', async () => {
  const pid = await start({});
  await sleep(100);
  writeFileSync(join(folder, '.env'), `REDIS_URL=${url}\n\n`);
  expect((await diagnose()).found).toEqual([]);
  expect((await runCommand(world, ['diagnose'], { folder })).stdout).toMatch(
    /\(PID \d+\) +127.0.0.1:\d+ +no command seen.*--log/s,
  );
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${(await startServer(world)).port}\n`);
  const { found, report } = await diagnose(['--pid', `${pid}`, '--window', '300ms'], import.meta.dirname);
  expect([found[0]?.summary, report.budgetMs]).toEqual([expect.stringContaining('before .env changed'), 60_300]);
});

test('tools, Rediscue and apps that use the file after all are no finding', async () => {
  const REDIS_URL = `redis://127.0.0.1:${(await startServer(world)).port}`;
  await Promise.all([
    start({ REDIS_URL }, ['sh', '-c', 'echo; sleep 600']),
    start({ REDIS_URL }, ['tail', '-f', 'web.cjs']),
    start({ REDIS_URL }, ['redis-cli', '-u', REDIS_URL, 'monitor']),
    start({ REDIS_URL }, [process.execPath, '-e', 'net.createServer().listen(0, "127.0.0.1", console.log)']),
    start({ REDIS_URL }, [...program, 'watch', '--port', `${await freePort()}`]),
    start({ REDIS_URL, FILE_WINS: '1' }),
    start({ REDIS_URL: url.replace(password, 'old'), FILE_WINS: '1' }),
  ]);
  const { status, found } = await diagnose();
  expect([status, found]).toEqual([0, []]);
});

test.runIf(process.getuid?.() === 0)("root sees another user's process", async () => {
  const REDIS_URL = `redis://127.0.0.1:${(await startServer(world)).port}`;
  await start({ REDIS_URL }, [process.execPath, '-e', `process.setuid(65534);${app}`]);
  expect((await diagnose()).found).toMatchObject([{ code: 'app/running-with-other-settings' }]);
});

test("--pid checks the process's own Redis if no env file names one", async () => {
  writeFileSync(join(folder, '.env'), '');
  writeFileSync(join(folder, 'server.js'), "const Redis = require('ioredis');\nnew Redis(process.env.REDIS_URL);\n");
  const { status, report } = await diagnose(['--pid', `${await start({ REDIS_URL: url })}`, '--window', '50ms']);
  expect([status, report.targets[0]?.name]).toEqual([0, expect.stringContaining(new URL(url).host)]);
});

test.each(['x', '99999999', '1 --service web', '1 -- node'])('--pid %s is refused', async (words) => {
  const { status, stderr } = await runCommand(world, ['diagnose', '--pid', ...words.split(' ')], { folder });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/--pid can't be|and --pid/)]);
});

test('ps and lsof show the same without /proc', async ({ skip }) => {
  const pid = await start({ REDIS_URL: url, OTHER: 'a b', REDIS_PASSWORD: 'c d' });
  const system = byTools(AbortSignal.timeout(60_000));
  const folders = await system.folders();
  if (folders === null) skip('lsof is missing');
  expect(folders).toContainEqual(expect.objectContaining({ pid, folder }));
  const [found] = (await system.processes([pid])) ?? [];
  expect(Math.abs(Date.now() - (found?.startedAtMs ?? 0))).toBeLessThan(60_000);
  expect(found && (await system.variables(found))).toEqual({ REDIS_URL: url, REDIS_PASSWORD: 'c d' });
  const peers = (await system.sockets([pid]))?.map(({ peer }) => peer?.port);
  expect(peers?.toSorted()).toEqual([Number(new URL(url).port), undefined]);
});
