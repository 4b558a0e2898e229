import { setConfig } from '../operations/set-config.ts';
import { defineRunbook } from '../runbook.ts';
import { dataServers } from './steps/servers.ts';
import { refusingWrites, settingsOf } from './steps/writes.ts';

export const stopWrites = defineRunbook({
  name: 'stop-writes',
  what: 'Refuse all writes, while reads go on',
  fits: [],
  isForEveryNode: true,
  minutes: 1,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {},
  plan: async (situation) => ({
    title: `Stop writes to ${situation.target.fact.name}`,
    // On replicas too: one of them may become the primary.
    operations: await Promise.all(
      dataServers(situation).map(async ({ subject: server }) => {
        const now = await settingsOf(server, situation);
        return setConfig({
          server,
          settings: refusingWrites(now),
          title: `Refuse writes on ${server}`,
          lasting: true,
        });
      }),
    ),
    notes: [
      'Clients get the error NOREPLICAS for every write. Keys still expire.',
      'Allow writes again: rediscue run allow-writes',
    ],
  }),
});
