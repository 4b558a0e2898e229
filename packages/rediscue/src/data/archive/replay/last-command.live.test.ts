import { expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { contentsOf, startArchive } from '../archive.fixture.ts';
import { planReplay } from './replay-plan.ts';

const never = new AbortController().signal;

it('finds a command by the beginning of its key, and the others of its burst', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'repl-ping-replica-period': '3600' } });
  const archive = await startArchive(world, server.port);
  const offsets: number[] = [];
  const client = await server.client();
  for (const command of ['SET a 1', 'DEL user:1 user:2', 'DEL user:3', 'DEL user:33', 'DEL job:1', 'SET a 2']) {
    offsets.push(Number(await client.info('master_repl_offset')));
    const [name, ...keys] = command.split(' ') as [string, ...string[]];
    if (name === 'DEL') await client.call('MSET', ...keys.flatMap((key) => [key, '1']));
    if (name === 'DEL') offsets[offsets.length - 1] = Number(await client.info('master_repl_offset'));
    await client.call(name, ...keys);
  }
  await archive.holds((await contentsOf(server)).offset);
  await archive.end();
  const { backups } = await listBackups(archive.store, never);
  const plan = async (...words: string[]) => {
    const found = await planReplay({ store: archive.store, decrypt: null }, backups, { beforeCommand: words }, never);
    const { earlier, isExact } = found.command ?? {};
    return { until: found.routes[0]?.spans.at(-1)?.until, earlier, isExact };
  };
  const others = { count: 2, offset: offsets[1] };
  expect(await plan('DEL', 'user:')).toMatchObject({ until: offsets[3], earlier: others, isExact: false });
  expect(await plan('del', 'user:3')).toEqual({ until: offsets[2], earlier: null, isExact: true });
  expect(await plan('DEL')).toMatchObject({ until: offsets[4], earlier: { count: 3 }, isExact: true });
  await expect(plan('DEL', 'order:')).rejects.toMatchObject({ code: 'archive/no-such-command' });
});
