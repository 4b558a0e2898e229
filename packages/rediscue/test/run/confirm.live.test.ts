import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, type Server, startServer, World } from '../../../../testbed/index.ts';
import { unattendedContext } from '../../src/common/command/context.ts';
import { takeBack } from '../../src/run/commands/confirm/take-back.ts';
import { hasGuard } from '../../src/run/journal/confirmation.ts';
import { holderOf } from '../../src/run/journal/lock.ts';
import { runsOf } from '../../src/run/journal/records.ts';
import { onTerminal } from '../on-terminal.ts';
import { runCommand } from '../run.ts';

const world = new World();
const environment = { DOCKER_HOST: 'unix:///nonexistent' };
let server: Server;
let folder: string;

beforeAll(async () => {
  const password = world.secret();
  server = await startServer(world, { config: { maxmemory: '50mb', requirepass: password }, login: { password } });
  folder = join(world.folder, 'project');
  mkdirSync(folder);
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}/0\n`);
});
afterAll(() => world.end());

const run = (...args: string[]) => runCommand(world, args, { folder, environment });
const limit = async () => Number(((await server.call('CONFIG', 'GET', 'maxmemory')) as unknown[])[1]) / 1024 ** 2;
/** The undo still checks the clients after it has set the limit, and holds the project until then. */
const isUndone = () =>
  eventually('it is undone', async () => (await limit()) === 50 && holderOf(runsOf(folder)) === null);
const asking = (time: string) => ['run', 'raise-memory-limit', '80mb', '--confirm-within', time];
const raise = (time: string) => [...asking(time), '--yes'];

test('an unconfirmed change is undone after its time, and a confirmed one stays', async () => {
  const applied = await run(...raise('3s'));
  expect(applied).toMatchObject({ status: 0, stdout: expect.stringContaining('unless you confirm it') });
  await isUndone();
  // The server has its old limit a moment before the run is over.
  await eventually('the history says so', async () => (await run('history')).stdout.includes('undone'));
  expect(await limit()).toBe(50);
  expect(await run('run', 'confirm')).toMatchObject({ status: 2 });

  await run(...raise('5m'));
  expect(await limit()).toBe(80);
  expect((await run('run', 'raise-memory-limit', '90mb', '--yes')).stderr).toContain('waits to be confirmed');
  expect(await run('run', 'confirm')).toMatchObject({ status: 0 });
  expect(await limit()).toBe(80);
  expect(await run('undo', '--yes')).toMatchObject({ status: 0 });
  expect(await limit()).toBe(50);
});

test('after kill -9 of the command and of its guard, the next call undoes the change', async () => {
  await onTerminal(world, folder, asking('3s'), { keys: 'y\r' }, 'Do this now?', {
    environment,
    next: { cue: 'Keep this change?', signal: 'SIGKILL' },
  });
  expect(await limit()).toBe(80);
  await isUndone();

  const applied = await run(...raise('2s'), '--json');
  const { id } = JSON.parse(applied.stdout) as { id: string };
  const guard = join(folder, '.rediscue/runs', id, 'guard');
  expect(existsSync(guard)).toBe(true);
  process.kill(JSON.parse(readFileSync(guard, 'utf8')).pid, 'SIGKILL');
  await new Promise((resolve) => setTimeout(resolve, 2500));
  expect(await limit()).toBe(80);
  const history = await run('history');
  expect(history.stderr).toContain(`${id}: Nobody confirmed it, so it was undone`);
  expect(await limit()).toBe(50);
});

test('the question on the terminal confirms it, or undoes it at once', async () => {
  const call = (keys: string) =>
    onTerminal(world, folder, asking('5m'), { keys: 'y\r' }, 'Do this now?', {
      environment,
      next: { cue: 'Keep this change?', keys },
    });
  const declined = await call('n\r');
  expect(declined.text).toContain('Checked: each change');
  expect(await limit()).toBe(50);
  const kept = await call('y\r');
  expect(kept.text).toMatch(/Keep this change\? \[y\/N\] y\n✔ Done/);
  expect(await limit()).toBe(80);
  await run('undo', '--yes');
});

test('a guard that took a run for interrupted at the moment of its end has to stay', async () => {
  const { id } = JSON.parse((await run(...raise('5m'), '--json')).stdout) as { id: string };
  const context = unattendedContext({ environment, folder, signal: new AbortController().signal });
  expect(await takeBack(id, undefined, context)).toMatchObject({ isDone: false });
  expect(await limit()).toBe(80);
  await run('undo', '--yes');
  expect(await takeBack(id, undefined, context)).toMatchObject({ isDone: true });
});

test('a run that is continued after its guard has died is still undone in time', async () => {
  const steps = '[{ run: cp ready done, check: test -e done, undo: rm -f done }]';
  const runbook = `{ what: Switch, owner: us, reviewed: '2026-12-21', steps: ${steps} }`;
  writeFileSync(join(folder, 'rediscue.yaml'), `runbooks: { switch: ${runbook} }\n`);
  expect(await run('run', 'switch', '--confirm-within', '5m', '--yes')).toMatchObject({ status: 3 });
  const guard = () => JSON.parse(readFileSync(join(runsOf(folder), 'switch-1/guard'), 'utf8')).pid;
  process.kill(guard(), 'SIGKILL');
  await eventually('its guard has died', () => !hasGuard(runsOf(folder), 'switch-1'));
  writeFileSync(join(folder, 'ready'), '');
  expect(await run('run', 'resume', '--yes')).toMatchObject({ status: 0 });
  expect(existsSync(join(folder, 'done'))).toBe(true);
  // This ends its wait.
  process.kill(guard(), 'SIGTERM');
  await eventually('it is undone', () => !existsSync(join(folder, 'done')) && holderOf(runsOf(folder)) === null);
});
