import { expect, test } from 'vitest';
import type { ProbeResult } from '../probes/server-probe.ts';
import { stateOf, unknownState } from '../probes/server-state.ts';
import { Roles } from './roles.ts';

type Answer = [instance: string, role: 'master' | 'slave', id: string, formerId?: string];

/** Which servers the timeline names as new primaries after these answers. */
function promoted(...answers: Answer[]): unknown[] {
  const roles = new Roles();
  const last = new Map<string, ProbeResult>();
  return answers.flatMap(([instance, role, id, formerId = '0'.repeat(40)], at) => {
    const info = new Map(Object.entries({ role, run_id: instance, master_replid: id, master_replid2: formerId }));
    const now = { ...stateOf(info, at, { state: unknownState, commands: 0 }).state, at } as ProbeResult;
    const events = roles.update({ kind: 'server', group: 'shop', host: '', instance }, last.get(instance) ?? null, now);
    last.set(instance, now);
    return events.flatMap((event) => (event.kind === 'failover' ? [event.instance] : []));
  });
}

const first: Answer = ['a', 'master', '1'];
const second: Answer = ['b', 'master', '2', '1'];

test('a failover is one event, whether or not the new primary was seen as a replica', () => {
  expect(promoted(first, ['b', 'slave', '1'], second, second)).toEqual(['b']);
  expect(promoted(first, second, first, second)).toEqual(['b']);
  expect(promoted(first, ['a', 'slave', '2', '1'], second)).toEqual(['b']);
  expect(promoted(first, second, ['a', 'master', '3', '2'])).toEqual(['b', 'a']);
});

test('another shard, a restart, and a failover before the agent started are none', () => {
  expect(promoted(first, ['b', 'master', '2'])).toEqual([]);
  expect(promoted(first, ['a', 'master', '2', '1'])).toEqual([]);
  expect(promoted(['a', 'slave', '2', '1'], second)).toEqual([]);
});

test('the restart of a server with two names is no failover', () => {
  expect(promoted(first, ['alias', 'master', '1'], ['a', 'master', '2', '1'], ['alias', 'master', '2', '1'])).toEqual(
    [],
  );
});
