import { seeded } from '../../../../testbed/index.ts';

/** Each fault with the side that it is on. The last four are healthy. */
export const sides = {
  'blocked-loop': 'app',
  'full-pool': 'app',
  'holds-one-connection': 'path',
  'holds-all-connections': 'path',
  'lost-packets': 'path',
  'slow-script': 'server',
  'paused-process': 'server',
  'waiting-worker': null,
  subscriber: null,
  'far-server': null,
  'busy-cores': null,
} as const;
export type Fault = keyof typeof sides;

export interface Scene {
  fault: Fault;
  client: 'node' | 'python' | 'php';
  /** `found`: the app already runs, and a plain `diagnose` has to find it. */
  how: 'watched' | 'pid' | 'found';
  hasTls: boolean;
  /** Many requests share one connection, as with the clients of .NET and Java. */
  isShared: boolean;
  limitMs: number;
}

const faults = Object.keys(sides) as Fault[];

export function draw(seed: number, isHealthy: boolean): Scene {
  const next = seeded(Math.imul(seed, 0x9e3779b1));
  const pick = <T>(all: readonly T[]): T => all[next(1000) % all.length] as T;
  const side = isHealthy ? null : pick(['app', 'path', 'server']);
  const fault = pick(faults.filter((each) => sides[each] === side));
  // PHP waits for each reply, and has no pool.
  const clients = { 'blocked-loop': ['node', 'python'], 'full-pool': ['python'] } as const;
  const client = pick(clients[fault as keyof typeof clients] ?? (['node', 'python', 'php'] as const));
  return {
    fault,
    client,
    how: pick(['watched', 'pid', 'found']),
    hasTls: next(3) === 0,
    isShared: client === 'node' && next(2) === 0,
    limitMs: pick([200, 300, 400, 500, 1000, 2000]),
  };
}

/** How long each fault lasts, and the time from one to the next. */
export function timesOf({ limitMs }: Scene): { faultMs: number; periodMs: number } {
  const faultMs = Math.round(limitMs * 1.3) + 250;
  return { faultMs, periodMs: faultMs + 1200 };
}
