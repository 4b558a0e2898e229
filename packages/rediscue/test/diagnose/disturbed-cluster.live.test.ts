// More of them: CLUSTER_DISTURBANCES=50 CLUSTER_SEED=100 npx vitest run disturbed-cluster
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import {
  blockPort,
  changeAddresses,
  nodeId,
  replaceNode,
  type SeparateCluster,
  startSeparateCluster,
} from '../../../../testbed/cluster-faults.ts';
import { can, type Server, seeded, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue } from '../run.ts';

interface Scene {
  cluster: SeparateCluster;
  primary: Server;
  replica: Server;
  /** Another primary. */
  other: Server;
  /** One of `primary`. */
  slot: string;
}
type Disturbance = (scene: Scene) => unknown;

const setSlot = async (on: Server, slot: string, how: string, node: Server) =>
  on.call('CLUSTER', 'SETSLOT', slot, how, await nodeId(node));
const kill = (...nodes: Server[]) => Promise.all(nodes.map((node) => node.stop('SIGKILL')));
const freeze = (...nodes: Server[]) => nodes.map(({ child }) => child?.kill('SIGSTOP'));
const blockBus = (cluster: SeparateCluster, nodes: Server[]) =>
  nodes.map(({ port }) => blockPort(cluster, port + 10_000));

/** At least one of the causes has to be found, and no other. */
type Case = [name: string, causes: string[], disturb: Disturbance];

const disturbances: Case[] = [
  [
    'a slot is given away on its owner only',
    ['cluster/slots-disputed'],
    ({ primary, other, slot }) => setSlot(primary, slot, 'NODE', other),
  ],
  [
    'a primary has another password',
    ['auth/password-wrong'],
    ({ primary }) => primary.call('CONFIG', 'SET', 'requirepass', 'another-one'),
  ],
  ['two primaries are frozen', ['cluster/slots-uncovered'], ({ primary, other }) => freeze(primary, other)],
  [
    'a slot is taken without asking',
    ['cluster/slots-disputed'],
    ({ other, slot }) => setSlot(other, slot, 'NODE', other),
  ],
  [
    'a slot is migrating',
    ['cluster/slot-open'],
    ({ primary, other, slot }) => setSlot(primary, slot, 'MIGRATING', other),
  ],
  [
    'a slot is importing',
    ['cluster/slot-open'],
    ({ primary, other, slot }) => setSlot(other, slot, 'IMPORTING', primary),
  ],
  [
    'an owner drops a slot',
    ['cluster/slots-uncovered'],
    ({ primary, slot }) => primary.call('CLUSTER', 'DELSLOTS', slot),
  ],
  [
    'a primary forgets another',
    ['cluster/slots-uncovered'],
    async ({ primary, other }) => other.call('CLUSTER', 'FORGET', await nodeId(primary)),
  ],
  ['a primary is reset', ['cluster/slots-uncovered'], ({ primary }) => primary.call('CLUSTER', 'RESET', 'SOFT')],
  [
    'a replica is reset',
    ['cluster/slots-uncovered', 'cluster/no-replica'],
    ({ replica }) => replica.call('CLUSTER', 'RESET', 'SOFT'),
  ],
  ['a primary is replaced', ['cluster/slots-uncovered'], ({ primary }) => replaceNode(primary)],
  ['a replica is replaced', ['cluster/node-failed', 'cluster/no-replica'], ({ replica }) => replaceNode(replica)],
  ['a primary dies', ['cluster/node-failed'], ({ primary }) => kill(primary)],
  ['a shard dies', ['cluster/slots-uncovered'], ({ primary, replica }) => kill(primary, replica)],
  ['two primaries die', ['cluster/slots-uncovered'], ({ primary, other }) => kill(primary, other)],
  ['a replica is frozen', ['cluster/node-failed'], ({ replica }) => freeze(replica)],
  ['one bus port is blocked', ['cluster/bus-unreachable'], ({ cluster, primary }) => blockBus(cluster, [primary])],
  ['all bus ports are blocked', ['cluster/bus-unreachable'], ({ cluster }) => blockBus(cluster, cluster.nodes)],
  [
    "a primary's port is blocked",
    ['cluster/unreachable-announcement'],
    ({ cluster, primary }) => blockPort(cluster, primary.port),
  ],
  [
    "a replica's port is blocked",
    ['cluster/unreachable-announcement'],
    ({ cluster, replica }) => blockPort(cluster, replica.port),
  ],
  // From one node, a node at an unknown address can't be told from a dead one.
  ['all addresses change', ['cluster/slots-uncovered'], ({ cluster }) => changeAddresses(cluster)],
  [
    'a wrong address is announced',
    ['cluster/slots-uncovered', 'cluster/node-failed'],
    ({ primary }) => primary.call('CONFIG', 'SET', 'cluster-announce-ip', '192.0.2.9'),
  ],
  [
    'a wrong port is announced',
    ['cluster/unreachable-announcement'],
    ({ primary }) => primary.call('CONFIG', 'SET', 'cluster-announce-port', '9'),
  ],
  [
    'a primary takes no more clients',
    ['network/connection-limit', 'harm/ongoing'],
    ({ primary }) => primary.call('CONFIG', 'SET', 'maxclients', '1'),
  ],
  ['a replica takes over without a vote', [], ({ replica }) => replica.call('CLUSTER', 'FAILOVER', 'TAKEOVER')],
];

/** All keys stay usable, so a warning is enough. */
const harmless = ['a slot is migrating', 'a slot is importing', "a replica's port is blocked"];

const firstSeed = Number(process.env.CLUSTER_SEED ?? 0);
const cases = Array.from({ length: Number(process.env.CLUSTER_DISTURBANCES ?? 2) }, (_, index) => {
  const seed = firstSeed + index;
  const [name, causes, disturb] = disturbances[seed % disturbances.length] as Case;
  return { seed, name, causes, disturb };
});

/** Three node timeouts: what heals by itself has healed. */
const settleMs = 6000;

/** It hangs at a node that doesn't answer. */
function passesCheck({ network, password }: SeparateCluster, address: string): Promise<boolean> {
  const [command = '', ...words] = [...network.exec, 'redis-cli', '--cluster', 'check', address];
  const options = { timeout: 4000, env: { ...process.env, REDISCLI_AUTH: password } };
  return new Promise((resolve) => execFile(command, words, options, (error) => resolve(error === null)));
}

test.skipIf(!can('firewall')).concurrent.for(cases)(
  "no bare tick while Redis's own check fails: $name (seed $seed)",
  async ({ seed, name, causes, disturb }, { annotate, skip }) => {
    await using world = new World();
    const [cluster, random] = [await startSeparateCluster(world), seeded(seed + 1)];
    const node = (index: number) => cluster.nodes[index] as Server;
    const shard = random(3);
    const [primary, replica, other] = [node(shard), node(shard + 3), node((shard + 1) % 3)];
    // The user names only a node that nothing was done to.
    const address = `127.0.0.1:${node(((shard + 2) % 3) + 3 * random(2)).port}`;
    const target = `${random(2) === 0 ? 'cluster' : 'redis'}://:${cluster.password}@${address}`;
    // Another process table: only what the nodes answer counts.
    const through = [...cluster.network.exec, 'unshare', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const diagnose = async (): Promise<Report> => {
      const options = { through, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
      return JSON.parse((await rediscue(world, ['diagnose', target, '--json', '--budget', '20s'], options)).stdout);
    };
    const before = new Set((await diagnose()).rootCauses.map(({ code }) => code));

    await disturb({ cluster, primary, replica, other, slot: String(shard * 5462 + random(5000)) });
    await sleep(settleMs);
    const passed = await passesCheck(cluster, address);
    const { status, rootCauses } = await diagnose();
    const found = rootCauses.filter(({ code, severity }) => severity !== 'info' && !before.has(code));
    const told = found.map(({ code, summary, remedies }) => `${code}: ${summary} ${remedies[0]?.title}`);
    await annotate(`${target.split(':')[0]}: ${status}\n${told.join('\n')}`);
    expect(found.map(({ code }) => code).filter((code) => !causes.includes(code))).toEqual([]);
    skip(passed || (await passesCheck(cluster, address)), "Redis's own check passes");
    expect(told).not.toEqual([]);
    if (!harmless.includes(name)) expect(status).not.toBe('healthy');
  },
);
