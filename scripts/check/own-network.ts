// A diagnosis looks for servers on its machine. With a network for each worker, it meets none of other tests, and no
// test can reach anything outside.

import { spawnSync } from 'node:child_process';
import { getServers } from 'node:dns';
import { isIPv4 } from 'node:net';
import { join } from 'node:path';
import { ForksPoolWorker, type PoolRunnerInitializer } from 'vitest/node';

const script = join(import.meta.dirname, 'own-network.sh');
const [nameServer = ''] = getServers();

class OwnNetworkWorker extends ForksPoolWorker {
  /** Vitest has no option for the program that it forks. */
  override start(): Promise<void> {
    const [node, options] = [process.execPath, this.execArgv];
    [process.execPath, this.execArgv] = [script, [nameServer, node, ...options]];
    try {
      return super.start();
    } finally {
      [process.execPath, this.execArgv] = [node, options];
    }
  }
}

/** Null where the machine doesn't allow it: it needs Linux, root and iproute2. */
export function findOwnNetworkPool(): PoolRunnerInitializer | null {
  if (!isIPv4(nameServer) || spawnSync(script, [nameServer, 'true'], { stdio: 'ignore' }).status !== 0) return null;
  // For `onMachineNetwork` of the testbed.
  process.env.MACHINE_NETWORK ??= `/proc/${process.pid}/ns/net`;
  return { name: 'own-network', createPoolWorker: (options) => new OwnNetworkWorker(options) };
}
