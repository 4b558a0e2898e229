import type { Deployment } from '../deployment.ts';

export interface Member {
  name: string;
  host: string;
  port: number;
}

export const membersOf = ({
  hosts,
  primaries,
  replicas,
  sentinels,
}: Deployment): Record<'nodes' | 'sentinels', Member[]> => ({
  nodes: members('node', primaries * (1 + replicas), hosts, 6379),
  sentinels: members('sentinel', sentinels, hosts, 26_379),
});

/** Members are distributed over the machines in turn. On the same machine they have different ports. */
function members(kind: string, count: number, hosts: readonly string[], port: number): Member[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `${kind}-${index + 1}`,
    host: hosts[index % hosts.length] as string,
    port: port + Math.floor(index / hosts.length),
  }));
}
