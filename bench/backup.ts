// What a backup costs its machine, compared with common alternatives and with the transfer alone.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findProgram } from '../packages/rediscue/src/common/os/find-program.ts';
import { World } from '../testbed/index.ts';
import { filledServer } from './data-set.ts';
import { installed } from './installed.ts';
import { median, table } from './measure.ts';

const keys = 1_000_000;
const names = {
  gzip: 'redis-cli --rdb f && gzip f',
  transfer: 'redis-cli --rdb - >/dev/null',
  zstd: 'redis-cli --rdb - | zstd -1 >f',
  receive: 'Node.js, only receiving',
  rediscue: 'rediscue backup create',
} as const;
type Name = keyof typeof names;

interface Cost {
  wallMs: number;
  /** Processor time of the command and all of its children. */
  cpuMs: number;
  /** Peak memory of the command itself. */
  peakMib: number;
  /** Size of the files that it left in its folder. */
  mebibytes: number;
}

/** All in turn: A B C A B C … */
export async function backup(runs: number): Promise<string> {
  await using world = new World('rediscue-bench-');
  const port = await filledServer(world, keys);
  const output = join(world.folder, 'output');
  const commands: Record<Name, string[]> = {
    gzip: ['sh', '-c', `redis-cli -p ${port} --rdb ${output}/f && gzip ${output}/f`],
    transfer: ['sh', '-c', `exec redis-cli -p ${port} --rdb - >/dev/null`],
    zstd: ['sh', '-c', `redis-cli -p ${port} --rdb - | zstd -1 >${output}/f`],
    receive: [process.execPath, join(import.meta.dirname, 'peers/receive.mjs'), String(port)],
    rediscue: [process.execPath, installed(world), 'backup', 'create', `redis://127.0.0.1:${port}`, '--store', output],
  };
  const hasZstd = (await findProgram('zstd')) !== null;
  const all = (Object.keys(names) as Name[]).filter((name) => hasZstd || name !== 'zstd');
  const costs: Record<Name, Cost[]> = { gzip: [], transfer: [], zstd: [], receive: [], rediscue: [] };
  for (let run = 0; run < runs; run += 1)
    for (const name of all) costs[name].push(await costOf(commands[name], output));
  const of = (name: Name, what: keyof Cost) => median(costs[name].map((cost) => cost[what]));
  const share = (peer: Name, what: keyof Cost) => (of('rediscue', what) / of(peer, what)).toFixed(2);
  return [
    table([
      [`medians of ${runs}`, 'wall, s', 'processor time, s', 'peak, MiB', 'size, MiB'],
      ...all.map((name) => [
        names[name],
        (of(name, 'wallMs') / 1000).toFixed(1),
        (of(name, 'cpuMs') / 1000).toFixed(1),
        of(name, 'peakMib').toFixed(0),
        of(name, 'mebibytes').toFixed(1),
      ]),
    ]),
    `to the file and gzip: wall ${share('gzip', 'wallMs')} (at most 0.36), processor time ` +
      `${share('gzip', 'cpuMs')} (0.33), size ${share('gzip', 'mebibytes')} (1.00)`,
    `to the transfer alone: wall ${share('transfer', 'wallMs')} (at most 1.05); to Node.js that only receives: ` +
      `${share('receive', 'wallMs')}; memory: at most 130 MiB`,
    ...(hasZstd ? [`to the transfer through zstd: wall ${share('zstd', 'wallMs')}`] : []),
  ].join('\n');
}

async function costOf([command = '', ...args]: readonly string[], output: string): Promise<Cost> {
  mkdirSync(output);
  const before = childrenMs();
  const started = performance.now();
  const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  let errors = '';
  child.stderr.on('data', (text) => {
    errors += text;
  });
  const ended = once(child, 'close').then(() => performance.now() - started);
  let peakMib = 0;
  while (child.exitCode === null && child.signalCode === null) {
    peakMib = Math.max(peakMib, peakOf(child.pid));
    await sleep(20);
  }
  const wallMs = await ended;
  if (child.exitCode !== 0)
    throw new Error(`${command} ${args.join(' ')} ended with ${child.exitCode ?? child.signalCode}: ${errors}`);
  const files = readdirSync(output, { recursive: true }).map((name) => statSync(join(output, String(name))));
  const mebibytes = files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0) / 1024 / 1024;
  rmSync(output, { recursive: true });
  return { wallMs, cpuMs: childrenMs() - before, peakMib, mebibytes };
}

/**
 * Processor time of all children that have exited, and of theirs. Source: proc(5), fields 16 and 17 of `stat`, in
 * hundredths of a second.
 */
function childrenMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return 10 * (Number(fields[13]) + Number(fields[14]));
}

/** 0 after it has exited. */
function peakOf(pid: number | undefined): number {
  try {
    return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;
  } catch {
    return 0;
  }
}
