import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const run = (line: string) => runCommand(world, [...line.split(' '), '--yes']);
const declare = (targets: object) => writeFileSync(join(world.folder, 'rediscue.yaml'), JSON.stringify({ targets }));
const options = { timeout: 180_000 };

test('a rollback that is repeated after a failure means the same change', options, async () => {
  const server = await startServer(world);
  declare({ cache: `redis://127.0.0.1:${server.port}` });
  for (const setting of ['hz=20', 'tcp-keepalive=20']) await run(`config apply ${setting}`);
  await server.call('ACL', 'SETUSER', 'default', '-config');
  const failed = await run('config rollback');
  expect(failed.stdout + failed.stderr).not.toContain('is 20 now');
  await server.call('ACL', 'SETUSER', 'default', '+@all');
  expect(JSON.parse((await run('config rollback --json')).stdout)).toMatchObject({ id: 'config-2', why: null });
});

test('a run that was killed before its first change can be ended without doing it', options, async () => {
  const server = await startServer(world);
  declare({ cache: `redis://127.0.0.1:${server.port}` });
  await run('run stop-writes');
  const journal = join(world.folder, '.rediscue/runs/stop-writes-1/journal.jsonl');
  writeFileSync(journal, readFileSync(journal, 'utf8').replace(/\n.*/s, '\n'));
  expect(await run('undo stop-writes-1')).toMatchObject({ status: 0 });
});

test('two sockets are two servers, and localhost is 127.0.0.1', options, async () => {
  const [a = '', b = ''] = ['a.sock', 'b.sock'].map((name) => join(world.folder, name));
  const { port } = await startServer(world, { config: { unixsocket: a } });
  await startServer(world, { config: { unixsocket: b } });
  declare({ a: `unix://${a}`, b: `unix://${b}` });
  expect((await run('config apply hz=20')).stderr).toContain('cli/several-targets');
  declare({ shop: { url: `redis://127.0.0.1:${port}`, environment: 'production' } });
  expect((await run(`config apply hz=20 --target redis://localhost:${port}`)).stderr).toContain('run/production');
});
