import type { Examples } from '../example.ts';
import { replicaAt } from '../examples/topology.ts';

const replica = (ignores: string, evicted: string) => ({
  endpoints: {
    '192.0.2.12:6379': replicaAt('192.0.2.12:6379', '192.0.2.11:6379', undefined, {
      info: { evicted_keys: evicted },
      facts: { target: { readOnly: true }, config: { value: { values: { 'replica-ignore-maxmemory': ignores } } } },
    }),
  },
});

export const examples: Examples = {
  bad: [{ name: 'a replica with a limit of its own has evicted keys', facts: replica('no', '13191') }],
  good: [
    { name: 'it has room for all keys', facts: replica('no', '0') },
    { name: 'it evicted keys while it was the primary', facts: replica('yes', '13191') },
  ],
};
