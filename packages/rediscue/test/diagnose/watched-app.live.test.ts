import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  Authority,
  can,
  freePort,
  nodeProject,
  projectFolder,
  startServer,
  tlsOnly,
  World,
} from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { onTerminal } from '../on-terminal.ts';
import { apart, rediscue, runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const app = ['--', process.execPath, 'app.cjs'];
const budget = ['--budget', '60s'];
/** Line 1 of each app. Its clients give up at once, so that it exits by itself. */
const head =
  "const Redis = require('ioredis'), once = { retryStrategy: null }, fs = require('node:fs'), " +
  "setting = (file) => /=\\s*(.*)/.exec(fs.readFileSync(file, 'utf8'))[1];\n";
const use = "redis.on('error', () => {}).incr('hits').catch(() => {}).then(() => process.exit());\n";

async function watch(folder: string, environment: Record<string, string> = {}, command = app) {
  const facts = join(world.folder, 'facts.json');
  const run = await rediscue(world, ['diagnose', '--json', '--save-facts', facts, ...budget, ...command], {
    folder,
    environment,
  });
  const document = JSON.parse(run.stdout) as Report & { report?: Report };
  const report = document.report ?? document;
  const [root] = report.rootCauses;
  const where = root?.where.map(({ file, line }) => `${file}:${line}`);
  return { ...run, report, root, where, saved: readFileSync(facts, 'utf8') };
}

const serious = ({ rootCauses }: Report) => rootCauses.filter(({ severity }) => severity !== 'warning');

test('an app that hides NOAUTH: the client, the password that works, and the same report from saved facts', async () => {
  const password = world.secret();
  const server = await startServer(world, { config: { requirepass: password }, login: { password } });
  const folder = nodeProject(world, {
    '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}\n`,
    'app.cjs': `${head}const { hostname, port } = new URL(setting('.env'));\nconst redis = new Redis(Number(port), hostname, once);\nconsole.log('started');\n${use}`,
  });
  const { status, report, root, where, stdout, stderr, saved } = await watch(folder);
  expect([status, report.app, root?.code, root?.basis]).toEqual([1, 'fails', 'auth/password-missing', 'seen']);
  expect(root?.summary).toContain('REDIS_URL (.env:1) has a password that works');
  expect(where).toEqual(['app.cjs:3', '.env:1']);
  expect(serious(report)).toHaveLength(1);
  expect(stderr).toMatch(/This is your real app[\s\S]*started/);
  expect(stdout + stderr + saved).not.toContain(password);
  await server.stop();
  const replayed = await runCommand(world, ['diagnose', '--json', '--facts', 'facts.json']);
  expect((JSON.parse(replayed.stdout) as Report).rootCauses).toEqual(report.rootCauses);
});

test('a password that a parser cuts is tried whole, and no other password of the file is sent', async () => {
  const [start, rest, other] = [world.secret(), world.secret(), world.secret()];
  const password = `${start};${rest}`;
  const server = await startServer(world, { config: { requirepass: password }, login: { password } });
  const folder = nodeProject(world, {
    'app.ini': `redis_password = ${password}\nmail_password = ${other}\n`,
    'app.cjs': `${head}const [password] = setting('app.ini').split(';');\nconst redis = new Redis(${server.port}, '127.0.0.1', { ...once, password });\n${use}`,
  });
  const { root, where, stdout, stderr, saved } = await watch(folder);
  expect(root?.code).toBe('auth/password-wrong');
  expect(root?.summary).toMatch(/only the start of the password in app\.ini:1.* the password works/);
  expect(where?.[0]).toBe('app.ini:1');
  for (const secret of [start, rest, other]) expect(stdout + stderr + saved).not.toContain(secret);
});

test('a refused command names the calling line, although other commands work', async () => {
  const password = world.secret();
  const server = await startServer(world, { config: { user: `shop on >${password} ~* +@all -keys` } });
  const folder = nodeProject(world, {
    'app.cjs': `${head}const redis = new Redis(process.env.REDIS_URL, once);\nredis.on('ready', () => redis.keys('*').catch(() => process.exit()));\n`,
  });
  const { status, root, where } = await watch(folder, {
    REDIS_URL: `redis://shop:${password}@127.0.0.1:${server.port}`,
  });
  expect([status, root?.code]).toEqual([1, 'auth/command-denied']);
  expect(where).toContain('app.cjs:3');
});

test("an app with its own CA works, although Rediscue doesn't trust the certificate", async () => {
  const authority = new Authority(world);
  const port = await freePort();
  const login = { tls: { ca: authority.certificate } };
  const server = await startServer(world, { port, config: tlsOnly(port, authority, authority.issue('redis')), login });
  const folder = nodeProject(world, {
    'app.cjs': `${head}const tls = { ['c' + 'a']: fs.readFileSync(process.env.TRUSTED) };\nconst redis = new Redis(process.env.REDIS_URL, { ...once, tls });\n${use}`,
  });
  const { status, report } = await watch(folder, {
    REDIS_URL: `rediss://localhost:${server.port}`,
    TRUSTED: authority.certificate,
  });
  expect([status, report.status, report.app]).toEqual([0, 'healthy', 'works']);
  expect(report.findings.map(({ code }) => code)).not.toContain('tls/untrusted-issuer');
});

test('an app that never uses Redis is unknown, although its Redis works', async () => {
  const server = await startServer(world);
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`, 'app.cjs': '' });
  const { status, report } = await watch(folder);
  expect([status, report.status, report.app]).toEqual([3, 'unknown', 'not-seen']);
  expect(report.notChecked[0]?.why).toMatch(/exited with code 0.* Redis works from here/);
});

test('an address that only its code has is not checked for an app that never connects', async () => {
  const code = `${head}exports.later = () => new Redis({ host: '127.0.0.1', port: ${await freePort()} });\n`;
  const { status, report } = await watch(nodeProject(world, { 'app.cjs': code }));
  expect([status, report.targets, serious(report)]).toEqual([3, [], []]);
});

test('of a program whose connections are not seen, the output counts', async () => {
  const [server, oldPort] = [await startServer(world), await freePort()];
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`,
    'config.toml': `redis = "127.0.0.1:${oldPort}"\n`,
  });
  const error = `redis: dial tcp 127.0.0.1:${oldPort}: connect: connection refused`;
  const { status, report, root, where } = await watch(folder, {}, ['--', 'sh', '-c', `echo '${error}'; exit 1`]);
  expect([status, report.app, root?.code, where?.[0]]).toEqual([1, 'fails', 'app/other-address', 'config.toml:1']);
  expect(report.notChecked.map(({ what }) => what)).toContain("your app's connections");
});

/** An app that takes an old port from a file, and then runs `then`. */
async function withOldPort(then: string) {
  const [server, oldPort] = [
    await startServer(world, { config: { user: 'default on nopass ~* &* +@all -keys' } }),
    await freePort(),
  ];
  const before = `port = ${oldPort}\n`;
  const folder = nodeProject(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`,
    'cache.port': before,
    'app.cjs': `${head}const redis = new Redis(Number(setting('cache.port')), '127.0.0.1', once);\n${then}`,
  });
  return { folder, before, port: server.port, now: () => readFileSync(join(folder, 'cache.port'), 'utf8') };
}

test('--fix says that it runs the app again, and proves the change by a good reply', async () => {
  const { folder, port, now } = await withOldPort(use);
  const { status, text } = await onTerminal(world, folder, ['diagnose', '--fix', ...budget, ...app], { keys: 'y\n' });
  const said = text.replace(/\s+/g, ' ');
  expect(said).toMatch(/Make this change in cache\.port, and run `.*app\.cjs` again\?/);
  expect(said).toContain('Your app now gets good replies from Redis.');
  expect([status, now()]).toEqual([0, `port = ${port}\n`]);
});

test('--fix keeps a change with which the app gets further, and names the next fault', async () => {
  const { folder, port, now } = await withOldPort(use.replace("incr('hits')", "keys('*')"));
  const { status, stdout } = await rediscue(world, ['diagnose', '--fix', '--yes', ...budget, ...app], { folder });
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/Changed cache\.port\. The next problem: [^✖]*KEYS/);
  expect([status, now()]).toEqual([1, `port = ${port}\n`]);
});

test('--fix undoes a change after which the app gets no further', async () => {
  const { folder, before, now } = await withOldPort(use);
  // The app opens that file, but takes the same port from one outside the project.
  writeFileSync(join(world.folder, 'first'), before);
  const code = `${head}setting('cache.port');\nconst redis = new Redis(Number(setting('../first')), '127.0.0.1', once);`;
  writeFileSync(join(folder, 'app.cjs'), `${code}\n${use}`);
  const { status, stdout } = await rediscue(world, ['diagnose', '--fix', '--yes', ...budget, ...app], { folder });
  expect(stdout).toContain('It did not help, so cache.port was restored.');
  expect(stdout).not.toContain('diagnose --fix');
  expect([status, now()]).toEqual([1, before]);
});

test('on a terminal, an app that works keeps running after a no, and Ctrl-C then brings the report', async () => {
  const server = await startServer(world);
  const folder = nodeProject(world, { 'app.cjs': `${head}new Redis(process.env.REDIS_URL).ping();\n` });
  const { status, text } = await onTerminal(world, folder, ['diagnose', ...budget, ...app], { keys: 'n\n' }, '[y/N]', {
    environment: { REDIS_URL: `redis://127.0.0.1:${server.port}` },
    next: { cue: 'Still watching', keys: '\x03' },
  });
  expect(text).toMatch(/Stop it now\?[\s\S]*Still watching[\s\S]*Your app connected to Redis/);
  expect(status).toBe(0);
});

test('Ctrl-C at the question whether to stop the app brings the report', async () => {
  const server = await startServer(world);
  const folder = nodeProject(world, { 'app.cjs': `${head}new Redis(process.env.REDIS_URL).ping();\n` });
  const { status, text } = await onTerminal(world, folder, ['diagnose', ...budget, ...app], { keys: '\x03' }, '[y/N]', {
    environment: { REDIS_URL: `redis://127.0.0.1:${server.port}` },
  });
  expect(text).toMatch(/Stop it now\?[\s\S]*Your app connected to Redis/);
  expect(status).toBe(0);
});

test('without --keep, Ctrl-C stops the app and gives no verdict', async () => {
  const folder = projectFolder(world, {
    'app.cjs':
      "for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => (require('node:fs').writeFileSync('stopped', ''), process.exit()));\n" +
      "console.log('listening'); setInterval(() => {}, 1000);\n",
  });
  const { status } = await onTerminal(world, folder, ['diagnose', ...app], { keys: '\x03' }, 'listening');
  expect([status, existsSync(join(folder, 'stopped'))]).toEqual([130, true]);
});

test('nothing is started for a container, beside a log, by a program, or for the name of a target', async () => {
  const server = await startServer(world);
  const folder = projectFolder(world, {
    'rediscue.yaml': `targets:\n  cache:\n    url: redis://127.0.0.1:${server.port}\n`,
  });
  for (const name of ['docker', 'cache', 'web'])
    writeFileSync(join(folder, name), '#!/bin/sh\n: > started\n', { mode: 0o755 });
  const options = { folder, environment: { PATH: `${folder}:${process.env.PATH}` } };
  const codeOf = ({ stdout }: { stdout: string }) => (JSON.parse(stdout) as { error?: { code: string } }).error?.code;
  const typed = async (...words: string[]) => codeOf(await rediscue(world, ['diagnose', '--json', ...words], options));
  expect(await typed('--', 'docker', 'run', 'shop')).toBe('diagnose/app-in-container');
  expect(await typed('--log', '-', '--', 'web')).toBe('cli/conflicting-options');
  expect(await typed('--', './missing')).toBe('diagnose/cannot-start-app');
  const withoutNpm = { folder, environment: { PATH: folder } };
  expect((await rediscue(world, ['diagnose', '--', 'npm', 'start'], withoutNpm)).stderr).toMatch(
    /can't start npm: there is no such program.*Run this where npm is on the PATH/s,
  );
  expect(await typed('--', 'PORT=3000', 'web')).toBe('diagnose/variable-as-program');
  expect(await typed('--keep')).toBe('diagnose/no-command');
  expect(await typed(...budget, '--', 'cache')).toBeUndefined();
  if (!process.env.RUN_PROGRAM)
    expect(codeOf(await runCommand(world, ['diagnose', '--json', '--', 'web'], options))).toBe(
      'diagnose/app-not-typed',
    );
  expect(existsSync(join(folder, 'started'))).toBe(false);
});

test("plain diagnose leads to the project's own start command", async () => {
  const folder = projectFolder(world, { Procfile: 'web: gunicorn shop:app\n' });
  const lost = await rediscue(world, ['diagnose'], { folder, through: can('namespaces') ? apart : [] });
  expect(lost.stderr.replace(/\s+/g, ' ')).toContain('rediscue diagnose -- gunicorn shop:app');
  const server = await startServer(world);
  const environment = { REDIS_URL: `redis://127.0.0.1:${server.port}` };
  const { stdout } = await runCommand(world, ['diagnose', ...budget], { folder, environment });
  expect(stdout).toContain('    rediscue diagnose -- gunicorn shop:app\n');
});
