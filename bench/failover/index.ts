// How long clients cannot write when the primary goes, and what they lose: stock Redis with Sentinel beside `rediscue
// up`. npm run bench -- failover [--runs 20] [--subject stock,fast] [--fault kill,cut] [--record FILE]
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { can, capabilities } from '../../testbed/index.ts';
import { faults } from './faults.ts';
import { subjects } from './subjects/index.ts';
import { failoverTable } from './table.ts';
import type { Trial } from './trial.ts';

interface Settings {
  runs: number;
  /** Names with commas between them. Empty: all. */
  subject: string;
  fault: string;
  /** A file. Empty: none. */
  record: string;
}

export async function failover({ runs, subject: some, fault: few, record }: Settings): Promise<string> {
  if (!can('firewall')) return `not measured: ${capabilities.firewall.how}`;
  const trials: Trial[] = [];
  // Results of several runs add up in one file.
  if (existsSync(record))
    for (const line of readFileSync(record, 'utf8').trim().split('\n')) trials.push(JSON.parse(line) as Trial);
  for (const fault of chosen(few, faults))
    for (const subject of chosen(some, subjects))
      for await (const line of inside([subject, fault, String(runs)])) {
        trials.push(JSON.parse(line) as Trial);
        if (record !== '') appendFileSync(record, `${line}\n`);
      }
  return failoverTable(trials);
}

const chosen = (names: string, known: object): string[] => (names === '' ? Object.keys(known) : names.split(','));

/** In their own namespace, the trials can cut the network. */
async function* inside(args: readonly string[]): AsyncGenerator<string> {
  const command = [process.execPath, join(import.meta.dirname, 'inside.ts'), ...args];
  const child = spawn('unshare', ['--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...command], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  yield* createInterface(child.stdout);
  const status = await ended;
  if (status !== 0) throw new Error(`the trials of ${args.join(' ')} ended with ${status}`);
}
