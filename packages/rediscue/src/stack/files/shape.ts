import type { StackSettings } from '../../config/schema/index.ts';
import type { Stack } from '../stack.ts';

/** The members of a stack, before they have ports. */
export interface Shape extends Pick<Stack, 'topology' | 'host' | 'tls' | 'quorum' | 'primaries'> {
  /** Of each primary. */
  replicas: number;
  sentinels: number;
  /** Of the first node, when the user chose one or the stack exists. */
  port: number | undefined;
}

const usualReplicas = { standalone: 0, replicated: 2, cluster: 1 };

/** The settings. Missing ones are taken from the existing stack, or else from the defaults. */
export function shapeOf(settings: StackSettings, existing: Stack | null): Shape {
  const topology = settings.topology ?? existing?.topology ?? 'replicated';
  const known = existing?.topology === topology ? existing : null;
  const primaries = settings.primaries ?? known?.primaries ?? (topology === 'cluster' ? 3 : 1);
  const sentinels = settings.sentinels ?? known?.sentinels.length ?? (topology === 'replicated' ? 3 : 0);
  return {
    topology,
    primaries,
    replicas:
      settings.replicas ?? (known === null ? usualReplicas[topology] : known.nodes.length / known.primaries - 1),
    sentinels,
    quorum: settings.quorum ?? (sentinels === 0 ? 0 : Math.floor(sentinels / 2) + 1),
    host: settings.host ?? known?.host ?? '127.0.0.1',
    tls: settings.tls ?? known?.tls ?? false,
    port: settings.port ?? known?.nodes[0]?.port,
  };
}
