import { expect, test } from 'vitest';
import { hasLibc, machineIn } from './machine.ts';

test.each([
  ['Linux', 'x86_64', 'glibc 2.36', 'linux-x64', true],
  ['Linux', 'aarch64', 'glibc 2.28', 'linux-arm64', true],
  ['Linux', 'x86_64', 'ldd (GNU libc) 2.17', 'linux-x64', false],
  ['Linux', 'x86_64', 'ldd (Ubuntu GLIBC 2.27-3ubuntu1.6) 2.27', 'linux-x64', false],
  ['Linux', 'x86_64', 'glibc 2.5', 'linux-x64', false],
  ['Linux', 'x86_64', 'musl libc (x86_64)', 'linux-x64', false],
  ['Linux', 'armv7l', 'glibc 2.36', null, true],
  ['Darwin', 'arm64', 'sh: ldd: command not found', 'darwin-arm64', true],
  ['FreeBSD', 'amd64', 'ldd: illegal option -- -', null, true],
])('%s %s with "%s"', (system, processor, libc, platform, hasOfficialLibc) => {
  const machine = machineIn(`system=${system}\nprocessor=${processor}\nlibc=${libc}\n`);
  expect([machine.platform, hasLibc(machine, '2.28')]).toEqual([platform, hasOfficialLibc]);
});
