import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { freePort, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const runIn = (world: World, folder: string) => (line: string) => runCommand(world, line.split(' '), { folder });

test.each([
  ['ack', 'incidents ack'],
  ['ack 3f9a01c2', 'incidents ack 3f9a01c2'],
  ['alerts ack 3f9a01c2', 'incidents ack 3f9a01c2'],
  ['ui', 'watch open'],
  ['dashboard', 'watch open'],
  ['mute', 'pause'],
  ['rollback', 'undo'],
  ['config rollback', 'undo'],
  ['config confirm', 'run confirm'],
  ['run undo config-1', 'undo config-1'],
  ['run history', 'history'],
  ['incidents 3f9a01c2', 'incidents report 3f9a01c2'],
  ['incidents show 3f9a01c2 --project shop', 'incidents report 3f9a01c2 --project shop'],
  ['incidents show', 'incidents'],
  ['incidents list', 'incidents'],
  ['pause 30m', 'pause --for 30m'],
  ['pause cache 2h --reason upgrade', 'pause cache --for 2h --reason upgrade'],
  ['resume delete-keys-1', 'run resume delete-keys-1'],
  ['watch -d', 'watch unit'],
  ['watch stop', 'pause'],
  ['watch status', 'alerts'],
  ['watch login', 'watch open'],
  ['config get maxmemory', 'cli --admin CONFIG GET maxmemory'],
  ['backup restore latest --target cache', 'backup list'],
  ['backup verify latest --target cache', 'backup list'],
  ['drill restore --target=cache', 'backup list'],
  ['alerts --target cache', 'status'],
  ['acl list', 'cli --admin ACL LIST'],
])('rediscue %s leads to rediscue %s', async (typed, meant) => {
  await using world = new World();
  const { status, stderr } = await runIn(world, world.folder)(typed);
  expect(status).toBeGreaterThan(1);
  expect(stderr.replace(/\s+/g, ' ')).toMatch(new RegExp(`rediscue ${meant}\\?? $`));
});

test('help lists --target where it stands for an argument', async () => {
  await using world = new World();
  const help = async (name: string) => (await runIn(world, world.folder)(`${name} --help`)).stdout;
  for (const name of ['diagnose', 'top', 'keys', 'backup create'])
    expect(await help(name), name).toMatch(/--target TARGET +The same as the argument/);
  expect(await help('backup restore')).not.toContain('--target');
});

test('a target with the name of a guess is watched', async () => {
  await using world = new World();
  const { port } = await startServer(world);
  const folder = projectFolder(world, { 'rediscue.yaml': `targets: { login: 'redis://127.0.0.1:${port}' }\n` });
  const run = runIn(world, folder);
  expect((await run('watch login --once --json')).stdout).toContain(`127.0.0.1:${port}`);
  expect((await run('pause 30m')).stderr).toContain('rediscue pause --for 30m');
});

test('a target with the name of a subcommand wins', async () => {
  await using world = new World();
  const { port } = await startServer(world);
  const url = `'redis://127.0.0.1:${port}'`;
  projectFolder(world, { 'rediscue.yaml': `targets: { open: ${url}, end: ${url} }\n` }, 'shop');
  const run = runIn(world, world.folder);
  expect((await run('watch open --once --json --project shop')).stdout).toContain(`127.0.0.1:${port}`);
  expect((await run('pause end --for 5m --project=shop')).stderr).not.toContain('cli/unknown-option');
  expect((await run('pause end')).stdout).toContain('Nothing is paused');
});

test('a masked target that the project lacks is named', async () => {
  await using world = new World();
  const folder = projectFolder(world, { '.env': 'REDIS_URL=redis://127.0.0.1:1\n' });
  for (const command of ['status --target', 'backup create']) {
    const { status, stderr } = await runIn(world, folder)(`${command} redis://:***@127.0.0.1:2`);
    expect([status, stderr]).toEqual([2, expect.stringContaining('***@127.0.0.1:2 hides its password')]);
  }
});

test('pause --rule silences only that rule, until pause end names it', async () => {
  await using world = new World();
  const run = runIn(world, world.folder);
  const { silences } = JSON.parse((await run('pause --rule memory-near-limit --for 30d --json')).stdout);
  expect(silences).toMatchObject([{ rule: 'memory-near-limit' }]);
  expect(JSON.parse((await run('silence --json')).stdout).silences).toEqual(silences);
  for (const wrong of ['--rule nonsense', '--rule=', '--runs --rule memory-near-limit', 'cache --rule memory-*'])
    expect(await run(`pause ${wrong}`), wrong).toMatchObject({ status: 2 });
  expect((await run('pause end')).stdout).toMatch(/Nothing is paused.*still silenced.*end --rule memory-near-limit$/ms);
  expect((await run('pause --rule RedisMemoryFull')).stdout).toContain('rediscue pause end --rule RedisMemoryFull');
  for (const wrong of ['--rule nonsense', '--rule=']) expect((await run(`pause end ${wrong}`)).status).toBe(2);
  expect(JSON.parse((await run('pause end --rule RedisMemoryFull --json')).stdout).silences).toEqual(silences);
  expect((await run('pause end --rule memory-near-limit')).stdout).toBe('Nothing is silenced.\n');
  await run('pause');
  expect((await run('pause end')).stdout).toContain('no longer paused');
});

test('--project runs a command in another folder, and stays in the next step', async () => {
  await using world = new World();
  const { port } = await startServer(world);
  writeFileSync(join(world.folder, '.env'), `REDIS_URL=redis://127.0.0.1:${await freePort()}\n`);
  mkdirSync(join(world.folder, 'shop'));
  writeFileSync(join(world.folder, 'shop/.env'), `REDIS_URL=redis://127.0.0.1:${port}\n`);
  const run = runIn(world, world.folder);
  const [, next = ''] = /Do it: rediscue (.*)/.exec((await run('config plan hz=20 --project shop')).stdout) ?? [];
  expect(next).toBe('config apply hz=20 --project shop');
  expect((await run(`${next} --yes`)).stdout).toContain('rediscue undo config-1 --project shop');
  expect((await run('history --project shop')).stdout).toContain('config-1');
  expect((await run('history')).stdout).not.toContain('config-1');
  writeFileSync(join(world.folder, 'shop/compose.yml'), 'services: { redis: { image: redis } }\n');
  expect((await run('audit --project shop')).stdout).toContain('rediscue audit --project shop -v\n');
  rmSync(join(world.folder, 'shop/compose.yml'));
  for (const line of ['undo --yes', 'backup create', 'backup list', 'keys', 'init'])
    expect(await run(`${line} --project shop`), line).toMatchObject({ status: 0 });
  expect(['.rediscue', 'rediscue.yaml'].filter((name) => existsSync(join(world.folder, name)))).toEqual([]);
  expect(await run('history --project nowhere')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('no-project'),
  });
});
