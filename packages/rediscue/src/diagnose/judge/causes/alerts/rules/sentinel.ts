import { critical, defineRules, minutes, warning } from '../define.ts';
import { isZero, value } from '../measure.ts';

const known = { by: ['master_name'] };

export const sentinel = defineRules([
  {
    id: 'sentinel-sees-primary-down',
    about: 'sentinel',
    ...isZero('redis_sentinel_master_status', known),
    levels: [warning(1, 60)],
    followsLostServer: true,
    says: 'The primary has been down for a minute, and no replica has taken over, according to {subject}.',
    cause: 'sentinel/primary-down',
    examples: {
      bad: [{ 'redis_sentinel_master_status{master_name="primary"}': 0 }],
      good: [{ 'redis_sentinel_master_status{master_name="primary"}': 1 }],
    },
  },
  {
    id: 'sentinel-no-quorum',
    about: 'sentinel',
    ...isZero('redis_sentinel_master_ckquorum_status', known),
    levels: [critical(1, 60)],
    followsLostServer: true,
    says: "{subject} can't reach enough Sentinels: if the primary dies now, nothing replaces it.",
    cause: 'sentinel/quorum-unreachable',
    examples: {
      bad: [{ 'redis_sentinel_master_ckquorum_status{master_name="primary"}': 0 }],
      good: [{ 'redis_sentinel_master_ckquorum_status{master_name="primary"}': 1 }],
    },
  },
  {
    id: 'sentinel-no-candidate',
    about: 'sentinel',
    ...isZero('redis_sentinel_master_ok_slaves', known),
    levels: [warning(1, 60)],
    followsLostServer: true,
    says: 'No replica could take over, according to {subject}.',
    cause: 'sentinel/no-replica-to-promote',
    examples: {
      bad: [{ 'redis_sentinel_master_ok_slaves{master_name="primary"}': 0 }],
      good: [{ 'redis_sentinel_master_ok_slaves{master_name="primary"}': 2 }],
    },
  },
  {
    id: 'sentinel-tilt',
    about: 'sentinel',
    measure: value('redis_sentinel_tilt'),
    unit: 'state',
    levels: [warning(0, minutes(1))],
    says: '{subject} paused failovers (TILT): the clock jumped, or the machine stood still.',
    cause: 'sentinel/tilt',
    examples: { bad: [{ redis_sentinel_tilt: 1 }], good: [{ redis_sentinel_tilt: 0 }] },
  },
]);
