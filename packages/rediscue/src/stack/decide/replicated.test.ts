import { expect, test } from 'vitest';
import { profiles } from '../profiles.ts';
import { decideReplicated } from './replicated.ts';
import type { Action, Leader, NodeView, Replication, SentinelView, View } from './view.ts';

const ids = ['a'.repeat(40)];
const primary = (more: Partial<Replication> = {}): Replication =>
  ({ role: 'primary', history: ids, offset: 100, goodReplicas: 2, ...more }) as Replication;
const replica = (more: Partial<Replication> = {}): Replication =>
  ({ role: 'replica', history: ids, offset: 100, of: 6379, isLinked: true, isCopying: false, ...more }) as Replication;

const node = (number: number, replication: Replication | null, more: Partial<NodeView> = {}): NodeView => ({
  name: `node-${number}`,
  port: 6378 + number,
  process: 'running',
  stoppedMs: 0,
  silentMs: 0,
  answerMs: 0,
  state: replication === null ? 'silent' : 'ready',
  replication,
  hasData: true,
  isWhole: true,
  heldOffset: 0,
  waitMs: 0,
  isOutdated: false,
  isReachable: null,
  deaths: 0,
  ...more,
});
const ended = (number: number, more: Partial<NodeView> = {}) => node(number, null, { process: 'ended', ...more });
const sentinel = (number: number, said: Partial<SentinelView['answer']> = {}): SentinelView => {
  const answer = { port: 6379, epoch: 1, isFailingOver: false, isInDoubt: false, others: 2, ...said };
  return {
    name: `sentinel-${number}`,
    port: 26378 + number,
    process: 'running',
    stoppedMs: 0,
    silentMs: 0,
    waitMs: 0,
    isOutdated: false,
    hasAnswered: true,
    answer,
    decided: answer,
  };
};
const leader: Leader = { name: 'node-1', epoch: 1, history: ids };
const allSentinels = [1, 2, 3].map((number) => sentinel(number));
const decide = (nodes: NodeView[], more: Partial<View> = {}): string[] =>
  decideReplicated({ profile: profiles.balanced, leader, nodes, sentinels: allSentinels, ...more }).map(describeAction);

/** Writes an action as text: `promote node-2`, `start node-1 as a replica of node-2`. */
function describeAction(action: Action): string {
  const parts: string[] = [action.do];
  if ('member' in action) parts.push(action.member);
  if ('node' in action) parts.push(action.node);
  if ('to' in action) parts.push(...action.to);
  if (action.do === 'start' && action.of !== null) parts.push(`as a replica of ${action.of}`);
  if (action.do === 'follow') parts.push(`to ${action.leader}`);
  return parts.join(' ');
}

test.each<[string, NodeView[], Partial<View>, string[]]>([
  ['all servers are healthy', [node(1, primary()), node(2, replica()), node(3, replica())], {}, []],
  ['nothing runs: the primary first', [ended(1), ended(2), ended(3)], { sentinels: [] }, ['start node-1']],
  [
    'the primary answers: now the others',
    [node(1, primary()), ended(2), ended(3)],
    {},
    ['start node-2 as a replica of node-1', 'start node-3 as a replica of node-1'],
  ],
  [
    'the primary loads its data: replicas may load theirs',
    [node(1, null, { state: 'loading' }), ended(2)],
    { sentinels: [] },
    ['start node-2 as a replica of node-1'],
  ],
  ['the primary has not answered yet: nobody else starts', [node(1, null), ended(2)], {}, []],
  [
    'the primary has exited: the replica with the newest data takes over',
    [ended(1), node(2, replica({ offset: 90 })), node(3, replica())],
    {},
    ['promote node-3'],
  ],
  [
    'a replica that is being filled holds no data',
    [ended(1), node(2, replica({ isCopying: true })), node(3, replica({ offset: 5 }))],
    {},
    ['promote node-3'],
  ],
  [
    'a replica with other data cannot take over',
    [ended(1), node(2, replica({ history: ['b'.repeat(40)] }))],
    {},
    ['start node-1'],
  ],
  ['a replica has not answered yet: wait for it', [ended(1), node(2, null)], {}, []],
  [
    'the primary is frozen, and a replica can take over: it is killed first',
    [node(1, primary(), { process: 'stopped', stoppedMs: 1000 }), node(2, replica())],
    {},
    ['kill node-1'],
  ],
  [
    'the primary is frozen, and no replica can take over: it is resumed',
    [node(1, primary(), { process: 'stopped', stoppedMs: 4001 })],
    {},
    ['wake node-1'],
  ],
  ['the primary answers nobody', [node(1, primary(), { silentMs: 2400 }), node(2, replica())], {}, ['kill node-1']],
  [
    'the whole machine is slow: the primary is no worse than others',
    [node(1, primary(), { silentMs: 2400 }), node(2, replica(), { answerMs: 200 })],
    {},
    [],
  ],
  ['the primary is slow, not dead', [node(1, primary(), { silentMs: 2000 }), node(2, replica())], {}, []],
  ['who ends again and again waits', [node(1, primary()), ended(2, { waitMs: 300, deaths: 4 })], {}, []],
  ['a second primary is demoted', [node(1, primary()), node(2, primary())], {}, ['follow node-2 to node-1']],
  [
    'the leader follows still, and another one takes writes: that one is demoted first',
    [node(1, replica({ of: 6380 })), node(2, primary())],
    {},
    ['follow node-2 to node-1'],
  ],
  [
    'the chosen primary is still a replica, and no node accepts writes',
    [node(1, replica({ of: 6380 })), ended(2, { waitMs: 1 })],
    {},
    ['promote node-1'],
  ],
  ['the leader loads its data still', [node(1, replica(), { state: 'loading' }), ended(2, { waitMs: 1 })], {}, []],
  [
    'a replica follows another server',
    [node(1, primary()), node(2, replica({ of: 6381 })), node(3, replica())],
    {},
    ['follow node-2 to node-1'],
  ],
  [
    'old settings: one replica at a time',
    [
      node(1, primary(), { isOutdated: true }),
      node(2, replica(), { isOutdated: true }),
      node(3, replica(), { isOutdated: true }),
    ],
    {},
    ['restart node-2'],
  ],
  [
    'old settings, but a replica is not back yet',
    [node(1, primary()), node(2, replica({ isLinked: false })), node(3, replica(), { isOutdated: true })],
    {},
    [],
  ],
  [
    'only the primary has old settings: it is replaced first',
    [node(1, primary(), { isOutdated: true }), node(2, replica())],
    {},
    ['hand-over'],
  ],
  [
    'old settings of a single server',
    [node(1, primary(), { isOutdated: true })],
    { sentinels: [] },
    ['restart node-1'],
  ],
])('%s', (_, nodes, more, expected) => {
  expect(decide(nodes, more)).toEqual(expected);
});

test('an empty node never becomes the primary while others have data', () => {
  expect(decide([ended(1, { hasData: false }), ended(2), ended(3)])).toEqual(['accept node-2']);
  expect(decide([ended(1, { hasData: false }), node(2, replica({ history: ['b'.repeat(40)] }))])).toEqual([
    'accept node-2',
  ]);
  expect(
    decide([ended(1, { hasData: false }), ended(2, { hasData: false })]),
    'no node has data: it is a new stack',
  ).toEqual(['start node-1']);
});

test('a replica that has copied nothing since its start does not take over at once, whatever its files have', () => {
  const view = { leader: { ...leader, history: [] } };
  expect(decide([ended(1), node(2, replica({ offset: 1, isLinked: false }))], view)).toEqual(['start node-1']);
  expect(decide([ended(1), node(2, replica({ offset: 2, isLinked: false }))], view)).toEqual(['promote node-2']);
  const others = [
    node(2, replica({ offset: 1, isLinked: false }), { hasData: false }),
    node(3, replica({ offset: 1, isLinked: false })),
  ];
  expect(decide([ended(1, { deaths: 3 }), ...others], view)).toEqual(['accept node-3']);
});

test('a node that can no longer start with its files is replaced by one with data', () => {
  expect(decide([ended(1, { deaths: 2 }), ended(2)])).toEqual(['start node-1']);
  expect(decide([ended(1, { deaths: 3 }), ended(2)])).toEqual(['accept node-2']);
});

test('Sentinels that choose another primary are right when ours cannot be reached; it is fenced then', () => {
  const nodes = (isReachable: boolean | null) => [
    node(1, primary(), { isReachable }),
    node(2, primary()),
    node(3, replica()),
  ];
  const failingOver = [sentinel(1, { isFailingOver: true }), sentinel(2), sentinel(3)];
  const decided = [sentinel(1, { port: 6380, epoch: 2 }), sentinel(2), sentinel(3)];
  for (const sentinels of [failingOver, decided]) {
    expect(decide(nodes(null), { sentinels })).toEqual(['connect node-1']);
    expect(decide(nodes(false), { sentinels })).toEqual(['accept node-2']);
  }
  // The Sentinels were late. A newer decision overrides theirs, and they are informed.
  expect(decide(nodes(true), { sentinels: failingOver })[0]).toBe('follow node-2 to node-1');
  expect(decide(nodes(true), { sentinels: decided })).toEqual(['accept node-1']);
  const undone = decide(nodes(true), { sentinels: decided, leader: { ...leader, epoch: 3 } });
  expect([undone[0], undone.at(-1)]).toEqual(['follow node-2 to node-1', 'announce sentinel-1 sentinel-2 sentinel-3']);
  const [first, second] = decide(nodes(false), { leader: { ...leader, name: 'node-2', epoch: 2 } });
  expect([first, second]).toEqual(['follow node-1 to node-2', 'follow node-3 to node-2']);
});

test("when the replicas already follow the Sentinels' choice, that is the primary", () => {
  const nodes = (others: Partial<Replication>) => [
    node(1, primary(), { isReachable: true }),
    node(2, replica({ of: 6381, ...others })),
    node(3, primary()),
  ];
  const sentinels = allSentinels.map((_, index) => sentinel(index + 1, { port: 6381, epoch: 2 }));
  expect(decide(nodes({}), { sentinels })).toEqual(['accept node-3']);
  expect(decide(nodes({ isLinked: false }), { sentinels })).toEqual(['accept node-1']);
  expect(
    decide([node(1, primary(), { isReachable: true }), node(2, null), node(3, primary())], { sentinels }),
    'the replicas have not answered yet',
  ).toEqual([]);
  const silent = allSentinels.map((each) => ({ ...each, hasAnswered: false, answer: null }));
  expect(decide(nodes({ of: 6379 }), { sentinels: silent }), 'they may have chosen it').toEqual([]);
  expect(decide(nodes({ of: 6379 }), { sentinels: silent.map((each) => ({ ...each, silentMs: 1000 })) })).toEqual([
    'follow node-3 to node-1',
  ]);
});

test('decisions of the Sentinels while no supervisor ran are in their files', () => {
  const decided = { port: 6380, epoch: 2 };
  const off = allSentinels.map((each): SentinelView => ({ ...each, process: 'ended', answer: null, decided }));
  expect(decide([ended(1), ended(2), ended(3)], { sentinels: off })).toEqual(['accept node-2']);
  expect(
    decide([ended(1), ended(2), ended(3)], { sentinels: off, leader: { ...leader, epoch: 2 } }),
    'ours is as new',
  ).toEqual(['start node-1']);
  const silent = allSentinels.map((each) => ({ ...each, hasAnswered: false, answer: null }));
  expect(
    decide([ended(1), node(2, primary()), node(3, replica())], { sentinels: silent }),
    'they may be choosing',
  ).toEqual([]);
  const ignorant = allSentinels.map((each) => ({ ...each, answer: null, decided: null }));
  expect(decide([ended(1), node(2, replica())], { sentinels: ignorant }), 'who knows no primary chooses none').toEqual([
    'promote node-2',
  ]);
});

test('a primary that cannot be reached over the network is replaced before the Sentinels have elected', () => {
  const nodes = (isReachable: boolean | null) => [
    node(1, primary(), { isReachable }),
    node(2, replica({ offset: 90 })),
    node(3, replica()),
  ];
  const sentinels = [sentinel(1, { isInDoubt: true }), sentinel(2), sentinel(3)];
  expect(decide(nodes(null), { sentinels })).toEqual(['connect node-1']);
  expect(decide(nodes(true), { sentinels }), 'it was cut off itself, or starved').toEqual([]);
  expect(decide(nodes(false), { sentinels })).toEqual(['accept node-3']);
});

test('a primary that does not answer is not defended against Sentinels, even if its port accepts connections', () => {
  const nodes = [node(1, primary(), { isReachable: true, silentMs: 1000 }), node(2, primary())];
  expect(decide(nodes, { sentinels: [sentinel(1, { port: 6380, epoch: 2 })] })).toEqual(['accept node-2']);
});

test('two replicas that follow each other are no stack without a primary for long', () => {
  expect(
    decide([ended(1), node(2, replica({ of: 6381 })), node(3, replica({ of: 6380 }))], {
      leader: { ...leader, name: 'node-2' },
    }),
  ).toContain('promote node-2');
});

test('Sentinels that are behind, or do not know each other, are informed', () => {
  const nodes = [node(1, primary()), node(2, replica()), node(3, replica())];
  expect(
    decide(nodes, { sentinels: [sentinel(1, { port: 6381, epoch: 0 }), sentinel(2, { others: 0 }), sentinel(3)] }),
  ).toEqual(['announce sentinel-1 sentinel-2']);
});

test("without a known primary: the running primary, the Sentinels' choice, or the first node", () => {
  expect(decide([ended(1), node(2, primary())], { leader: null })).toEqual(['accept node-2']);
  expect(
    decide([ended(1), ended(2), ended(3)], { leader: null, sentinels: [sentinel(1, { port: 6381, epoch: 7 })] }),
  ).toEqual(['accept node-3']);
  expect(decide([ended(1), ended(2)], { leader: null, sentinels: [] })).toEqual(['accept node-1']);
  expect(decide([node(1, null), node(2, replica())], { leader: null }), 'a silent one may be the primary').toEqual([]);
});

test('if the primary is cut off, a replica that the Sentinels have just promoted wins over one with less data', () => {
  const [former, current, next] = ['a', 'b', 'c'].map((letter) => letter.repeat(40)) as [string, string, string];
  const history = [current, former];
  const beside = (third: Replication) =>
    decide(
      [
        node(1, primary({ history }), { isReachable: false }),
        node(2, replica({ history, offset: 80 })),
        node(3, third),
      ],
      { leader: { ...leader, history }, sentinels: [sentinel(1, { isInDoubt: true }), sentinel(2), sentinel(3)] },
    );
  expect(beside(primary({ history: [next, current] }))).toEqual(['accept node-3']);
  expect(beside(primary({ history: [former], offset: 500 }))).toEqual(['accept node-2']);
});
