import { expect, test } from 'vitest';
import { endpointAt, parseTarget } from '../../redis/target/index.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import { stateOf, unknownState } from '../probes/server-state.ts';
import { namedBy } from './named.ts';
import type { PlannedServer } from './plan.ts';

function named(url: string, host: string, state: Partial<ProbeResult>): string[] {
  const target = parseTarget(url, { kind: 'argument', name: null, place: null });
  const planned = { target, endpoint: endpointAt(host, 6379), subject: { host } } as PlannedServer;
  const last = { ...unknownState, at: 0, isUp: true, latencyMs: 1, failure: null, clients: null, samples: [] };
  return namedBy({ planned, last: { ...last, ...state } }, 'here').map(({ subject }) => subject);
}

test("of a Sentinel's primaries, only the one of the target counts", () => {
  const about = { status: 'ok', replicas: 1, sentinels: 3 };
  const monitored = [
    { ...about, name: 'mail', address: '10.0.0.1:6379' },
    { ...about, name: 'shop', address: 'fd00::2:6380' },
  ];
  expect(named('sentinel://s:26379/shop', 's', { role: 'sentinel', monitored })).toEqual(['[fd00::2]:6380']);
});

test("a primary names its online replicas, and another machine's loopback is not ours", () => {
  const replicas = [
    { host: '10.0.0.2', port: 6379, state: 'online' },
    { host: '10.0.0.3', port: 6379, state: 'wait_bgsave' },
    { host: '10.0.0.4', port: 0, state: 'online' },
    { host: '127.0.0.1', port: 6380, state: 'online' },
  ];
  const state = { role: 'primary', replicas } as const;
  expect(named('redis://there', 'there', state)).toEqual(['10.0.0.2:6379']);
  expect(named('redis://here', 'here', state)).toEqual(['10.0.0.2:6379', '127.0.0.1:6380']);
  expect(named('redis://here', 'here', { ...state, isUp: false })).toEqual([]);
});

test("a Sentinel's IPv6 address is written like the name of a server", () => {
  const texts = new Map(Object.entries({ redis_mode: 'sentinel', master0: 'name=m,status=ok,address=::1:6379' }));
  const { state } = stateOf(texts, 0, { state: unknownState, commands: undefined });
  expect(state.monitored[0]?.address).toBe('[::1]:6379');
});
