import { expect, test } from 'vitest';
import { listCluster, listFromNodes } from './cluster-members.ts';
import { RedisError, type Reply } from './resp.ts';
import { endpointAt } from './target/index.ts';

const asked = endpointAt('cache.example', 7000);
const line = (id: number, node: string) => `${String(id).padStart(40, '0')} ${node} - 0 0 1 connected\n`;
const refusal = new RedisError("NOPERM this user has no permissions to run the 'cluster|nodes' command");
const listWith = (replies: Record<string, Reply>) => listCluster(async ([, name = '']) => replies[name] ?? null, asked);

test('nodes without a host, without an address, suspected, and in a handshake', () => {
  const nodes = [':7000 myself,master', ':0 master,noaddr', '192.0.2.3:7000 master,fail?', '192.0.2.4:7000 handshake'];
  expect(listFromNodes(nodes.map((node, id) => line(id, node)).join(''), asked).members).toMatchObject([
    { endpoint: { subject: asked.subject }, isAsked: true, isDown: false },
    { endpoint: null, isDown: true },
    { endpoint: { announcedBy: asked.subject }, isDown: true },
  ]);
});

test.each([
  [1000, null],
  [1001, 'over-limit'],
])('of %i nodes, it leaves out %s', (length, leftOut) => {
  const reply = Array.from({ length }, (_, id) => line(id, `192.0.2.1:${id + 1} master`)).join('');
  expect(listFromNodes(reply, asked).leftOut).toBe(leftOut);
});

test.each([
  ['proxy', new RedisError("ERR unknown command 'CLUSTER'")],
  ['refused', refusal],
  ['no-answer', null],
])('%s is no empty list', async (state, reply) => {
  expect(await listWith({ NODES: reply, SLOTS: reply })).toEqual({ state });
});

test('without CLUSTER NODES, CLUSTER SLOTS lists each node once', async () => {
  const shard = [
    ['192.0.2.1', 7000, 'a'],
    ['192.0.2.2', 7000, 'b'],
  ];
  const ranges = [
    [0, 5],
    [9, 9],
  ];
  expect(await listWith({ NODES: refusal, SLOTS: ranges.map((each) => [...each, ...shard]), MYID: 'b' })).toMatchObject(
    {
      leftOut: 'idle',
      members: [
        { id: 'a', ranges, isAsked: false },
        { id: 'b', ranges: [], primaryId: 'a', isAsked: true },
      ],
    },
  );
});
