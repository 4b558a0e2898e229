import { expect, test } from 'vitest';
import { listFromSlots } from '../../../redis/cluster-members.ts';
import { endpointAt } from '../../../redis/target/index.ts';
import { clusterGroups } from './cluster-groups.ts';

const entry = endpointAt('192.0.2.1', 6379);
const node = (host: string | null, port = 6379, id = `${host}`) => [host, port, id];
type Ranges = { from: number; to: number; nodes: ReturnType<typeof node>[] }[];
function groupsOf(ranges: Ranges) {
  const reply = ranges.map(({ from, to, nodes }) => [from, to, ...nodes]);
  return clusterGroups(listFromSlots(reply, entry).members ?? []);
}
const rolesOf = (ranges: Ranges) =>
  groupsOf(ranges).groups.map(({ candidates, slots }) => [
    candidates.map(({ endpoint, role }) => `${role} ${endpoint.subject}`),
    slots,
  ]);

test('replicas come first, and a primary without a host is the one that was asked', () => {
  const ranges = [
    { from: 0, to: 99, nodes: [node(null), node('192.0.2.4')] },
    { from: 100, to: 16_383, nodes: [node('192.0.2.2')] },
  ];
  expect(rolesOf(ranges)).toEqual([
    [['replica 192.0.2.4:6379', 'primary 192.0.2.1:6379'], [[0, 99]]],
    [['primary 192.0.2.2:6379'], [[100, 16_383]]],
  ]);
  expect(groupsOf(ranges).lost).toBeNull();
});

test('slots of a node without an address are lost, unless a replica has them', () => {
  const ranges = [
    { from: 0, to: 5460, nodes: [node('192.0.2.2')] },
    { from: 5461, to: 10_922, nodes: [node(null, 0)] },
    { from: 10_923, to: 16_382, nodes: [node(null, 0, 'other'), node('192.0.2.5')] },
  ];
  expect(rolesOf(ranges).map(([names]) => names)).toEqual([['primary 192.0.2.2:6379'], ['replica 192.0.2.5:6379']]);
  expect(groupsOf(ranges).lost).toEqual({
    count: 5463,
    what: 'slots 5461-10922 (5,462 of 16,384)',
    why: 'belong to a node without an address, and 1 more have no node',
  });
});

test('slots that were never assigned', () => {
  expect(groupsOf([{ from: 0, to: 16_381, nodes: [node(null)] }]).lost).toEqual({
    count: 2,
    what: '2 slots',
    why: 'have no node',
  });
});
