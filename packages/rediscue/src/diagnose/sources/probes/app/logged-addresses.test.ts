import { expect, test } from 'vitest';
import { isOffLimits } from './logged-addresses.ts';

test.each(['169.254.0.1', '::ffff:169.254.0.1', '::ffff:a9fe:1', 'fe80::1', 'FE80::1%eth0', 'no address'])(
  '%s gets no PING',
  (address) => expect(isOffLimits(address)).toBe(true),
);

test.each(['127.0.0.1', '192.0.2.1', '::1', '2001:db8::1'])('%s may get one', (address) =>
  expect(isOffLimits(address)).toBe(false),
);
