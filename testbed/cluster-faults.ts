import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from './eventually.ts';
import { type Namespace, namespace } from './network.ts';
import type { Server } from './server.ts';
import { startCluster } from './topology.ts';
import type { World } from './world.ts';

export const nodeId = async (node: Server): Promise<string> => String(await node.call('CLUSTER', 'MYID'));

/** Waits until CLUSTER NODES of each of these nodes has this text. */
export async function allList(nodes: readonly Server[], text: string): Promise<void> {
  for (const node of nodes)
    await eventually(`port ${node.port} lists ${text}`, async () =>
      String(await node.call('CLUSTER', 'NODES')).includes(text),
    );
}

export interface SeparateCluster {
  /** Three primaries, then their replicas. */
  nodes: [Server, Server, Server, Server, Server, Server];
  network: Namespace;
  password: string;
  /** It works inside the network. */
  target: string;
}

/** A cluster in a network of its own, whose addresses and firewall a test may change. */
export async function startSeparateCluster(world: World, more: Record<string, string> = {}): Promise<SeparateCluster> {
  const [network, password] = [namespace(world), world.secret()];
  const config = { bind: '0.0.0.0', requirepass: password, masterauth: password, appendonly: 'yes', ...more };
  const options = { host: network.inside, through: network.exec, login: { password }, config };
  const { nodes, target } = await startCluster(world, { replicas: 1, ...options });
  return {
    nodes: nodes as SeparateCluster['nodes'],
    network,
    password,
    target: target.replace('//', `//:${password}@`),
  };
}

/** Gives each node the address of a machine: 192.0.2.1 for 1. */
export async function placeNodes({ nodes, network }: SeparateCluster, machines: readonly number[]): Promise<void> {
  for (const machine of new Set(machines)) network.run('ip', 'addr', 'add', `192.0.2.${machine}/32`, 'dev', 'lo');
  for (const [index, node] of nodes.entries())
    await node.call('CONFIG', 'SET', 'cluster-announce-ip', `192.0.2.${machines[index]}`);
  for (const [index, node] of nodes.entries()) await allList(nodes, `192.0.2.${machines[index]}:${node.port}`);
}

/** Drops packets to a port. The result opens it again. */
export function blockPort({ network }: SeparateCluster, port: number): () => void {
  const rule = ['INPUT', '-p', 'tcp', '--dport', String(port), '-j', 'DROP'];
  network.run('iptables', '-A', ...rule);
  return () => void network.run('iptables', '-D', ...rule);
}

const nodesFile = ({ folder }: Server): string => join(folder, 'data', 'nodes.conf');

/** Restarts all nodes, which remember each other at an address that leads nowhere. */
export async function changeAddresses({ nodes }: SeparateCluster): Promise<void> {
  await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
  for (const file of nodes.map(nodesFile))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll('127.0.0.1:', '198.51.100.1:'));
  await Promise.all(nodes.map((node) => node.start()));
}

/** Restarts a node without its data and its ID. */
export async function replaceNode(node: Server): Promise<void> {
  await node.stop('SIGKILL');
  for (const name of ['nodes.conf', 'appendonlydir', 'dump.rdb'])
    rmSync(join(node.folder, 'data', name), { recursive: true, force: true });
  await node.start();
}
