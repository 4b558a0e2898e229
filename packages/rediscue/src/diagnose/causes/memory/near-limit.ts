import { bytes, parseBytes } from '../../../common/bytes.ts';
import { dataSizeIn } from '../../../facts/info.ts';
import { defineCause } from '../define.ts';
import { call, changeSettings, fix, infoLines, run } from '../fixes/index.ts';
import { thresholds } from '../thresholds.ts';
import { raised } from './room.ts';

export default defineCause({
  code: 'memory/near-limit',
  title: 'Memory is more than 80 % full',
  meaning: 'With a little more data, or a burst of client buffers, writes are refused or keys are evicted.',
  detection:
    'INFO: `used_memory` is above 80 % of `maxmemory` (at Upstash: `total_data_size` of `max_data_size`). ' +
    'If every key may be evicted, a full memory is normal for a cache and only `info`. Whether it hurts is `memory/eviction-churn`.',
  advice: 'Raise the limit in time, let keys expire, or remove what uses the most memory.',
  source: 'redis.io, "Key eviction"',
  needs: ['info'],
  detect: (at) => {
    const { usedBytes: used, limitBytes, isQuota } = dataSizeIn({ get: at.info });
    const limit = limitBytes ?? (isQuota ? undefined : at.configNumber('maxmemory'));
    if (used === undefined || !limit || used <= limit * thresholds.memoryShare) return null;
    const policy = at.info('maxmemory_policy') ?? at.config('maxmemory-policy') ?? '';
    const isCache = policy.startsWith('allkeys-');
    if (isQuota)
      return {
        summary:
          `${at.subject} holds ${Math.round((used / limit) * 100)} % of the data that its plan allows ` +
          `(${bytes(used)} of ${bytes(limit)}).${policy === 'noeviction' ? ' At 100 %, writes fail.' : ''}`,
        evidence: ['info'],
        severity: policy !== 'noeviction' && policy !== '' && 'info',
        remedies: [
          fix('Change to a larger plan, or let keys expire earlier'),
          fix('See what takes the space', run('rediscue', 'keys')),
        ],
      };
    const more = raised(at, limit);
    return {
      summary:
        `The memory of ${at.subject} is ${Math.round((used / limit) * 100)} % full (${bytes(used)} of ` +
        `${bytes(limit)}).${policy === 'noeviction' ? ' When it is full, writes fail.' : ''}`,
      evidence: ['info'],
      severity: isCache && 'info',
      remedies: [
        ...(more === null
          ? [fix('Give the machine more memory, or let keys expire earlier')]
          : changeSettings(
              at,
              { maxmemory: more },
              { title: `Raise the limit to ${bytes(parseBytes(more) ?? 0)}`, runbook: 'raise-memory-limit' },
            )),
        fix('See what uses the memory', call(at, '--memkeys'), {
          verify: infoLines(at, 'memory', '-E', 'used_memory_human|maxmemory_human'),
        }),
      ],
    };
  },
  examples: {
    bad: [
      { name: '90 % under noeviction', facts: { info: { value: { used_memory: '966367641' } } } },
      {
        name: "90 % of an Upstash plan's size",
        facts: { info: { value: { total_data_size: '900', max_data_size: '1000' } } },
        says: 'that its plan allows',
      },
    ],
    good: [
      { name: 'half full', facts: { info: { value: { used_memory: '536870912' } } } },
      {
        name: 'Upstash with a full cache in front of little data',
        facts: { info: { value: { used_memory: '966367641', total_data_size: '100', max_data_size: '1000' } } },
      },
      { name: 'no limit is set', facts: { info: { value: { used_memory: '966367641', maxmemory: '0' } } } },
    ],
  },
});
