import { Random } from '../../../rediscue/test/stack/soak/random.ts';
import { type Write, writePatterns } from './app/keys.ts';
import { type AppFaultKind, appFaultKinds, type ServerFaultKind, serverFaultKinds } from './checker/history.ts';

/** The `trustMemory` of two apps, which each `cut-off` outlasts. The others have to learn of logouts by themselves. */
export const shortTrustMs = 400;

export const apps = [
  { name: 'node-redis', client: 'node-redis', isShared: true, trustMs: shortTrustMs },
  { name: 'node-redis-plain', client: 'node-redis', isShared: false, trustMs: 30_000 },
  { name: 'ioredis', client: 'ioredis', isShared: true, trustMs: 30_000 },
  { name: 'ioredis-plain', client: 'ioredis', isShared: false, trustMs: shortTrustMs },
] as const;

export interface AppFault {
  kind: AppFaultKind;
  app: string;
  ms: number;
  /** The write whose answer a `lost-answer` loses. */
  write: Write;
}

export interface ServerFault {
  kind: ServerFaultKind;
  ms: number;
  /** In a `lossy-failover`, the old primary is killed. Otherwise it runs on, and becomes a replica. */
  isCrash: boolean;
}

/** Faults that happen at the same time, and the calm after them. */
export interface PlanStep {
  server: ServerFault | null;
  apps: AppFault[];
  calmMs: number;
}

/** Starting a process takes much processor time, and lost answers find the most. */
const appWeights: Record<AppFaultKind, number> = {
  'lost-answer': 12,
  cut: 3,
  'cut-off': 3,
  silence: 2,
  'pause-app': 4,
  'kill-app': 1,
};
const weightedAppKinds = appFaultKinds.flatMap((kind) => Array<AppFaultKind>(appWeights[kind]).fill(kind));

/** A block has several kinds of writes, so it gets more of the lost answers. */
const blockWrites: Write[] = ['state', 'lock', 'session'];

/** The same seed gives the same plan. Its first six steps have every kind of fault. */
export function planFaults(seed: number, count: number): PlanStep[] {
  const random = new Random(seed);
  const shuffled = <T>(all: readonly T[]): T[] =>
    all
      .map((one) => ({ one, rank: random.next() }))
      .sort((first, second) => first.rank - second.rank)
      .map(({ one }) => one);
  // Some outlast the TTL of the locks and the deadline of `protect`, and a few the 2 s that blocks wait for an answer.
  const duration = (): number => {
    if (random.chance(0.04)) return 2300;
    return Math.round(random.chance(0.25) ? random.between(400, 800) : random.between(0, 300));
  };
  const [firstOfServer, firstOfApps] = [shuffled(serverFaultKinds), shuffled(appFaultKinds)];
  const steps: PlanStep[] = [];
  for (let left = count; left > 0;) {
    const kind =
      firstOfServer.pop() ?? (firstOfApps.length === 0 && random.chance(0.6) ? random.pick(serverFaultKinds) : null);
    const server = kind && { kind, ms: duration(), isCrash: random.chance(0.5) };
    if (server) left -= 1;
    const wanted = firstOfApps.length > 0 ? 1 : random.pick(server ? [0, 1, 2] : [2, 3]);
    const ofApps = shuffled(apps)
      .slice(0, Math.min(wanted, left))
      .map(({ name }) => ({
        kind: firstOfApps.pop() ?? random.pick(weightedAppKinds),
        app: name,
        ms: duration(),
        write: random.pick(random.chance(0.3) ? blockWrites : (Object.keys(writePatterns) as Write[])),
      }));
    left -= ofApps.length;
    steps.push({ server, apps: ofApps, calmMs: Math.round(random.chance(0.25) ? 900 : random.between(0, 300)) });
  }
  return steps;
}
