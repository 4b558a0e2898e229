import { appendFileSync, readFileSync, utimesSync } from 'node:fs';
import { expect, test } from 'vitest';
import { eventually, type Server, startReplicated, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

async function effects(world: World, { port }: Server, settings: string[]): Promise<string[]> {
  const words = ['config', 'plan', ...settings, '--target', `redis://127.0.0.1:${port}`, '--json'];
  const { status, stdout, stderr } = await runCommand(world, words);
  expect(status, stderr).toBe(0);
  return (JSON.parse(stdout) as { effects: { text: string }[] }).effects.map(({ text }) => text);
}

const nothing = 'saves nothing any more';

test.each([
  ['yes', '3600 1', ['appendonly=no', 'save='], [nothing]],
  ['no', '3600 1', ['save='], [nothing]],
  ['yes', '""', ['appendonly=no'], [nothing]],
  ['yes', '""', ['appendonly=no', 'save=60 1'], ['since its last snapshot']],
  ['no', '3600 1', ['appendonly=yes', 'save='], ['writes all its data to disk']],
  ['yes', '3600 1', ['save='], []],
  ['no', '""', ['save=', 'hz=20'], []],
])('with appendonly %s and save %s, the plan for %j says %j', async (appendonly, save, settings, texts) => {
  await using world = new World();
  const server = await startServer(world, { config: { appendonly, save } });
  expect(await effects(world, server, settings)).toEqual(texts.map((text) => expect.stringContaining(text)));
});

test('--yes alone ends saving only on a server without keys', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { appendonly: 'no', save: '3600 1' } });
  const apply = (...words: string[]) =>
    runCommand(world, ['config', 'apply', ...words, '--yes', '--target', `redis://127.0.0.1:${server.port}`]);
  expect(await apply('save=')).toMatchObject({ status: 0 });
  expect(await apply('save=3600 1')).toMatchObject({ status: 0 });
  await server.call('SET', 'order', 'paid');
  const wayOn = expect.stringMatching(/rediscue config apply save= .*--accept-data-loss/);
  expect(await apply('save=')).toMatchObject({ status: 3, stderr: wayOn });
  expect(String(await server.call('CONFIG', 'GET', 'save'))).toContain('3600 1');
  expect(await apply('save=', '--accept-data-loss')).toMatchObject({ status: 0 });
});

test('the plan names a replica that was the only server to save', async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: { config: { save: '""' } } });
  await replicas[0]?.call('CONFIG', 'SET', 'save', '3600 1');
  expect(await effects(world, primary, ['save='])).toEqual([
    expect.stringContaining(`${replicas[0]?.port} ${nothing}`),
  ]);
});

test('`appendonly yes` is saved only once the append-only file has the data', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'rdb-key-save-delay': '2000000' } });
  await server.call('SET', 'order', 'paid');
  const client = await server.client();
  const file = (await client.info('config_file')) ?? '';
  const target = `redis://127.0.0.1:${server.port}`;
  const applying = runCommand(world, ['config', 'apply', 'appendonly=yes', '--yes', '--target', target]);
  await eventually('it is saved', () => /^appendonly yes/m.test(readFileSync(file, 'utf8')));
  expect(await client.info('aof_rewrite_in_progress')).toBe('0');
  expect(await applying).toMatchObject({ status: 0 });
});

test.each([
  ['""', true],
  ['3600 1', false],
])('after a restart that turned the log off, with save %s, it is the only copy: %s', async (save, isOnlyCopy) => {
  await using world = new World();
  const server = await startServer(world, { config: { save } });
  const client = await server.client();
  await client.call('CONFIG', 'SET', 'appendonly', 'yes');
  await eventually('it is written', async () => (await client.info('aof_rewrite_in_progress')) === '0');
  await client.call('SET', 'order', 'paid');
  // The log must be older than the next start.
  await client.call('DEBUG', 'SLEEP', '1.1');
  await server.stop('SIGTERM');
  await server.start();
  const environment = { REDIS_URL: `redis://127.0.0.1:${server.port}` };
  const file = (await (await server.client()).info('config_file')) ?? '';
  appendFileSync(file, '\nappendonly yes\n');
  utimesSync(file, new Date(), new Date(Date.now() + 10_000));
  const { stdout } = await runCommand(world, ['diagnose', '--json'], { environment });
  expect(stdout.includes("didn't load")).toBe(isOnlyCopy);
  expect(/redis-cli [^"]*SET appendonly yes/.test(stdout)).toBe(!isOnlyCopy);
  for (const words of ['config plan appendonly=yes', 'run enable-persistence --yes']) {
    const { status, stderr } = await runCommand(world, words.split(' '), { environment });
    expect([status, stderr.includes('would replace')]).toEqual([isOnlyCopy ? 3 : 0, isOnlyCopy]);
  }
});
