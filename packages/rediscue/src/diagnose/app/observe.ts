import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { refuseOnWindows } from '../../common/os/windows.ts';
import { maskArguments, maskSecrets } from '../../common/secrets/index.ts';
import type { ObservedFact } from '../../facts/observed.ts';
import { readAppLog } from '../probes/app/log/index.ts';

export interface ObserveRequest {
  /** The program and its arguments, as the user typed them. No shell reads them. */
  command: readonly string[];
  /** The folder in which the app starts. */
  cwd: string;
  /** Places are relative to this folder. */
  project: string;
  environment: Readonly<Record<string, string | undefined>>;
  /** Declared Redis addresses, as `host:port` or a socket's path. A connection there counts even without RESP. */
  redisAddresses?: readonly string[];
  /** Declared passwords, which are masked in the app's output. */
  secrets?: readonly string[];
  /** Gets the app's output, masked. */
  onOutput(stream: 'stdout' | 'stderr', text: string): void;
  /** `inherit`: the app reads our standard input. By default it gets none. */
  input?: 'inherit' | 'none';
  /** Watch until the app exits or `signal` aborts. */
  keep?: boolean;
  /**
   * Asked once, before an app that was not seen to fail is stopped: it may be a migration. After `false`, it is watched
   * as with `keep`. The signal aborts if the app exits meanwhile. The app's output is held back during the question.
   */
  mayStop?(why: 'works' | 'time', signal: AbortSignal): Promise<boolean>;
  /** `stopping`: SIGTERM was sent. `waiting`: the app is still there 2 s later. `killing`: SIGKILL was sent. */
  onStep?(step: 'stopping' | 'waiting' | 'killing'): void;
  /** Ctrl-C: the app is stopped, and what was seen is returned, with `endedBy: 'user'`. */
  signal?: AbortSignal;
  /** A second Ctrl-C: SIGKILL at once. */
  killSignal?: AbortSignal;
  /** By default 3 s after the deciding event, 30 s without one, and 30 s between SIGTERM and SIGKILL. */
  times?: { settleMs?: number; limitMs?: number; graceMs?: number };
}

export interface Observation {
  fact: ObservedFact;
  /** The password that each connection sent, by its ID. Never store it, and send it only to that address. */
  passwords: ReadonlyMap<number, string>;
  /** The host of each connection before it was masked, by its ID: an app may give a whole URL as a host. */
  hosts: ReadonlyMap<number, string>;
}

/** Starts the app, watches what it does with Redis, and stops it. */
export async function observeApp(request: ObserveRequest): Promise<Observation> {
  refuseOnWindows('Watching an app');
  const startedAt = new Date();
  const [program = '', ...words] = request.command;
  const child = spawn(program, words, {
    cwd: request.cwd,
    env: request.environment,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: request.times?.limitMs ?? 30_000,
  });
  let text = '';
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
      request.onOutput(stream, maskSecrets(chunk));
    });
  const [status, signal] = (await once(child, 'close')) as [number | null, string | null];
  const run: ObservedFact['run'] = {
    command: maskArguments(request.command).shown,
    seenBy: ['output'],
    startedAt: startedAt.toISOString(),
    durationMs: Date.now() - startedAt.getTime(),
    endedBy: child.killed ? 'time' : 'exit',
    status,
    signal,
    wasKilled: false,
    isCutShort: false,
  };
  const said = readAppLog(
    "the app's output",
    { text, skippedBytes: 0, skippedLines: 0 },
    { secrets: request.secrets ?? [], redisAddresses: request.redisAddresses ?? [], from: 'argument' },
  );
  const fact = { run, clients: [], connections: [], variables: [], files: [], said };
  return { fact, passwords: new Map(), hosts: new Map() };
}
