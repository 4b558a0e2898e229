import { readFileSync } from 'node:fs';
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
