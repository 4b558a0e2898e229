import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { can, eventually, startCluster, startServer, World } from '../../../../testbed/index.ts';
import { asNobody } from '../../../../testbed/other-user.ts';
import { answerOf } from '../../src/cli/mcp/tools/report.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { plain } from '../../src/diagnose/report/options.ts';
import { runCommand as offeredCommand } from '../../src/diagnose/report/run-command.ts';
import { renderText } from '../../src/diagnose/report/text.ts';
import { nextStep } from '../../src/watch/incidents/next-step.ts';
import { rediscue, runCommand } from '../run.ts';

let world: World;
let folder: string;
beforeEach(() => {
  world = new World();
  folder = mkdtempSync(join(world.folder, 'shop-'));
});
afterEach(() => world.end());

const run = (...words: string[]) =>
  runCommand(world, words, { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } });
const diagnose = async (...words: string[]) =>
  Report.parse(JSON.parse((await run('diagnose', '--json', ...words)).stdout));
const offersIn = (screen: string): string[] => screen.match(/(?<=^ {4}rediscue )run .*/gm) ?? [];
const configure = (settings: object) => writeFileSync(join(folder, 'rediscue.yaml'), JSON.stringify(settings));

/** It refuses writes, because it waits for a replica. */
async function refusing() {
  const server = await startServer(world);
  const call = (...words: string[]) =>
    execFileSync('redis-cli', ['-p', String(server.port), ...words], { encoding: 'utf8' }).trim();
  call('CONFIG', 'SET', 'min-replicas-to-write', '1');
  return { url: `redis://127.0.0.1:${server.port}`, call };
}

test('the check of an offer changes nothing, and needs time of the budget', async () => {
  const { url, call } = await refusing();
  expect((await diagnose(url)).rootCauses[0]?.remedies[0]?.offer).toEqual({ state: 'possible' });
  expect(call('SET', 'order:1', 'open')).toContain('NOREPLICAS');
  expect(readdirSync(folder)).toEqual([]);
  const hurried = await diagnose(url, '--budget', '1s');
  expect(hurried.rootCauses.flatMap(({ remedies }) => remedies.flatMap(({ offer }) => offer ?? []))).toEqual([
    { state: 'unchecked' },
  ]);
});

test('each of two targets gets a command that fixes it', async () => {
  const [cache, jobs] = [await refusing(), await refusing()];
  configure({ targets: { cache: { url: cache.url }, jobs: { url: jobs.url } } });
  const offers = offersIn((await run('diagnose')).stdout);
  expect(offers.toSorted()).toEqual(['run allow-writes --target cache', 'run allow-writes --target jobs']);
  for (const offer of offers) await run(...offer.split(' '), '--yes');
  for (const { call } of [cache, jobs]) expect(call('SET', 'order:1', 'open')).toBe('OK');
});

test('a runbook that refuses is offered nowhere, and stays in the JSON', async () => {
  const { url, call } = await refusing();
  call('CONFIG', 'SET', 'requirepass', 'unknown-to-the-project');
  writeFileSync(join(folder, '.env'), `REDIS_URL=${url}\n`);
  const { stdout } = await run('diagnose');
  expect(offersIn(stdout)).toEqual([]);
  expect(stdout).toContain("Add the server's password to REDIS_URL in .env:1");
  expect((await run('diagnose', '-v')).stdout).toContain("`rediscue run set-app-password` can't do this now");
  const document = await diagnose();
  const remedies = document.rootCauses[0]?.remedies ?? [];
  expect(remedies[0]).toMatchObject({ runbook: 'set-app-password', offer: { state: 'refused' } });
  expect(nextStep({ remedies })).toEqual({ text: expect.stringContaining('.env'), command: null });
  expect((await answerOf({ id: 'r1', document })).causes[0]?.runbooks).toEqual([]);
});

test('the first screen has only the runbook, and -v has the steps by hand', async () => {
  const { url } = await refusing();
  expect((await run('diagnose', url)).stdout.match(/(?<=^ {4})redis.*/gm)).toEqual([
    expect.stringContaining('rediscue run allow-writes'),
  ]);
  expect((await run('diagnose', url, '-v')).stdout).toContain('CONFIG SET min-replicas-to-write 0');
});

test('each target without a backup is named, until it has one', async () => {
  const urlOf = async () => ({ url: `redis://127.0.0.1:${(await startServer(world)).port}` });
  configure({ targets: { cache: await urlOf(), jobs: await urlOf() }, backup: { store: 'backups' } });
  const advised = async () =>
    (await diagnose()).rootCauses.flatMap(({ code, remedies }) =>
      code === 'backup/none' ? remedies[0]?.commands : [],
    );
  expect(await advised()).toEqual(['rediscue backup create cache', 'rediscue backup create jobs']);
  await run('backup', 'create', 'cache');
  expect(await advised()).toEqual(['rediscue backup create jobs']);
  await run('backup', 'create', 'jobs');
  expect(await advised()).toEqual([]);
});

test('the check makes no trial user for a runbook that changes rights', async () => {
  const server = await startServer(world, { config: { user: 'shop on nopass ~* +@all' } });
  const [app, reader] = [await server.client({ username: 'shop', password: 'any' }), await server.client()];
  for (let count = 0; count < 4; count += 1) await app.quietly('FLUSHDB');
  await reader.quietly('CONFIG', 'SET', 'min-replicas-to-write', '1');
  const reads = setInterval(() => void reader.quietly('MGET', ...'abcdefgh').catch(() => undefined), 5);
  const { rootCauses } = await diagnose(`redis://127.0.0.1:${server.port}`).finally(() => clearInterval(reads));
  expect(rootCauses.flatMap(({ remedies }) => remedies.map(({ runbook }) => runbook))).toContain('deny-command');
  expect(String(await reader.quietly('INFO', 'commandstats'))).not.toContain('acl|setuser');
});

test('each of two frozen servers of one target gets a command that continues it', async () => {
  const { nodes, target } = await startCluster(world, { primaries: 5 });
  const frozen = nodes.slice(3);
  for (const { pid } of frozen) process.kill(pid, 'SIGSTOP');
  for (const node of nodes.slice(0, 3)) {
    const client = await node.client();
    await eventually('both have failed', async () => {
      const known = String(await client.quietly('CLUSTER', 'NODES'));
      if (!/,fail .*,fail /s.test(known)) throw new Error(`${known}\n${node.log().slice(-2000)}`);
      return true;
    });
  }
  writeFileSync(join(folder, '.env'), `REDIS_URL=${target}\n`);
  const report = await diagnose();
  const offers = report.rootCauses
    .filter(({ code }) => code === 'process/unresponsive')
    .map((root) => offeredCommand(report, root, 'continue-process', plain).replace('rediscue ', ''));
  expect(offers.toSorted()).toEqual(
    frozen.map(({ port }) => `run continue-process --set server=127.0.0.1:${port}`).toSorted(),
  );
  for (const offer of offers) await run(...offer.split(' '), '--yes');
  for (const node of frozen) expect(String(await (await node.client()).quietly('PING'))).toBe('PONG');
});

test.skipIf(!can('readableClone'))("an offer for another user's server has sudo, and works with it", async () => {
  const server = await startServer(world);
  process.kill(server.pid, 'SIGSTOP');
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${server.port}\n`);
  for (const each of [world.folder, folder]) chmodSync(each, 0o755);
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const { stdout } = await rediscue(world, ['diagnose'], { folder, environment, through: asNobody() });
  expect(stdout).toMatch(/^ {4}sudo .*rediscue run continue-process$/m);
  expect(offersIn((await run('diagnose')).stdout)).toEqual(['run continue-process']);
  expect((await run('run', 'continue-process', '--yes')).status).toBe(0);
});

test('a start has one way, also if its runbook is unchecked or refuses', async () => {
  const server = await startServer(world);
  await server.stop();
  folder = server.folder;
  const url = `redis://127.0.0.1:${server.port}`;
  const commandsIn = (screen: string) => screen.match(/(?<=^ {4})\S.*/gm);
  expect(commandsIn((await run('diagnose', url, '--budget', '1s')).stdout)).toEqual([
    expect.stringContaining('rediscue run restart-redis'),
  ]);
  // For a typed address, only the runbook knows whether the project has a password.
  configure({ targets: { cache: url } });
  const report = await diagnose();
  const hint = 'Promote it: rediscue run promote-replica';
  Object.assign(report.rootCauses[0]?.remedies[0] ?? {}, {
    offer: { state: 'refused', why: 'it has a replica', hint },
  });
  expect(commandsIn(renderText(report, plain))).toEqual(['rediscue run promote-replica']);
  expect(renderText(report, { ...plain, verbose: true })).toMatch(/^ {4}.*redis-server /m);
});

test.each([
  ['wp:posts:', true],
  ['wp:queue:', false],
  ['sess:', false],
])('for a memory that is full of %s, eviction is the first fix: %s', async (prefix, isFirst) => {
  const server = await startServer(world);
  const client = await server.client();
  const fill = "for i = 1, 3000 do redis.call('SET', ARGV[1] .. i, string.rep('x', 1000), 'EX', 9999) end";
  await client.quietly('EVAL', fill, '0', prefix);
  await client.quietly('CONFIG', 'SET', 'maxmemory', '3mb');
  const [root] = (await diagnose(`redis://127.0.0.1:${server.port}`)).rootCauses;
  expect(root?.remedies[0]?.commands.join().includes('allkeys-lru')).toBe(isFirst);
});
