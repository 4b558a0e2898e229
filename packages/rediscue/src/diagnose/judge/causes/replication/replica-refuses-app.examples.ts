import type { FactData } from '../../../../facts/index.ts';
import type { Examples } from '../example.ts';
import type { EndpointExample } from '../example-facts.ts';
import { loginRefused } from '../examples/parts.ts';
import {
  learnedFrom,
  monitored,
  primaryAt,
  replicaAt,
  replicaSeen,
  sentinelAt,
  sentinelGroup,
} from '../examples/topology.ts';

const [primary, replica, sentinel] = ['192.0.2.11:6379', '192.0.2.12:6379', '192.0.2.21:26379'];

const refusing = (userSeen: FactData<'auth'>['userSeen'] = null): EndpointExample => ({
  ...loginRefused('rejected'),
  auth: { openWithoutLogin: false, tries: [], outcome: 'rejected', acceptsAnything: false, userSeen },
});

const pair = (onReplica: EndpointExample, onPrimary: EndpointExample = {}) => ({
  endpoints: {
    [primary]: primaryAt(primary, undefined, { facts: { target: { username: 'app' }, ...onPrimary } }),
    [replica]: replicaAt(replica, primary, learnedFrom(primary, 'replica', 'replication'), { facts: onReplica }),
  },
});

function watched(priority: number) {
  const report = monitored(primary, { replicaList: [replicaSeen(replica, { priority })] });
  return {
    endpoints: sentinelGroup({
      sentinels: { [sentinel]: sentinelAt(sentinel, [report], { entry: true }) },
      replica: replicaAt(replica, primary, learnedFrom(sentinel, 'replica'), { facts: refusing() }),
    }),
  };
}

export const examples: Examples = {
  bad: [
    {
      name: 'the user was only created on the primary',
      facts: pair(refusing({ exists: false, enabled: false, by: 'admin' })),
    },
    { name: 'the replica has another password', facts: pair(refusing({ exists: true, enabled: true, by: 'admin' })) },
    { name: 'the replica refuses the login, and no admin can see why', facts: pair(refusing()) },
    { name: 'Sentinels would promote a replica with another password', facts: watched(100) },
  ],
  good: [
    { name: 'both accept the user', facts: pair({}) },
    { name: 'the primary refuses it too, so the credentials are wrong', facts: pair(refusing(), refusing()) },
    { name: 'Sentinels never promote that replica', facts: watched(0) },
  ],
};
