// What a program costs a server, and its other clients.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Client } from '../testbed/index.ts';

export interface Cost {
  wallMs: number;
  cpuMs: number;
  p99Ms: number;
}

export async function costOf([command = '', ...args]: readonly string[], port: number, cwd?: string): Promise<Cost> {
  const client = await Client.open({ host: '127.0.0.1', port });
  const before = await busyMs(client);
  const started = performance.now();
  const child = spawn(command, args, { stdio: 'ignore', cwd });
  const ended = once(child, 'exit');
  const waits: number[] = [];
  while (child.exitCode === null) {
    const asked = performance.now();
    await client.call('GET', 'nothing');
    waits.push(performance.now() - asked);
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  await ended;
  const wallMs = performance.now() - started;
  if (child.exitCode !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${child.exitCode}`);
  const cpuMs = (await busyMs(client)) - before;
  client.close();
  return { wallMs, cpuMs, p99Ms: waits.toSorted((a, b) => a - b)[Math.floor(waits.length * 0.99)] ?? Number.NaN };
}

async function busyMs(client: Client): Promise<number> {
  const [user, system] = [
    await client.info('used_cpu_user_main_thread'),
    await client.info('used_cpu_sys_main_thread'),
  ];
  return 1000 * (Number(user) + Number(system));
}
