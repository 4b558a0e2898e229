import type { Reply } from '../resp.ts';
import { clipped, list, number, portOf } from './shape.ts';

interface SlotRange {
  /** Both ends belong to it. */
  from: number;
  to: number;
  /** The primary first, then its replicas. A null host is the one that was asked. */
  nodes: { host: string | null; port: number; id?: string }[];
}

/** CLUSTER SLOTS, which every version with clusters has. Undefined when the reply is no such list. */
export function parseClusterSlots(reply: Reply): SlotRange[] | undefined {
  const ranges = list(reply);
  if (ranges === undefined) return undefined;
  const found: SlotRange[] = [];
  for (const range of ranges.slice(0, 16_384)) {
    const [first, last, ...nodes] = list(range) ?? [];
    const [from, to] = [number(first), number(last)];
    if (from === undefined || to === undefined) continue;
    found.push({ from, to, nodes: nodes.slice(0, 100).flatMap((node) => parseNode(node) ?? []) });
  }
  return found.length > 0 || ranges.length === 0 ? found : undefined;
}

function parseNode(reply: Reply): SlotRange['nodes'][number] | undefined {
  const [host, number, listedId] = list(reply) ?? [];
  const port = portOf(number);
  const name = clipped(host, 256);
  const id = clipped(listedId, 64);
  return port === undefined
    ? undefined
    : { host: name === undefined || name === '' || name === '?' ? null : name, port, ...(id && { id }) };
}
