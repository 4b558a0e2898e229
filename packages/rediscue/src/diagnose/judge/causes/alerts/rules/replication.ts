import { thresholds } from '../../thresholds.ts';
import { critical, defineRules, minutes, warning } from '../define.ts';
import { increase, isZero, value } from '../measure.ts';
import { refusing } from './refusing.ts';

const isPrimary = { measure: value('redis_instance_info', { where: { role: 'master' } }), above: 0 };

export const replication = defineRules([
  {
    id: 'replica-link-down',
    ...isZero('redis_master_link_up'),
    levels: [warning(1, 60)],
    // A new replica has no link until its first copy is loaded, which can take many minutes.
    only: [{ measure: value('redis_master_sync_in_progress'), below: 1, isOnlyForStart: true }],
    followsLostServer: true,
    says: 'Replication to {subject} is interrupted: after a failover, recent writes would be missing.',
    next: {
      text:
        'Read the log of {subject}. If it shows NOAUTH or WRONGPASS, ' +
        'set `masterauth` there to the password of its primary.',
    },
    cause: 'replication/link-down',
    examples: {
      bad: [{ redis_master_link_up: 0, redis_master_sync_in_progress: 0 }],
      good: [
        { redis_master_link_up: 1, redis_master_sync_in_progress: 0 },
        { redis_master_link_up: 0, redis_master_sync_in_progress: 1 },
      ],
    },
  },
  {
    id: 'replica-late',
    measure: value('redis_connected_slave_lag_seconds', { by: ['slave_ip', 'slave_port'] }),
    unit: 'seconds',
    levels: [warning(thresholds.replicaLagSeconds, 30)],
    followsLostServer: true,
    says: 'The replica {slave_ip}:{slave_port} of {subject} is {value} behind.',
    cause: 'replication/lagging',
    examples: {
      bad: [{ 'redis_connected_slave_lag_seconds{slave_ip="192.0.2.2",slave_port="6379"}': 42 }],
      good: [{ 'redis_connected_slave_lag_seconds{slave_ip="192.0.2.2",slave_port="6379"}': 1 }],
    },
  },
  {
    id: 'no-replica',
    about: 'group',
    // A server without replicas has none, and needs none.
    ...isZero('redis_connected_slaves'),
    only: [
      {
        measure: { kind: 'difference', of: [{ kind: 'count', metric: 'redis_up' }, value('redis_cluster_enabled')] },
        above: 1,
      },
    ],
    levels: [critical(1, 60, 'page')],
    followsLostServer: true,
    isSymptom: true,
    worsens: 'server-down',
    says: 'No replica is connected to {subject}. If the primary dies, writes are lost.',
    next: {
      text:
        'Read the logs of the replicas of {subject}. If they show NOAUTH or WRONGPASS, ' +
        'set `masterauth` there to its password.',
    },
    cause: 'replication/not-enough-replicas',
    examples: {
      bad: [
        {
          'redis_up{instance="a"}': 1,
          'redis_up{instance="b"}': 1,
          'redis_connected_slaves{instance="a"}': 0,
          'redis_connected_slaves{instance="b"}': 0,
          'redis_cluster_enabled{instance="a"}': 0,
          'redis_cluster_enabled{instance="b"}': 0,
        },
      ],
      good: [
        {
          'redis_up{instance="a"}': 1,
          'redis_up{instance="b"}': 1,
          'redis_connected_slaves{instance="a"}': 1,
          'redis_connected_slaves{instance="b"}': 0,
          'redis_cluster_enabled{instance="a"}': 0,
          'redis_cluster_enabled{instance="b"}': 0,
        },
        { redis_up: 1, redis_connected_slaves: 0, redis_cluster_enabled: 0 },
      ],
    },
  },
  {
    id: 'writes-need-replicas',
    ...refusing('NOREPLICAS'),
    says: '{subject} refused {value} writes in a minute: too few replicas are connected.',
    cause: 'replication/not-enough-replicas',
    examples: {
      bad: [{ 'redis_errors_total{err="NOREPLICAS"}': { perSecond: 1 } }],
      good: [{ 'redis_errors_total{err="NOREPLICAS"}': 31 }, { 'redis_errors_total{err="OOM"}': { perSecond: 1 } }],
    },
  },
  {
    id: 'copies-repeat',
    measure: increase('redis_replica_resyncs_full', minutes(20)),
    unit: 'count',
    levels: [warning(thresholds.repeats + 1, 0)],
    // A backup takes its copy as a replica does.
    needsCause: true,
    says: 'Replicas copied everything from {subject} {value} times in 20 minutes.',
    cause: 'replication/resync-loop',
    examples: { bad: [{ redis_replica_resyncs_full: { perSecond: 0.02 } }], good: [{ redis_replica_resyncs_full: 4 }] },
  },
  {
    id: 'cluster-broken',
    ...isZero('redis_cluster_state'),
    levels: [critical(1, 30)],
    followsLostServer: true,
    says: 'Some keys of the cluster have no server, according to {subject}.',
    cause: 'cluster/slots-uncovered',
    examples: { bad: [{ redis_cluster_state: 0 }], good: [{ redis_cluster_state: 1 }] },
  },
  {
    id: 'shard-without-replica',
    ...isZero('redis_connected_slaves'),
    only: [isPrimary, { measure: value('redis_cluster_enabled'), above: 0 }],
    levels: [warning(1, minutes(5))],
    followsLostServer: true,
    says: "No replica is connected to {subject}. If that server stops, its keys can't be used.",
    cause: 'cluster/no-replica',
    examples: {
      bad: [{ redis_connected_slaves: 0, redis_cluster_enabled: 1, 'redis_instance_info{role="master"}': 1 }],
      good: [
        { redis_connected_slaves: 1, redis_cluster_enabled: 1, 'redis_instance_info{role="master"}': 1 },
        { redis_connected_slaves: 0, redis_cluster_enabled: 1, 'redis_instance_info{role="slave"}': 1 },
        { redis_connected_slaves: 0, redis_cluster_enabled: 0, 'redis_instance_info{role="master"}': 1 },
      ],
    },
  },
]);
