import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { can, namespace, World } from './index.ts';

it.runIf(can('namespaces'))(
  'stops a test whose namespace is removed, and keeps its addresses on the link',
  async () => {
    await using world = new World();
    const { name, inside, outside } = namespace(world);
    const program = world.spawn('sleep', ['600']);
    execFileSync('ip', ['netns', 'del', name]);

    expect(await once(program, 'exit')).toEqual([null, 'SIGKILL']);
    // This only looks the route up.
    expect(execFileSync('ip', ['route', 'get', inside], { encoding: 'utf8' })).toContain(`src ${outside}`);
    const reason = `The network namespace ${name} was removed`;
    expect(() => world.spawn('sleep', ['600'])).toThrow(reason);
    await expect(world.end()).rejects.toThrow(reason);
  },
);
