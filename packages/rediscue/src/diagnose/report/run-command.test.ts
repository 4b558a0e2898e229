import { expect, test } from 'vitest';
import type { Report, RootCause } from './contract.ts';
import { plain } from './options.ts';
import { needsPassword, runCommand } from './run-command.ts';
import { sample } from './sample.fixture.ts';

/** A cause of a target that was declared like this. */
function declared(kind: 'argument' | 'file', name: string): [Report, RootCause] {
  const data = { sources: [{ kind, name: null, place: null }] };
  const evidence = [{ id: 'e0', probe: 'target', subject: '', target: name, at: '', durationMs: 0, data }];
  const root = { ...(sample.rootCauses[0] as RootCause), target: name };
  return [{ ...sample, targets: [{ name, declaredIn: [], looked: true }], evidence }, root];
}

test('a run gets the target again that only the command line names, but never its password', () => {
  const typed = declared('argument', 'redis://app:***@cache:6379/1');
  expect(runCommand(...typed, 'kill-clients', plain)).toBe(
    'rediscue run kill-clients --target redis://app@cache:6379/1',
  );
  expect(needsPassword(...typed)).toBe(true);
  const open = declared('argument', 'redis://cache:6379');
  expect(runCommand(...open, 'kill-clients', plain)).toBe('rediscue run kill-clients --target redis://cache:6379');
  expect(needsPassword(...open)).toBe(false);
});

test('a run finds what the project declares, in the folder of the project', () => {
  const own = declared('file', 'redis://:***@cache:6379');
  expect(runCommand(...own, 'kill-clients', plain)).toBe('rediscue run kill-clients');
  expect(runCommand(...own, 'kill-clients', { ...plain, elsewhere: '/srv/my shop' })).toBe(
    "cd '/srv/my shop' && rediscue run kill-clients",
  );
  expect(needsPassword(...own)).toBe(false);
});

test('a run with values still gets its target, unless it is about a hosted service', () => {
  const [report, root] = declared('argument', 'redis://cache:6379');
  const withValues = (given: Record<string, string>) => {
    const remedies = root.remedies.map((remedy) => ({ ...remedy, runbook: 'it', given }));
    return runCommand(report, { ...root, remedies }, 'it', plain);
  };
  expect(withValues({ who: 'name:shop' })).toMatch(/--set .?who=name:shop.? --target redis:\/\/cache:6379$/);
  expect(withValues({ cloud: 'railway' })).not.toContain('--target');
});
