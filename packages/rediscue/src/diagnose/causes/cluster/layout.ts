import { isOwnMachine } from '../../../common/own-machine.ts';
import type { EndpointView, TargetView } from '../define.ts';
import { hostOf } from '../live/index.ts';
import { type ClusterNode, clusterViews, isManaged, isNodeGone } from './nodes.ts';

export interface PlacedNode extends ClusterNode {
  /** Its IP address. Containers with addresses of their own count as machines. */
  machine: string;
}

export interface Layout {
  at: EndpointView;
  nodes: PlacedNode[];
  /** Primaries with slots: only they vote. */
  voters: PlacedNode[];
  /** A cluster for development, or one behind a single address. */
  isOnOneMachine: boolean;
}

/** Where the nodes run. Null if a provider places them and fails over, or if the cluster isn't whole. */
export function layoutOf(target: TargetView): Layout | null {
  const [first] = clusterViews(target);
  if (first === undefined || isManaged(first.at) || first.view.state !== 'ok') return null;
  const { at, view } = first;
  const listed = view.nodes.filter(({ flags }) => !flags.includes('handshake') && !flags.includes('noaddr'));
  if (listed.some((node) => isNodeGone(node, first))) return null;
  const nodes = listed.map((node) => {
    const host = node.host || hostOf(at);
    return { ...node, machine: isOwnMachine(host) ? 'localhost' : host };
  });
  // A node's own line may have an address that it no longer uses.
  const others = nodes.filter(({ myself }) => !myself);
  const isOnOneMachine =
    new Set(nodes.map(({ machine }) => machine)).size === 1 || others.some(({ machine }) => machine === 'localhost');
  return { at, nodes, voters: nodes.filter(({ slots }) => slots > 0), isOnOneMachine };
}

export const replicasIn = ({ nodes }: Layout, { id }: PlacedNode): PlacedNode[] =>
  nodes.filter(({ primaryId }) => primaryId === id);
