// How long writers wait while a million keys are replaced by a backup.
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startServer, World } from '../testbed/index.ts';
import { median, table } from './measure.ts';

const program = join(import.meta.dirname, '../packages/rediscue/bin/rediscue.js');
const keys = 1_000_000;

export async function restore(runs: number): Promise<string> {
  await using world = new World('rediscue-bench-');
  const server = await startServer(world);
  const url = `redis://127.0.0.1:${server.port}`;
  const run = async (...words: string[]) => {
    const [status] = await once(world.spawn(process.execPath, [program, ...words], { cwd: world.folder }), 'exit');
    if (status !== 0) throw new Error(`${words.join(' ')} exited with ${status}`);
  };
  await server.call('DEBUG', 'POPULATE', String(keys), 'key', '100');
  await run('backup', 'create', url);
  const client = await server.client();
  const measure = async (...more: string[]) => {
    const began = performance.now();
    let [longest, isOver] = [0, false];
    const restoring = run('backup', 'restore', 'latest', '--to', url, '--yes', ...more).finally(() => {
      isOver = true;
    });
    for (let number = 0; !isOver; number += 1) {
      const asked = performance.now();
      await client.call('SET', `order:${number}`, 'paid');
      longest = Math.max(longest, performance.now() - asked);
      await sleep(1);
    }
    await restoring;
    return { longest, seconds: (performance.now() - began) / 1000 };
  };
  const [plain, safe] = [[], []] as [Awaited<ReturnType<typeof measure>>[], Awaited<ReturnType<typeof measure>>[]];
  for (let round = 0; round < runs; round += 1) {
    plain.push(await measure('--no-backup'));
    safe.push(await measure());
  }
  const rows = Object.entries({ '--no-backup': plain, 'with its safety copy': safe }).map(([name, all]) => [
    name,
    median(all.map(({ longest }) => longest)).toFixed(0),
    Math.max(...all.map(({ longest }) => longest)).toFixed(0),
    median(all.map(({ seconds }) => seconds)).toFixed(1),
  ]);
  return `${keys} keys; ${runs} runs\n\n${table([['', 'longest wait, ms', 'worst run, ms', 'duration, s'], ...rows])}`;
}
