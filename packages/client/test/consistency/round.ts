import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, startProxy, World } from '../../../../testbed/index.ts';
import { AppProcess } from './app-process.ts';
import type { Fault, History, StoredSessions } from './checker/history.ts';
import { notWorking } from './checker/index.ts';
import { disturbApp, disturbServer, prepare } from './faults.ts';
import { now } from './history-file.ts';
import { apps as appSettings, type PlanStep } from './plan.ts';
import { Servers } from './servers.ts';

export interface RoundSettings {
  /** The library's main file. */
  library: string;
  seed: number;
  plan: readonly PlanStep[];
  /** RESP3 in node-redis, and auto-pipelining in ioredis. */
  isVariant: boolean;
}

/** Starts servers and apps, causes the faults of the plan, and returns what happened. Throws if an app crashes. */
export async function runRound({ library, seed, plan, isVariant }: RoundSettings): Promise<History> {
  await using world = new World();
  const servers = await Servers.start(world);
  const names = appSettings.map(({ name }) => name);
  const apps: AppProcess[] = [];
  for (const [index, one] of appSettings.entries()) {
    const settings = { ...one, names, library, isVariant, seed: (seed * names.length + index) * 100 };
    apps.push(new AppProcess(world, await startProxy(world, servers.primary.port), settings));
  }
  for (const app of apps) app.start();
  await allWorking(apps);

  const faults: Fault[] = [];
  const storedSessions: StoredSessions[] = [];
  for (const step of plan) {
    if (step.server) await prepare(step.server, servers);
    storedSessions.push(await servers.sessions());
    const running = [
      ...(step.server ? [disturbServer(step.server, servers, apps)] : []),
      ...step.apps.map((fault) =>
        disturbApp(fault, apps.find(({ name }) => name === fault.app) as AppProcess, servers),
      ),
    ];
    // If one fails, the others must not start a process after the round has ended.
    await Promise.allSettled(running);
    faults.push(...(await Promise.all(running)));
    storedSessions.push(await servers.sessions());
    await sleep(step.calmMs);
  }

  // The checker reports an app that doesn't recover, with its last errors.
  await allWorking(apps).catch(() => undefined);
  for (const app of apps) await app.kill();
  storedSessions.push(await servers.sessions());
  const recorded = apps.map((app) => app.recorded());
  return {
    operations: recorded.flatMap(({ operations }) => operations).sort((one, other) => one.start - other.start),
    lockSamples: recorded.flatMap(({ lockSamples }) => lockSamples).sort((one, other) => one.at - other.at),
    faults: faults.sort((one, other) => one.start - other.start),
    storedSessions,
    final: await servers.finalData(),
  };
}

/** Waits until each client and block of each app has had a success. */
async function allWorking(apps: readonly AppProcess[]): Promise<void> {
  const since = now();
  const crashOf = (): string | null => apps.find(({ crash }) => crash !== null)?.crash ?? null;
  await eventually(
    'all apps work',
    () => {
      const missing = apps.flatMap((app) =>
        notWorking(app.recorded().operations, app.name, since).map((kind) => `${kind} of ${app.name}`),
      );
      if (missing.length > 0 && crashOf() === null) throw new Error(`no success yet: ${missing.join(', ')}`);
      return true;
    },
    { everyMs: 100 },
  );
  const crash = crashOf();
  if (crash !== null) throw new Error(crash);
}
