import { plural } from '../../../../common/text/plural.ts';
import { defineCause } from '../define.ts';
import { administer, fix, keepSettings } from '../fixes/index.ts';
import { roleOf, sourceOf } from '../live/index.ts';

export default defineCause({
  code: 'replication/replica-evicts',
  title: 'A replica evicts keys that its primary still has',
  meaning:
    'With `replica-ignore-maxmemory no`, a replica applies its own `maxmemory`. It looks up to date, but reads from ' +
    'it miss keys, and a failover to it loses them.',
  detection: 'A replica has `replica-ignore-maxmemory no`, and has evicted keys.',
  advice: 'Set `replica-ignore-maxmemory yes`, and let the replica copy all data again. It needs the memory for that.',
  source: 'redis.conf, replica-ignore-maxmemory',
  needs: ['config', 'info'],
  detect: (at) => {
    const [evicted, source] = [at.infoNumber('evicted_keys'), sourceOf(at)];
    if (roleOf(at) !== 'replica' || at.config('replica-ignore-maxmemory') !== 'no' || !evicted) return null;
    // Without its primary, it may have the only copy.
    const canCopy = source && at.info('master_link_status') === 'up' && at.info('cluster_enabled') !== '1';
    const copyAgain = canCopy
      ? [administer(at, 'REPLICAOF', 'NO', 'ONE'), administer(at, 'REPLICAOF', source.host, String(source.port))]
      : [];
    return {
      summary:
        `The replica ${at.subject} has evicted ${plural(evicted, 'key')} by itself, and a failover to it would lose ` +
        'them: replica-ignore-maxmemory is no.',
      evidence: ['config', 'info'],
      remedies: [
        fix(`Let it keep all keys${canCopy ? ', and copy them again' : ''}. It needs as much memory as its primary`, [
          administer(at, 'CONFIG', 'SET', 'replica-ignore-maxmemory', 'yes'),
          ...copyAgain,
          keepSettings(at),
        ]),
      ],
    };
  },
});
