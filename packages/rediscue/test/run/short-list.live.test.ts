import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

test('among many problems, the list of runbooks comes after a few lines', async () => {
  await using world = new World();
  const config = { maxmemory: '1', 'maxmemory-policy': 'noeviction' };
  const servers = await Promise.all(Array.from({ length: 5 }, () => startServer(world, { config })));
  const targets = servers.map(({ port }, index) => `  app${index}: redis://127.0.0.1:${port}\n`).join('');
  const folder = projectFolder(world, { 'rediscue.yaml': `targets:\n${targets}diagnose:\n  budget: 60s\n` });
  const { stdout } = await runCommand(world, ['run'], { folder });
  expect(stdout.match(/\(OOM\)/g)).toHaveLength(1);
  expect(stdout).toMatch(/And \d+ more: rediscue diagnose\n\nThis can help:/);
});
