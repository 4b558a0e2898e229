import { CheckFailed } from '../../../redis/checks/check.ts';
import { differences } from '../../files/index.ts';
import type { StackCheck } from '../trial.ts';

const asked = { node: ['ACL LIST', 'CONFIG GET *'], sentinel: ['ACL LIST', 'SENTINEL MASTERS'] };

export const settings: StackCheck = {
  name: 'settings',
  what: 'All servers have the right settings and users',
  run: async (trial) => {
    const { nodes, sentinels } = trial.stack;
    const found = await differences(trial.folder, trial.stack, trial.signal);
    for (const [members, commands] of [
      [nodes, asked.node],
      [sentinels, asked.sentinel],
    ] as const)
      for (const { name } of members) trial.executed.push(...commands.map((command) => ({ server: name, command })));
    if (found.length > 0)
      throw new CheckFailed(
        found
          .map(
            ({ member, what, from, to }) =>
              `${what} of ${member} is ${from ?? 'another'}${to === null ? '' : `, not ${to}`}`,
          )
          .join('; '),
      );
    return `checked ${trial.members.length} servers`;
  },
};
