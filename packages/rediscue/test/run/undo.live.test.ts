import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { onTerminal } from '../on-terminal.ts';
import { runCommand } from '../run.ts';

test('undo goes back through changes of every kind, the newest first, and history lists them', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { maxmemory: '100mb', hz: '10' } });
  await server.call('MSET', 'a:1', '1', 'b:1', '2');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const run = (line: string) => runCommand(world, line.split(' '), { folder });
  const undone = async (line = 'undo') => JSON.parse((await run(`${line} --yes --json`)).stdout);
  expect(await undone()).toMatchObject({ error: { code: 'run/nothing-to-do', exit: 2 } });

  const changes = ['run raise-memory-limit', 'config apply hz=20', 'keys expire a:* --in 1d', 'keys delete b:*'];
  for (const change of changes) expect(await run(`${change} --yes`), change).toMatchObject({ status: 0 });
  const history = await run('history --json');
  const ids: string[] = JSON.parse(history.stdout).runs.map(({ id }: { id: string }) => id);
  expect(ids).toHaveLength(changes.length);

  expect(await run('undo')).toMatchObject({ status: 2, stderr: expect.stringContaining('rediscue history') });
  const declined = await onTerminal(world, folder, ['undo'], { keys: 'n\n' });
  expect(JSON.stringify(declined)).toMatch(/b:\*.*Undo it now\?/);
  expect(await server.call('EXISTS', 'b:1')).toBe(0);

  expect(await undone('undo config-1')).toMatchObject({ id: 'config-1', outcome: 'undone' });
  for (const id of ids.filter((each) => each !== 'config-1'))
    expect(await undone()).toMatchObject({ id, outcome: 'undone' });
  expect([String(await server.call('GET', 'b:1')), await server.call('TTL', 'a:1')]).toEqual(['2', -1]);
  expect(String(await server.call('CONFIG', 'GET', 'maxmemory'))).toContain('104857600');
  expect(await undone()).toMatchObject({ error: { code: 'run/nothing-to-do' } });
});
