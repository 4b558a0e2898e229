import { setTimeout as sleep } from 'node:timers/promises';
import { within } from '../../src/common/within.ts';
import { writePatterns } from './app/keys.ts';
import type { AppProcess } from './app-process.ts';
import type { AppFaultKind, Fault } from './checker/history.ts';
import { now } from './history-file.ts';
import { type AppFault, type ServerFault, shortTrustMs } from './plan.ts';
import type { Servers } from './servers.ts';

/** A `lost-answer` waits this long for its write. If the app sends none, the fault counts as a `cut`. */
const writeMs = 5000;

/** Causes a fault, and ends it. */
export async function disturbApp({ kind, ms, write }: AppFault, app: AppProcess, servers: Servers): Promise<Fault> {
  const start = now();
  const ended = (as: AppFaultKind): Fault => ({ kind: as, app: app.name, start, end: now() });
  switch (kind) {
    case 'lost-answer': {
      const sent = new Promise<true>((resolve) => app.proxy.loseAnswerTo(writePatterns[write], () => resolve(true)));
      const wasSent = await within(writeMs, sent).catch(() => false);
      app.proxy.loseAnswerTo(null);
      // Redis needs a moment to execute the write.
      await sleep(20 + ms);
      app.proxy.cut();
      return wasSent ? { ...ended(kind), detail: write } : ended('cut');
    }
    case 'cut':
      app.proxy.cut();
      break;
    case 'cut-off':
      app.proxy.lead(null);
      await sleep(3 * shortTrustMs + ms);
      app.proxy.leadNew(servers.primary.port);
      break;
    case 'silence':
      app.proxy.hold();
      await sleep(ms);
      app.proxy.cut();
      break;
    case 'pause-app':
      app.signal('SIGSTOP');
      await sleep(ms);
      app.signal('SIGCONT');
      break;
    case 'kill-app':
      await app.kill();
      app.start();
  }
  return ended(kind);
}

/** Waits until the fault would lose no more than the checker expects. */
export async function prepare({ kind }: ServerFault, servers: Servers): Promise<void> {
  if (kind === 'kill-server') await servers.logComplete();
  if (kind === 'failover' || kind === 'lossy-failover') await servers.replicated();
}

/** Causes a fault, and ends it. Only a `lossy-failover` loses data, and only what was written during it. */
export async function disturbServer(
  { kind, ms, isCrash }: ServerFault,
  servers: Servers,
  apps: readonly AppProcess[],
): Promise<Fault> {
  const start = now();
  const { primary } = servers;
  const moveAddress = (): void => {
    for (const { proxy } of apps) proxy.leadNew(servers.primary.port);
  };
  switch (kind) {
    case 'kill-server':
      await primary.stop('SIGKILL');
      await sleep(ms);
      await servers.restart(primary);
      break;
    case 'pause-server':
      primary.freeze();
      await sleep(ms);
      primary.thaw();
      break;
    case 'full-memory':
      await primary.call('CONFIG', 'SET', 'maxmemory', '1');
      await sleep(ms);
      await primary.call('CONFIG', 'SET', 'maxmemory', '0');
      break;
    case 'failover':
      await primary.call('CLIENT', 'PAUSE', '600000', 'WRITE');
      await servers.replicated();
      await servers.promoteReplica();
      await servers.attachReplica();
      await primary.call('CLIENT', 'UNPAUSE');
      // Open connections stay with the old primary for a while, and get READONLY.
      moveAddress();
      await sleep(ms);
      for (const { proxy } of apps) proxy.cut();
      break;
    case 'lossy-failover':
      await servers.replicated();
      await servers.promoteReplica();
      // There are two primaries now, and an app that connects again reaches the new one.
      moveAddress();
      await sleep(ms);
      if (isCrash) await primary.stop('SIGKILL').then(() => servers.restart(primary));
      await servers.attachReplica();
      for (const { proxy } of apps) proxy.cut();
  }
  return { kind, app: null, start, end: now() };
}
