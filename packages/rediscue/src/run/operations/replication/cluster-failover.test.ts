import { expect, test, vi } from 'vitest';
import { runErrors } from '../../errors.ts';
import type { Tools } from '../../tools.ts';
import { clusterFailover, takeOver } from './cluster-failover.ts';

/** A replica with the default node timeout of 15 s. `isElected` answers each CLUSTER FAILOVER, by its time in ms. */
function replica(isElected: (at: number) => boolean): Tools {
  let [now, role] = [0, 'slave'];
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const server = {
    setting: async () => '15000',
    info: async () => {
      now += 5000;
      return new Map(Object.entries({ role, master_link_status: 'up' }));
    },
    call: async () => {
      if (isElected(now)) role = 'master';
    },
  };
  return { server: async () => server, signal: new AbortController().signal } as unknown as Tools;
}

const refuse = (): never => {
  const reply = 'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE';
  throw runErrors.refused({ server: 'a:1', command: 'CLUSTER FAILOVER', reply });
};

test('the second attempt waits until the replica may ask for votes again', async () => {
  const times: number[] = [];
  const tools = replica((at) => times.push(at) > 1 && at - (times[0] ?? 0) > 60_000);
  await takeOver('a:1', 'planned', tools);
  expect(times).toHaveLength(2);
});

test('a replica that has lost its primary for a moment is asked again', async () => {
  let asked = 0;
  const tools = replica(() => ++asked > 1 || refuse());
  await takeOver('a:1', 'planned', tools);
  await expect(takeOver('a:1', 'planned', replica(refuse))).rejects.toThrow('Master is down');
});

test('the undo waits until the old primary has heard of the new one', async () => {
  const roles: Record<string, string> = { 'old:1': 'master', 'new:1': 'master' };
  let asked = 0;
  const serverOf = (name: string) => ({
    setting: async () => '15000',
    info: async () => {
      if (++asked === 3) roles['old:1'] = 'slave';
      return new Map(Object.entries({ role: roles[name], master_link_status: 'up' }));
    },
    call: async () => Object.assign(roles, { 'old:1': 'master', 'new:1': 'slave' }),
  });
  const tools = { server: async (name: string) => serverOf(name), signal: new AbortController().signal };
  const input = { from: 'old:1', to: 'new:1', how: 'planned' };
  await clusterFailover.behaviour.undo?.(input as never, tools as unknown as Tools, null as never);
  expect(roles).toEqual({ 'old:1': 'master', 'new:1': 'slave' });
});

test('a failover to a third node is no undo', async () => {
  const info = async () => new Map(Object.entries({ role: 'slave', master_host: 'third', master_port: '1' }));
  const tools = { server: async () => ({ info }) } as unknown as Tools;
  const state = await clusterFailover.behaviour.observe?.({ from: 'old:1', to: 'new:1' } as never, tools);
  expect(state).toEqual({ is: 'changed', what: 'third:1 has become the primary since' });
});
