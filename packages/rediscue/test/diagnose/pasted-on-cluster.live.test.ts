import { test } from 'vitest';
import {
  allList,
  nodeId,
  placeNodes,
  type SeparateCluster,
  startSeparateCluster,
} from '../../../../testbed/cluster-faults.ts';
import { can, eventually, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { slotOf } from '../../src/redis/replies/slot.ts';
import { rediscue, runCommand } from '../run.ts';

interface Case {
  name: string;
  cause: string;
  /** A part of the commands. */
  prints: string;
  disturb: (cluster: SeparateCluster) => Promise<unknown>;
}

/** The slot of the tag {b}, on the first primary. */
const slotOfB = '3300';
const keys = Array.from({ length: 600 }, (_, index) => `${['{b}', '{c}', 'key'][index % 3]}:${index}`);
// redis-cli connects again for each redirection, and hundreds of them take too long on a busy machine.
keys.sort((one, other) => slotOf(one) - slotOf(other));

const cases: Case[] = [
  {
    name: 'a primary is dead',
    cause: 'slots-uncovered',
    prints: 'FAILOVER FORCE',
    disturb: ({ nodes: [a] }) => a.stop('SIGKILL'),
  },
  {
    name: 'two primaries are dead',
    cause: 'slots-uncovered',
    prints: 'FAILOVER TAKEOVER',
    disturb: ({ nodes: [a, b] }) => Promise.all([a.stop('SIGKILL'), b.stop('SIGKILL')]),
  },
  {
    name: 'an owner was forgotten',
    cause: 'slots-uncovered',
    prints: 'MEET',
    disturb: async ({ nodes: [a, b, c, , e, f] }) => {
      for (const node of [b, c, e, f]) await node.call('CLUSTER', 'FORGET', await nodeId(a));
    },
  },
  {
    name: 'a node gave a slot away, and kept its keys',
    cause: 'slots-disputed',
    prints: 'SETSLOT',
    disturb: async ({ nodes: [a, b] }) => {
      await a.call('CLUSTER', 'DELSLOTS', slotOfB);
      await a.call('CLUSTER', 'SETSLOT', slotOfB, 'NODE', await nodeId(b));
    },
  },
  {
    name: 'a wrong bus port is announced',
    cause: 'bus-unreachable',
    prints: 'cluster-announce-bus-port',
    disturb: ({ nodes: [a] }) => a.call('CONFIG', 'SET', 'cluster-announce-bus-port', '9'),
  },
  {
    name: 'a wrong address is announced',
    cause: 'bus-unreachable',
    prints: 'cluster-announce-ip',
    disturb: async (cluster) => {
      await placeNodes(cluster, [1, 1, 1, 1, 1, 1]);
      cluster.target = cluster.target.replaceAll('127.0.0.1', '192.0.2.1');
      await cluster.nodes[0].call('CONFIG', 'SET', 'cluster-announce-ip', '192.0.2.9');
      await allList(cluster.nodes, '192.0.2.9');
    },
  },
  {
    name: 'a replica runs beside its primary',
    cause: 'shard-on-one-machine',
    prints: 'REPLICATE',
    disturb: (cluster) => placeNodes(cluster, [1, 2, 3, 2, 1, 3]),
  },
];

test.skipIf(!can('namespaces')).concurrent.for(cases)(
  'the printed commands work, and keep all keys: $name',
  async ({ cause, prints, disturb }, { annotate, expect }) => {
    await using world = new World();
    const cluster = await startSeparateCluster(world, { 'cluster-replica-no-failover': 'yes' });
    const { nodes, network, password } = cluster;
    const through = [...network.exec, 'unshare', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const options = { through, environment: { DOCKER_HOST: 'unix:///nonexistent', REDISCLI_AUTH: password } };
    const paste = (lines: string[]) => rediscue(world, [], { ...options, program: ['sh', '-ec', lines.join('\n')] });
    const onKeys = (command: string) =>
      paste([`printf '${command}\\n' ${keys.join(' ')} | timeout 10 redis-cli -c -p ${nodes[2].port}`]);
    const countKeys = async () => (await onKeys('GET %s')).stdout.match(/^kept$/gm)?.length;
    const finding = async () => {
      const { stdout } = await runCommand(world, ['diagnose', cluster.target, '--json', '--budget', '20s'], options);
      return (JSON.parse(stdout) as Report).rootCauses.find(({ code }) => code === `cluster/${cause}`);
    };
    await onKeys('SET %s kept');
    await eventually('the replicas have all keys', async () => {
      const sizes = await Promise.all(nodes.slice(3).map((node) => node.call('DBSIZE')));
      return sizes.reduce((sum: number, size) => sum + Number(size), 0) === keys.length;
    });

    await disturb(cluster);
    const { commands } = await eventually(`a fix has ${prints}`, async () =>
      (await finding())?.remedies.find((remedy) => remedy.commands.join().includes(prints)),
    );
    const { status, stdout, stderr } = await paste(commands);
    await annotate([...commands, stdout.slice(0, 300), stderr].join('\n'));
    expect([status, /ERR.*/.exec(stdout + stderr)?.[0]]).toEqual([0, undefined]);
    // Less than the minute after which a forgotten node returns by itself.
    await expect.poll(finding, { timeout: 40_000 }).toBeUndefined();
    await expect.poll(countKeys, { timeout: 30_000, interval: 500 }).toBe(keys.length);
  },
);
