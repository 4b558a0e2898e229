import { readFileSync } from 'node:fs';
import { enter } from '../../stack/acceptance/session.ts';
import { shardsOf } from '../../stack/acceptance/shards.ts';
import { type RunningStack, Trial } from '../../stack/acceptance/trial.ts';
import type { NodeStatus } from '../../stack/contract.ts';
import { layout } from '../../stack/layout.ts';
import { appsOfStack } from './apps/of-stack.ts';
import type { DrillGroup } from './measure.ts';
import type { DrillServer } from './server-writer.ts';

/** The nodes of a stack that have the data of this primary. */
export async function groupOfStack(running: RunningStack, oldPrimary: NodeStatus): Promise<DrillGroup> {
  const { stack, folder, secrets } = running;
  const trial = new Trial(running);
  const shards = await shardsOf(trial).finally(() => trial.end());
  const { primary, replicas, tag } = shards.find((shard) => shard.primary.name === oldPrimary.name) ?? shards[0];
  return {
    tag,
    servers: [primary, ...replicas].map((node) => drillServerOf(running, node)),
    apps: appsOfStack({ stack, folder, password: secrets.app, tag }),
  };
}

/** `from`: the address of this machine that its connections come from. */
export function drillServerOf(
  { stack, folder, secrets }: RunningStack,
  { name, host, port }: NodeStatus,
  from?: string,
): DrillServer {
  const authority = stack.tls ? readFileSync(layout(folder).certificates.authority) : null;
  return { name, open: (signal) => enter({ host, port }, authority, 'app', secrets.app, signal, from) };
}
