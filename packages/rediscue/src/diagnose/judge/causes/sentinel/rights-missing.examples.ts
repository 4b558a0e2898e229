import type { FactData } from '../../../../facts/index.ts';
import type { Examples } from '../example.ts';
import { learnedFrom, nodeId, replicaAt, sentinelGroup } from '../examples/topology.ts';

type Users = NonNullable<FactData<'acl'>['sentinelUsers']>;

const ids = [nodeId('192.0.2.21:26379').slice(0, 8)];

const group = (...sentinelUsers: Users) => ({
  endpoints: sentinelGroup({
    replica: replicaAt('192.0.2.12:6379', '192.0.2.11:6379', learnedFrom('192.0.2.21:26379', 'replica'), {
      facts: { acl: { sentinelUsers } },
    }),
  }),
});
const lacking = (...lacks: string[]) => group({ name: 'watcher', ids, lacks });

export const examples: Examples = {
  bad: [
    { name: 'the user may not run SLAVEOF on the replica', facts: lacking('+slaveof') },
    { name: 'a refused CONFIG REWRITE aborts the transaction with SLAVEOF', facts: lacking('+config|rewrite') },
    { name: 'the user has all commands, but no channel', facts: lacking('&__sentinel__:hello') },
  ],
  good: [
    { name: 'the user has all that it needs', facts: lacking() },
    { name: 'without MULTI, SLAVEOF runs by itself', facts: lacking('+multi', '+exec', '+config|rewrite') },
    { name: "the server doesn't say what the user may do", facts: group({ name: 'watcher', ids, lacks: null }) },
    {
      name: 'an app names its connection like a Sentinel',
      facts: group({ name: 'watcher', ids, lacks: [] }, { name: 'shop', ids, lacks: ['+slaveof'] }),
    },
  ],
};
