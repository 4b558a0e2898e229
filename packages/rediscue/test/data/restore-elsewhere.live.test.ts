import { expect, it } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

it('a restore to another server says what stays behind', async () => {
  await using world = new World();
  const [from, to] = [await startServer(world), await startServer(world)];
  const run = async (...args: string[]) => (await runCommand(world, ['backup', ...args, '--store', 'store'])).stdout;
  await from.call('SET', 'k', '1');
  await from.call('ACL', 'SETUSER', 'billing');
  await run('create', `redis://127.0.0.1:${from.port}`);
  for (const flag of ['--dry-run', '--yes']) {
    const said = await run('restore', 'latest', '--to', `redis://127.0.0.1:${to.port}`, flag);
    expect(said).toContain(`Writes to redis://127.0.0.1:${from.port} since this backup`);
    expect(said).toContain('1 user of the old server: billing.');
  }
  const same = await run('restore', 'latest', '--to', `redis://localhost:${from.port}`, '--dry-run');
  expect(same).toContain('This replaces');
  expect(same).not.toContain('Writes to');
});
