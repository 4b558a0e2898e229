import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { rediscue } from '../../run.ts';
import { BareStack, type Member } from './bare.ts';

test('the agent that install.sh sets up backs up the rendered server, and restores it', async () => {
  await using world = new World();
  const settings = { topology: 'standalone', tls: true, deploy: { agent: { archive: true } } } as const;
  const stack = await (await BareStack.render(world, settings)).start();
  const [node] = stack.nodes as [Member];
  const url = readFileSync(stack.path('agent/stack.env'), 'utf8');
  writeFileSync(stack.path('agent/stack.env'), url.replace(':6379', `:${node.port}`));
  const root = join(world.folder, 'root');
  world.run('env', [`DESTDIR=${root}`, 'sh', stack.path('install.sh')]);
  const folder = join(root, 'var/lib/rediscue/redis/agent');
  expect(statSync(join(folder, 'secrets/admin')).mode & 0o777).toBe(0o600);
  for (const unit of ['agent', 'archive'])
    expect(existsSync(join(root, `etc/systemd/system/redis-${unit}.service`))).toBe(true);

  node.ask('app', 'SET order paid');
  expect(await rediscue(world, ['backup', 'create'], { folder })).toMatchObject({ status: 0 });
  node.ask('admin', 'FLUSHALL');
  const restore = ['backup', 'restore', 'latest', '--to', 'stack', '--yes', '--budget', '60s'];
  expect(await rediscue(world, restore, { folder })).toMatchObject({ status: 0 });
  expect(node.ask('app', 'GET order')).toBe('paid');
});
