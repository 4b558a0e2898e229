import { expect, test } from 'vitest';
import { profiles } from '../profiles.ts';
import { type ClusterAction, type ClusterEntry, type ClusterNodeView, decideCluster } from './cluster.ts';

const entry = (number: number, more: Partial<ClusterEntry> = {}): ClusterEntry => ({
  id: `id-${number}`,
  port: 7000 + number,
  role: 'primary',
  primaryId: null,
  slots: 0,
  ...more,
});
const share = [5461, 5462, 5461];
/** Three primaries with one replica each. */
const whole = [
  ...share.map((slots, index) => entry(index + 1, { slots })),
  ...share.map((_, index) => entry(index + 4, { role: 'replica', primaryId: `id-${index + 1}` })),
];

function node(number: number, entries: readonly ClusterEntry[], more: Partial<ClusterNodeView> = {}): ClusterNodeView {
  const self = entries.find(({ id }) => id === `id-${number}`) ?? entry(number);
  const replication =
    self.role === 'replica'
      ? { role: 'replica' as const, history: [], offset: 100, of: 0, isLinked: true, isCopying: false }
      : { role: 'primary' as const, history: [], offset: 0, goodReplicas: 0 };
  return {
    name: `node-${number}`,
    port: 7000 + number,
    process: 'running',
    stoppedMs: 0,
    silentMs: 0,
    answerMs: 1,
    state: 'ready',
    replication,
    hasData: self.role === 'replica',
    isWhole: true,
    heldOffset: 0,
    waitMs: 0,
    isReachable: null,
    isOutdated: false,
    deaths: 0,
    table: { self, others: entries.filter((each) => each !== self), isServing: true },
    saved: null,
    ...more,
  };
}
const unlinked = (offset: number) => ({
  role: 'replica' as const,
  history: [],
  offset,
  of: 0,
  isLinked: false,
  isCopying: false,
});
const silent: Partial<ClusterNodeView> = { state: 'silent', silentMs: 100, table: null, replication: null };
const ended: Partial<ClusterNodeView> = {
  process: 'ended',
  hasData: true,
  state: 'silent',
  table: null,
  replication: null,
};
const nodes = (entries: readonly ClusterEntry[], changed: Record<number, Partial<ClusterNodeView>> = {}) =>
  [1, 2, 3, 4, 5, 6].map((number) => node(number, entries, changed[number]));
const decide = (view: ClusterNodeView[]) =>
  decideCluster({ profile: profiles.balanced, primaries: 3, nodes: view }).map(describeAction);
const describeAction = (action: ClusterAction): string => {
  const { why, ...rest } = { why: '', ...action };
  return Object.values(rest).filter(Boolean).join(' ');
};
/** The first node lost its files while all were stopped. */
function renamed(entries: readonly ClusterEntry[]): ClusterNodeView[] {
  const known = entries.map((each) => (each.id === 'id-1' ? { ...each, port: 0 } : each));
  return nodes(known, { 1: { table: { self: entry(1, { id: 'id-new' }), others: known, isServing: false } } });
}
const alone = (entries: readonly ClusterEntry[]) =>
  nodes(entries).map((each) => ({ ...each, table: each.table && { ...each.table, others: [] } }));

test.each<[string, ClusterNodeView[], string[]]>([
  ['all servers are healthy', nodes(whole), []],
  [
    'nothing runs: all at once',
    nodes([], Object.fromEntries([1, 2, 3, 4, 5, 6].map((number) => [number, ended]))),
    [1, 2, 3, 4, 5, 6].map((number) => `start node-${number}`),
  ],
  [
    'no node knows another one: each gets its own epoch first',
    alone([]),
    [
      ...[1, 2, 3, 4, 5, 6].map((number) => `rank node-${number} ${number}`),
      ...[2, 3, 4, 5, 6].map((number) => `meet node-1 ${7000 + number}`),
    ],
  ],
  [
    'all know a node that gave up its side of the introduction',
    nodes([...whole.slice(0, 5), entry(6)], { 6: { table: { self: entry(6), others: [], isServing: false } } }),
    ['meet node-6 7001'],
  ],
  [
    'all know all: the first three serve',
    nodes([1, 2, 3, 4, 5, 6].map((number) => entry(number))),
    ['serve node-1 5460', 'serve node-2 5461 10922', 'serve node-3 10923 16383'],
  ],
  [
    'killed after the first: the others serve',
    nodes([entry(1, { slots: 5461 }), ...[2, 3, 4, 5, 6].map((number) => entry(number))]),
    ['serve node-2 5461 10922', 'serve node-3 10923 16383'],
  ],
  [
    'all slots are served: the rest follow one each',
    nodes([...whole.slice(0, 3), entry(4), entry(5), entry(6)]),
    ['replicate node-4 id-1', 'replicate node-5 id-2', 'replicate node-6 id-3'],
  ],
  [
    'a primary has exited: its replica takes over, and only then it starts',
    nodes(whole, { 2: ended }),
    ['take-over node-5'],
  ],
  [
    'a primary has exited, and its replica has not answered yet',
    nodes(whole, { 2: ended, 5: { state: 'silent', table: null, replication: null } }),
    [],
  ],
  [
    'a primary and its replica have exited: both start',
    nodes(whole, { 2: ended, 5: ended }),
    ['start node-2', 'start node-5'],
  ],
  [
    'a primary without its data never starts over a replica that holds them',
    nodes(whole).map((each, index) => ({ ...each, ...ended, saved: each.table, hasData: index !== 0 })),
    [2, 3, 4, 5, 6].map((number) => `start node-${number}`),
  ],
  [
    'a primary has exited, and its replica has copied nothing since its start',
    nodes(whole, { 2: ended, 5: { replication: unlinked(1) } }),
    ['start node-2'],
  ],
  [
    'the same, and the primary has lost its data',
    nodes(whole, { 2: { ...ended, hasData: false }, 5: { replication: unlinked(1) } }),
    ['take-over node-5'],
  ],
  [
    'the same, but only its replica, which has not answered yet, knows that it follows it',
    nodes(
      whole.map((each) => (each.id === 'id-5' ? entry(5) : each)),
      {
        2: { ...ended, hasData: false },
        5: { ...silent, saved: { self: whole[4] ?? entry(5), others: [], isServing: false } },
      },
    ),
    [],
  ],
  [
    'the same, and the primary keeps crashing',
    nodes(whole, { 2: { ...ended, deaths: 3 }, 5: { replication: unlinked(1) } }),
    ['take-over node-5'],
  ],
  [
    'the same, and the replica holds nothing',
    nodes(whole, { 2: { ...ended, deaths: 3 }, 5: { hasData: false, replication: unlinked(1) } }),
    ['start node-2'],
  ],
  [
    'a primary without keys has exited: its replica has a copy of that',
    nodes(whole, { 2: ended, 5: { hasData: false, replication: unlinked(15) } }),
    ['take-over node-5'],
  ],
  ['a replica has ended', nodes(whole, { 5: ended }), ['start node-5']],
  [
    'a primary is frozen: it is fenced first',
    nodes(whole, { 1: { process: 'stopped', stoppedMs: 1000 } }),
    ['kill node-1'],
  ],
  [
    'a primary is frozen and no replica could take over: it is resumed',
    nodes(whole, { 1: { process: 'stopped', stoppedMs: 5000 }, 4: ended }),
    ['wake node-1', 'start node-4'],
  ],
  [
    'a node has lost its files: it gets no slots, and follows',
    nodes([...whole.slice(0, 5), entry(6)]),
    ['replicate node-6 id-3'],
  ],
  [
    'a primary without keys lost its files, and came back under a new name: its replica serves',
    renamed(whole),
    ['take-over node-4'],
  ],
  [
    'the same without a replica: its slots are free again',
    renamed(whole.map((each) => (each.id === 'id-4' ? { ...each, primaryId: 'id-2' } : each))),
    [1, 2, 3, 4, 5, 6].map((number) => `forget node-${number} id-1`),
  ],
  [
    'the same, but it still has its data, and the replica has none: there is no failover',
    renamed(whole).map((each, index) => ({ ...each, hasData: index === 0 || (index !== 3 && each.hasData) })),
    [],
  ],
  [
    'it is known under its old name still: that is forgotten',
    nodes([...whole, entry(6, { id: 'id-0' })]),
    [1, 2, 3, 4, 5, 6].map((number) => `forget node-${number} id-0`),
  ],
  [
    'its old name has no address any more: that is forgotten too, before anybody counts replicas',
    nodes([...whole.slice(0, 5), entry(6), entry(0, { port: 0, role: 'replica', primaryId: 'id-3' })]),
    [1, 2, 3, 4, 5, 6].map((number) => `forget node-${number} id-0`),
  ],
  ['somebody else added a node', nodes([...whole, entry(9)]), []],
  [
    'a primary has no replica and another has two: one goes over',
    nodes([...whole.slice(0, 5), entry(6, { role: 'replica', primaryId: 'id-1' })]),
    ['replicate node-6 id-3'],
  ],
  [
    'old settings: a replica first',
    nodes(whole, { 1: { isOutdated: true }, 6: { isOutdated: true } }),
    ['restart node-6'],
  ],
  ['old settings of a primary: it is relieved first', nodes(whole, { 1: { isOutdated: true } }), ['relieve node-4']],
])('%s', (_, view, expected) => {
  expect(decide(view)).toEqual(expected);
});
