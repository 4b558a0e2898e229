// How long an app can't write while `run restart-redis` restarts a server with a million keys.
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Server, startServer, World } from '../testbed/index.ts';
import { median, table } from './measure.ts';

const program = join(import.meta.dirname, '../packages/rediscue/bin/rediscue.js');
const keys = 1_000_000;
const kinds = { snapshots: { save: '3600 1' }, 'append-only file': { appendonly: 'yes' } };

type Restart = (server: Server) => Promise<unknown>;

const byProgram =
  (file: string): Restart =>
  async ({ world, port, folder }) => {
    const words = [file, 'run', 'restart-redis', '--yes', '--target', `redis://127.0.0.1:${port}`];
    const [status] = await once(world.spawn(process.execPath, words, { cwd: folder }), 'exit');
    if (status !== 0) throw new Error(`${file} exited with ${status}`);
  };

const byHand: Restart = (server) => server.call('SHUTDOWN').catch(() => 'it stops without an answer');

/** `other`: the program of another release. Without it, the peer is a plain SHUTDOWN. */
export async function restart(runs: number, other: string): Promise<string> {
  const rows = [['longest wait for a write, ms', other === '' ? 'SHUTDOWN' : 'other release', 'this one', 'ratio']];
  for (const [name, config] of Object.entries(kinds)) {
    const waits = { peer: [] as number[], own: [] as number[] };
    for (let run = 0; run < runs; run += 1) {
      waits.peer.push(await longestWait(config, other === '' ? byHand : byProgram(resolve(other))));
      waits.own.push(await longestWait(config, byProgram(program)));
    }
    const [peer, own] = [median(waits.peer), median(waits.own)];
    rows.push([name, peer.toFixed(0), own.toFixed(0), (own / peer).toFixed(2)]);
  }
  return `${keys} keys; medians of ${runs} runs\n\n${table(rows)}`;
}

async function longestWait(config: Record<string, string>, restartIt: Restart): Promise<number> {
  await using world = new World('rediscue-bench-');
  // A script starts it again at once, as systemd does.
  const server = await startServer(world, { config, through: ['sh', '-c', '"$@"; exec "$@"', 'sh'] });
  await server.call('DEBUG', 'POPULATE', String(keys), 'key', '100');
  await server.call(config.appendonly ? 'BGREWRITEAOF' : 'BGSAVE');
  await server.logs('terminated with success');
  let isOver = false;
  const writing = (async () => {
    let [longest, last] = [0, performance.now()];
    for (;;) {
      const isLast = isOver;
      await sleep(5);
      if ((await server.call('INCR', 'writes').catch(() => null)) === null) continue;
      [longest, last] = [Math.max(longest, performance.now() - last), performance.now()];
      if (isLast) return longest;
    }
  })();
  try {
    await restartIt(server);
  } finally {
    isOver = true;
  }
  return await writing;
}
