import { getPriority } from 'node:os';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';

/** Whether the threads of a new process have lowered their priority: each answer once. */
function lowered(world: World, host: string, load: number): unknown {
  const script = `
    const os = process.getBuiltinModule('node:os');
    os.loadavg = () => [${load}];
    process.getBuiltinModule('node:module').syncBuiltinESMExports();
    const { letServerGoFirst } = await import(${JSON.stringify(import.meta.resolve('./server-first.ts'))});
    const before = os.getPriority();
    letServerGoFirst([{ candidates: [{ endpoint: { host: '${host}', path: null } }] }]);
    const threads = process.getBuiltinModule('node:fs').readdirSync('/proc/self/task');
    console.log(JSON.stringify([...new Set(threads.map((id) => os.getPriority(Number(id)) > before))]));
  `;
  return JSON.parse(world.run(process.execPath, ['--input-type=module', '-e', script]));
}

test.runIf(process.platform === 'linux' && getPriority() === 0)(
  'all threads wait for a server on this machine, unless it is busy',
  async () => {
    await using world = new World();
    expect([
      lowered(world, '127.0.0.1', 0),
      lowered(world, '127.0.0.1', 1000),
      lowered(world, 'cache.internal', 0),
    ]).toEqual([[true], [false], [false]]);
  },
);
