import { expect, test } from 'vitest';
import { type HostSettings, hostAdvice } from './host-advice.ts';
import type { Stack } from './stack.ts';

const gib = 1024 ** 3;
const fine: HostSettings = { memoryBytes: 8 * gib, cores: 4, overcommit: 1, somaxconn: 4096, openFiles: 1_048_576 };
const stack = (count: number, directives: Stack['directives'] = {}): Stack => ({
  schema: 1,
  id: 'a',
  topology: count === 1 ? 'standalone' : 'replicated',
  profile: 'balanced',
  server: 'redis-server',
  host: '127.0.0.1',
  tls: false,
  nodes: Array.from({ length: count }, (_, index) => ({ name: `node-${index + 1}`, port: 6379 + index })),
  primaries: 1,
  sentinels: [],
  quorum: 0,
  machine: { memoryBytes: 0, cores: 0 },
  directives,
});

test.each<[string, Partial<HostSettings>, Stack, string[]]>([
  ['all fits', {}, stack(1), []],
  ['a large node could not save', { overcommit: 0 }, stack(1), ['vm.overcommit_memory']],
  ['small nodes can', { overcommit: 0 }, stack(3), []],
  ['not under strict accounting', { overcommit: 2 }, stack(3), ['vm.overcommit_memory']],
  ['a node without a limit may hold all', { overcommit: 0 }, stack(3, { maxmemory: '0' }), ['vm.overcommit_memory']],
  ['a short queue', { somaxconn: 128 }, stack(3), ['net.core.somaxconn']],
  ['it is as short as was asked for', { somaxconn: 128 }, stack(3, { 'tcp-backlog': '100' }), []],
  ['few files', { openFiles: 4096 }, stack(3), ['the limit of open files']],
  ['few clients need no more', { openFiles: 4096 }, stack(3, { maxclients: '1000' }), []],
  ['nothing can be read', { overcommit: null, somaxconn: null, openFiles: null }, stack(1), []],
])('%s', (_, host, wanted, settings) => {
  const advice = hostAdvice(wanted, { ...fine, ...host });
  expect(advice.map(({ setting }) => setting)).toEqual(settings);
  for (const { commands } of advice) expect(commands).toEqual(Array(2).fill(expect.stringContaining('sudo ')));
});
