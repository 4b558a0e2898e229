import { tagForSlot } from '../../diagnose/sources/probes/wire/slots.ts';
import { ownSlots } from '../../diagnose/sources/probes/wire/write.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { parseClusterNodes, text } from '../../redis/index.ts';
import type { NodeStatus } from '../contract.ts';
import type { Trial } from './trial.ts';

/** A primary with its replicas. A stack that is no cluster has one shard. */
export interface Shard {
  primary: NodeStatus;
  replicas: readonly NodeStatus[];
  /** A key that contains this text in braces belongs to this shard. */
  tag: string;
}

/** Throws CheckFailed when some slots have no primary. */
export async function shardsOf(trial: Trial): Promise<[Shard, ...Shard[]]> {
  const primaries = trial.running.filter(({ role }) => role === 'primary');
  if (trial.stack.topology !== 'cluster') {
    const primary = primaries.find(({ port }) => port === trial.primary.port) ?? primaries[0];
    if (primary === undefined) throw new CheckFailed('there is no primary');
    return [{ primary, replicas: trial.replicas, tag: '' }];
  }
  // Nodes learn of a failover by gossip. Until then a replica may seem to have no primary, and would be missing here.
  return trial.until(
    async () => {
      const [first, ...others] = await Promise.all(primaries.map((primary) => shardOf(trial, primary)));
      const known = [first, ...others].flatMap((shard) => shard?.replicas ?? []);
      return first === undefined || known.length < trial.replicas.length ? null : [first, ...others];
    },
    () => (primaries.length === 0 ? 'there is no primary' : 'a replica has no primary'),
  );
}

async function shardOf(trial: Trial, primary: NodeStatus): Promise<Shard> {
  const app = await trial.enter(primary, 'app');
  const table = text(await app.call('CLUSTER', 'NODES')) ?? '';
  const nodes = parseClusterNodes(table) ?? [];
  const id = nodes.find(({ myself }) => myself)?.id;
  const [slots] = ownSlots(table);
  if (slots === undefined) throw new CheckFailed(`${primary.name} serves no keys`);
  const replicas = trial.replicas.filter(({ port }) =>
    nodes.some((node) => node.primaryId === id && node.port === port),
  );
  return { primary, replicas, tag: tagForSlot(slots.from, slots.to) };
}
