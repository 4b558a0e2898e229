import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { BareStack, type Member } from './bare.ts';

test("a server is given the modules that the image's entry point would load", async () => {
  await using world = new World();
  const modules = join(world.folder, 'modules');
  mkdirSync(join(modules, 'folder.so'), { recursive: true });
  writeFileSync(join(modules, 'json.so'), 'not a real module', { mode: 0o755 });
  writeFileSync(join(modules, 'empty.so'), '', { mode: 0o755 });
  writeFileSync(join(modules, 'switched-off.so'), 'text', { mode: 0o644 });
  const stack = await BareStack.render(world, { topology: 'standalone' });
  stack.environment.REDISCUE_MODULES = modules;
  const [node] = stack.nodes as [Member];
  node.spawn();
  await node.says(`Module ${modules}/json.so failed to load`);
  const lines = readFileSync(join(node.data, 'redis.conf'), 'utf8').match(/^loadmodule .*/gm);
  expect(lines).toEqual([`loadmodule ${modules}/json.so`]);
});
