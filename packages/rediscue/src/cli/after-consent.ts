import type { Call, Command, World } from './command.ts';

/**
 * Once a person has agreed to a change, by `--yes` or by an answer, a dropped SSH connection doesn't stop it: half a
 * change is worse than all of it, and nobody would read how it was left.
 */
export function outlivingTerminal(command: Command, { options }: Call, world: World): World {
  if (command.options.yes === undefined || command.endsWithTerminal) return world;
  if (options.yes) world.outliveTerminal?.();
  return {
    ...world,
    ask: async (question, how) => {
      const answer = await world.ask(question, how);
      if (answer) world.outliveTerminal?.();
      return answer;
    },
  };
}
