// What `top` costs a saturated server, how soon it shows something, and how much memory it needs.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, type Server, startServer, World } from '../testbed/index.ts';
import { childrenOf, median, table } from './measure.ts';

const program = join(import.meta.dirname, '..', 'packages', 'rediscue', 'dist', 'rediscue.mjs');
/** The server has one core. Its load and whatever watches it share the other. */
const [serverCore, otherCore] = ['0', '1'] as const;
/** One sample and one window of `top`. */
const turnMs = 3100;
const keys = '1000000';

export async function topBench({ rounds, clients }: { rounds: number; clients: number }): Promise<string> {
  await using world = new World('rediscue-bench-');
  const server = await startServer(world, { config: { maxclients: String(clients + 100) } });
  execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', serverCore, String(server.pid)], { stdio: 'ignore' });
  await server.call('DEBUG', 'POPULATE', keys, 'key', '20');
  const port = String(server.port);
  const load = ['redis-benchmark', '-p', port, '-c', '8', '-P', '64', '-r', keys, '-l', '-q', '-t', 'get'];
  world.spawn('taskset', ['-c', otherCore, ...load], {});

  const runs: Record<'alone' | 'top' | 'monitor', Throughput[]> = { alone: [], top: [], monitor: [] };
  const firstScreens: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    runs.alone.push(await throughput(server, turnMs));
    const top = await startTop(world, server);
    firstScreens.push(top.firstScreenMs);
    runs.top.push(await throughput(server, turnMs));
    await top.stop();
    const monitor = world.spawn(
      'sh',
      ['-c', `exec taskset -c ${otherCore} redis-cli -p ${port} monitor >/dev/null`],
      {},
    );
    await eventually('MONITOR runs', async () => /flags=O/.test(String(await server.call('CLIENT', 'LIST'))));
    runs.monitor.push(await throughput(server, turnMs / 2));
    monitor.kill();
    await once(monitor, 'exit');
  }

  await connectMany(world, server, clients);
  const crowded = await startTop(world, server);
  const memory: string[] = [];
  const shares: number[] = [];
  // In pairs, because the machine's own speed changes by more than `top` costs.
  for (let round = 0; round < rounds; round += 1) {
    const underTop = await throughput(server, turnMs);
    memory.push(crowded.peakMebibytes().toFixed(0));
    crowded.pause();
    shares.push(underTop.perSecond / (await throughput(server, turnMs)).perSecond);
    crowded.resume();
  }
  await crowded.stop();
  const crowdedShare = median(shares);

  const alone = median(runs.alone.map(({ perSecond }) => perSecond));
  const row = (name: string, some: Throughput[]) => {
    const perSecond = median(some.map((each) => each.perSecond));
    return [
      name,
      perSecond.toFixed(0),
      (perSecond / alone).toFixed(3),
      median(some.map(({ busy }) => busy)).toFixed(2),
    ];
  };
  return [
    table([
      ['pipelined GET of a million keys', 'commands/s', 'kept', 'busy'],
      row('nothing watches', runs.alone),
      row('rediscue top (aim 0.97)', runs.top),
      row('redis-cli monitor', runs.monitor),
    ]),
    `first screen: ${median(firstScreens).toFixed(0)} ms (aim 2,000)`,
    `with ${clients} clients: kept ${crowdedShare.toFixed(3)}, first screen ${crowded.firstScreenMs.toFixed(0)} ms`,
    `peak memory of top with them, after each round: ${memory.join(', ')} MiB`,
  ].join('\n');
}

interface Throughput {
  perSecond: number;
  /** The server's part of its core. Far below 1, it wasn't saturated. */
  busy: number;
}

async function throughput(server: Server, ms: number): Promise<Throughput> {
  const read = async () => {
    const info = String(await server.call('INFO', 'all'));
    const field = (name: string) => Number(new RegExp(`^${name}(?::|:calls=)([\\d.]+)`, 'm').exec(info)?.[1] ?? 0);
    const cpu = field('used_cpu_user') + field('used_cpu_sys');
    return { calls: field('cmdstat_get'), cpu, seconds: field('server_time_usec') / 1e6 };
  };
  const before = await read();
  await sleep(ms);
  const after = await read();
  const seconds = after.seconds - before.seconds;
  return { perSecond: (after.calls - before.calls) / seconds, busy: (after.cpu - before.cpu) / seconds };
}

/** The live screen, on a terminal. */
async function startTop(world: World, { port }: Server) {
  const began = performance.now();
  const shown = Promise.withResolvers<number>();
  const command = `stty cols 80 rows 24; exec taskset -c ${otherCore} '${process.execPath}' '${program}' top redis://127.0.0.1:${port}`;
  const terminal = world.spawn('env', ['TERM=xterm', 'script', '--quiet', '--command', command, '/dev/null'], {
    cwd: world.folder,
    onOutput: (text) => text.includes('CALLS/S') && shown.resolve(performance.now() - began),
  });
  terminal.once('exit', () => shown.reject(new Error('top ended before its first screen')));
  const firstScreenMs = await shown.promise;
  const [pid = 0] = childrenOf(terminal.pid ?? 0);
  return {
    firstScreenMs,
    peakMebibytes: () => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024,
    // `script` stops itself when its child stops, and continues the child when it is continued.
    pause: () => process.kill(pid, 'SIGSTOP'),
    resume: () => terminal.kill('SIGCONT'),
    stop: async () => {
      process.kill(pid, 'SIGTERM');
      await once(terminal, 'exit');
    },
  };
}

/** Each has a name of its own. */
async function connectMany(world: World, { port }: Server, count: number): Promise<void> {
  const sockets: Socket[] = [];
  world.defer(() => {
    for (const socket of sockets) socket.destroy();
  });
  while (sockets.length < count) {
    const batch = Array.from({ length: Math.min(200, count - sockets.length) }, () => {
      const socket = connect(port, '127.0.0.1');
      socket.write(`CLIENT SETNAME app${sockets.push(socket).toString(36)}\r\n`);
      return once(socket, 'data');
    });
    await Promise.all(batch);
  }
}
