import { exposure } from '../../diagnose/causes/security/exposure.ts';
import { runErrors } from '../errors.ts';
import { defineRunbook } from '../runbook.ts';
import { writtenToFiles } from './steps/passwords.ts';
import { dataServers } from './steps/servers.ts';

export const removeAppPassword = defineRunbook({
  name: 'remove-app-password',
  what: "Remove your app's password if Redis needs none",
  // Setting a password on the server is better. The cause offers this one as a second choice.
  fits: [],
  isForEveryNode: true,
  isForAllDatabases: true,
  minutes: 2,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {},
  plan: async (situation) => {
    const { target } = situation;
    const instead = 'Set a password on both sides: rediscue run set-app-password';
    if (!target.credentials.password)
      throw runErrors.notPossible({
        why: `the application uses ${target.fact.name} without a password`,
        instead: null,
      });
    for (const at of dataServers(situation)) {
      if (at.get('auth')?.openWithoutLogin !== true)
        throw runErrors.notPossible({ why: `${at.subject} needs a password`, instead: null });
      const open = exposure(at);
      if (open !== null)
        throw runErrors.notPossible({
          why:
            open.unknown === undefined
              ? `other machines can reach ${at.subject}: ${open.how}`
              : `other machines may be able to reach ${at.subject}`,
          instead,
        });
    }
    const { operations, notes } = await writtenToFiles(situation, null, [target.credentials.username ?? 'default']);
    if (operations.length === 0)
      throw runErrors.notPossible({ why: 'no file of this project has the password', instead });
    return { title: `Use ${target.fact.name} without a password`, operations, notes };
  },
});
