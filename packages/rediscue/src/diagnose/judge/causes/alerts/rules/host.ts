import { thresholds } from '../../thresholds.ts';
import { critical, days, defineRules, type Example, hours, minutes, warning } from '../define.ts';
import { increase, type Measure, ratio, type Selection, value } from '../measure.ts';

/** Real disks, one by one. The agent doesn't know their type: it only checks those with data of Redis. */
const disks = { where: { fstype: 'btrfs|ext[234]|f2fs|xfs|zfs|' }, by: ['mountpoint'] };
const free: Selection = { metric: 'node_filesystem_avail_bytes', ...disks };
const size: Selection = { metric: 'node_filesystem_size_bytes', ...disks };
const freeShare: Measure = ratio({ kind: 'value', ...free }, { kind: 'value', ...size });

const disk = (avail: Example[string]) => ({
  'node_filesystem_avail_bytes{mountpoint="/",fstype="ext4"}': avail,
  'node_filesystem_size_bytes{mountpoint="/",fstype="ext4"}': 1_000_000,
});

export const host = defineRules([
  {
    id: 'host-memory-low',
    about: 'host',
    measure: ratio(value('node_memory_MemAvailable_bytes'), value('node_memory_MemTotal_bytes')),
    unit: 'share',
    bad: 'below',
    levels: [warning(0.1, minutes(5)), critical(0.05, minutes(1))],
    says: 'Only {value} of the memory of {subject} is free. The kernel kills a process when none is left.',
    cause: 'memory/no-fork-headroom',
    examples: {
      bad: [{ node_memory_MemAvailable_bytes: 2, node_memory_MemTotal_bytes: 100 }],
      good: [{ node_memory_MemAvailable_bytes: 50, node_memory_MemTotal_bytes: 100 }],
    },
  },
  {
    id: 'host-killed-process',
    about: 'host',
    measure: increase('node_vmstat_oom_kill', minutes(10)),
    unit: 'count',
    levels: [critical(0, 0)],
    // The kernel counts the kills of all processes of the machine.
    needsCause: true,
    says: 'The kernel of {subject} killed a process because memory ran out.',
    cause: 'container/oom-killed',
    examples: { bad: [{ node_vmstat_oom_kill: { perSecond: 0.1 } }], good: [{ node_vmstat_oom_kill: 3 }] },
  },
  {
    id: 'disk-nearly-full',
    about: 'host',
    measure: freeShare,
    unit: 'share',
    bad: 'below',
    levels: [warning(0.15, minutes(5)), critical(0.05, minutes(1))],
    says: 'Only {value} of the disk with {mountpoint} on {subject} is free. When it is full, Redis refuses writes.',
    cause: 'persistence/disk-full',
    examples: { bad: [disk(20_000)], good: [disk(500_000)] },
  },
  {
    id: 'disk-full-soon',
    about: 'host',
    measure: { kind: 'time-until-empty', metric: free.metric, ...disks, seconds: hours(6) },
    unit: 'seconds',
    bad: 'below',
    levels: [warning(days(1), hours(1))],
    only: [{ measure: freeShare, below: 0.5 }],
    says: 'The disk with {mountpoint} on {subject} will be full in {value}.',
    cause: 'persistence/disk-full',
    examples: { bad: [disk({ from: 400_000, perSecond: -10 })], good: [disk(200_000)] },
  },
  {
    id: 'certificate-ends',
    measure: { kind: 'time-left', metric: 'probe_ssl_earliest_cert_expiry' },
    unit: 'seconds',
    bad: 'below',
    levels: [warning(days(thresholds.certificateDays), 0), critical(days(3), 0)],
    says: 'The certificate of {subject} expires in {value}. After that, clients refuse to connect.',
    cause: 'tls/expires-soon',
    examples: {
      bad: [{ probe_ssl_earliest_cert_expiry: days(1) }],
      good: [{ probe_ssl_earliest_cert_expiry: days(60) }],
    },
  },
]);
