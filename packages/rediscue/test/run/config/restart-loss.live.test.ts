import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

/** It reads its settings from standard input, so it has no file to save a change to. */
const withoutFile = ['sh', '-c', 'exec "$0" - <"$1"'];

test.each([
  ['yes', '3600 1', 'config apply appendonly=no', '--appendonly no'],
  ['no', '""', 'config apply appendonly=yes', '--appendonly yes'],
  ['no', '""', 'run enable-persistence', '--appendonly yes'],
  ['no', '""', 'config apply save=60,1', '--save "60 1"'],
  ['no', '3600 1', 'config apply appendonly=yes', null],
  ['no', '""', 'config apply hz=20', null],
])('without a file, with appendonly %s and save %s, `%s` lacks %s', async (appendonly, save, command, option) => {
  await using world = new World();
  const server = await startServer(world, { through: withoutFile, config: { appendonly, save } });
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const words = command.split(' ').map((word) => word.replace(',', ' '));
  const { status, stdout } = await runCommand(world, [...words, '--yes', '--json'], { folder });
  const loss = { key: 'run/restart-loses-keys', summary: expect.stringContaining(`put \`${option}\` into`) };
  expect({ status, ...JSON.parse(stdout) }).toMatchObject(
    option === null ? { status: 0, remaining: [] } : { status: 1, outcome: 'not-verified', remaining: [loss] },
  );
  expect(await runCommand(world, ['undo', '--yes'], { folder })).toMatchObject({ status: 0 });
});

test("--yes doesn't turn off an append-only file that the next start would load", async () => {
  await using world = new World();
  const server = await startServer(world, { through: withoutFile, config: { appendonly: 'yes', save: '3600 1' } });
  await server.call('SET', 'order', 'paid');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const apply = (...more: string[]) =>
    runCommand(world, ['config', 'apply', 'appendonly=no', '--yes', ...more], { folder });
  const wayOn = expect.stringContaining('rediscue config apply appendonly=no --accept-data-loss');
  expect(await apply()).toMatchObject({ status: 3, stderr: wayOn });
  expect(String(await server.call('INFO'))).toContain('aof_enabled:1');
  await apply('--accept-data-loss');
  expect(String(await server.call('INFO'))).toContain('aof_enabled:0');
});

test.each([
  ['3600 1', ['save=', 'save=60 1'], [0, 0]],
  ['""', ['save=60 1', 'save=30 1', 'save='], [1, 1, 0]],
])('without a file, a start has save %s, whatever %j has set since', async (save, changes, statuses) => {
  await using world = new World();
  const server = await startServer(world, { through: withoutFile, config: { appendonly: 'no', save } });
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const seen = [];
  for (const change of changes)
    seen.push((await runCommand(world, ['config', 'apply', change, '--yes'], { folder })).status);
  expect(seen).toEqual(statuses);
});
