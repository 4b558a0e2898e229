import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { answerOf } from '../../src/cli/mcp/tools/report.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { nextStep } from '../../src/watch/incidents/next-step.ts';
import { runCommand } from '../run.ts';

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
  expect(hurried.rootCauses.flatMap(({ remedies }) => remedies.flatMap(({ offer }) => offer ?? []))).toEqual([]);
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
