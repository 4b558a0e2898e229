import { expect, test } from 'vitest';
import type { FailureReason } from '../probes/failure.ts';
import { isHostUp } from './hosts.ts';
import type { Member } from './members.ts';

const member = (host: string, reason: FailureReason | null): Member =>
  ({
    planned: { subject: { host } },
    last: { isUp: reason === null, samples: [], failure: reason && { reason, code: null } },
  }) as unknown as Member;

test.each<[string, (FailureReason | null)[], boolean]>([
  ['db-1', ['refused'], true],
  ['db-1', ['unreachable'], false],
  ['db-1', ['refused', 'refused'], false],
  ['db-1', ['refused', null], true],
  ['db-1', ['cannot-save', 'cannot-save'], true],
  ['db-1', ['password-rejected', 'refused'], true],
  // The port of a container that is gone leads nowhere.
  ['here', ['connect-timed-out'], true],
  ['here', ['refused', 'refused'], false],
])('of %s, servers that are %j', (host, reasons, isUp) => {
  const members = reasons.map((reason) => member(host, reason));
  expect(isHostUp(members, 'here')).toBe(isUp);
});
