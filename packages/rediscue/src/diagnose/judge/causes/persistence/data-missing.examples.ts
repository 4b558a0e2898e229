import type { Examples } from '../example.ts';
import { exampleNow } from '../example-facts.ts';
import { ownStack } from '../examples/parts.ts';

const data = [{ servers: ['node-1'], keys: 300, at: exampleNow, left: 0 }];
const backup = { id: 'redis_backup_20261120T090000Z_a1b2c3', at: exampleNow, keys: 290, isEncrypted: false };

export const examples: Examples = {
  bad: [
    {
      name: 'the data folder was deleted while the stack was stopped',
      facts: {
        endpoints: { '127.0.0.1:6379': {} },
        machine: { ownStack: { ...ownStack, missing: { data, backup } } },
      },
      says: 'node-1 held 300 keys',
      recordedFrom: 'Redis 7.0.15, `rediscue up`; the servers of a scenario are none of its own',
    },
    {
      name: 'there is no backup',
      facts: {
        endpoints: { '127.0.0.1:6379': {} },
        machine: {
          ownStack: { ...ownStack, missing: { data: data.map((each) => ({ ...each, left: 12 })), backup: null } },
        },
      },
      says: '12 of them were left',
    },
  ],
  good: [
    { name: 'nothing is missing', facts: { endpoints: { '127.0.0.1:6379': {} }, machine: { ownStack } } },
    { name: 'no stack of ours', facts: { endpoints: { '127.0.0.1:6379': {} } } },
  ],
};
